// The messages between the processes around a step, as arrows through time.
import { useMemo } from 'preact/hooks';
import { closeUpAt } from '../moment/moment';
import { Lanes } from '../timeline/lanes';
import { drawMessages } from '../timeline/messages';
import { processRows } from '../timeline/process_rows';
import { duration } from '../time';
import { useView, Viewer } from '../view';

const widest = 1e6;

export function Scene({ viewer }: { viewer: Viewer }) {
  const at = useView(viewer, (view) => view.at);
  const { run } = viewer;
  const span = useMemo(() => closeUpAt(run, at), [run, at]);
  const near = useMemo(() => {
    if (span === null) return null;
    const own = new Viewer(viewer.report);
    own.change({ run: viewer.view.run });
    const shown = Math.min(span, widest);
    own.show(at - shown * 0.4, at + shown * 0.6);
    return own;
  }, [viewer, at, span]);
  const rows = useMemo(() => {
    const talking = new Set(
      run.messages?.rows.flatMap((row) =>
        near && row[0] >= near.view.from && row[0] <= near.view.to ? [row[2], row[3]] : [],
      ),
    );
    const names = new Set([...talking].map((place) => run.processes[place]?.name));
    return processRows({ ...run, faults: [], controller: [] }, (name) => names.has(name)).map(
      (row) => ({ ...row, height: row.height + 16 }),
    );
  }, [run, near]);
  const overlay = useMemo(() => drawMessages(run), [run]);
  if (!near || rows.length < 2) return null;
  return (
    <div class="scene">
      <Lanes
        viewer={near}
        title={`Messages (${duration(near.view.to - near.view.from)})`}
        rows={rows}
        overlay={overlay}
      />
    </div>
  );
}
