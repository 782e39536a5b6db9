// Renders an event with its actor: "broker-1, orders-0: leads from epoch 1 on".
import type { Place, Run } from './report';
import { Words } from './words';

interface SaidSettings {
  run: Run;
  /** The acting process; -1 if the text already names it. */
  process: Place;
  text: string;
}

export function Said({ run, process, text }: SaidSettings) {
  const actor = run.processes[process]?.name;
  if (actor === undefined) return <Words text={text} />;
  const [, about, rest] = /^([\w.-]+): (.*)$/.exec(text) ?? [];
  return (
    <>
      <b class="actor">
        <Words text={about ? `${actor}, ${about}: ` : `${actor}: `} />
      </b>
      <Words text={rest ?? text} />
    </>
  );
}
