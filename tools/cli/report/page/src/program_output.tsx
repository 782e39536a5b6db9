// The lines that the programs of `odradek test` printed: at the cursor, and as a searchable list.
import { useMemo, useState } from 'preact/hooks';
import { placeIn } from './over_time';
import type { OutputLine, Run, Time } from './report';
import { moment } from './time';
import { useView, type Viewer } from './view';

const pageLength = 50;
const linesAtCursor = 6;

function sourceOf(run: Run, [, process, stream]: OutputLine): string {
  return `${run.processes[process]?.name ?? ''}${stream === 'stderr' ? ' stderr' : ''}`;
}

function Line({ run, line }: { run: Run; line: OutputLine }) {
  return (
    <>
      <time>{moment(line[0])}</time>{' '}
      <span>
        <b>{sourceOf(run, line)}</b> <samp>{line[3]}</samp>
      </span>
    </>
  );
}

export function OutputAtCursor({ run, at }: { run: Run; at: Time }) {
  const lines = run.output?.lines ?? [];
  const end = placeIn(lines, at) + 1;
  if (end === 0) return null;
  return (
    <section aria-label="Latest output">
      <h3>Latest output</h3>
      {lines.slice(Math.max(0, end - linesAtCursor), end).map((line, i) => (
        <p key={i}>
          <Line run={run} line={line} />
        </p>
      ))}
      {(run.output?.omitted ?? 0) > 0 && <p class="note">This report omits some lines.</p>}
    </section>
  );
}

export function ProgramOutput({ viewer }: { viewer: Viewer }) {
  useView(viewer, (view) => view.run);
  const from = useView(viewer, (view) => view.from);
  const to = useView(viewer, (view) => view.to);
  const [search, setSearch] = useState('');
  const [count, setCount] = useState(pageLength);
  const { run } = viewer;
  const lines = useMemo(
    () =>
      (run.output?.lines ?? []).filter((line) =>
        search
          ? `${sourceOf(run, line)} ${line[3]}`.toLowerCase().includes(search.toLowerCase())
          : from <= line[0] && line[0] <= to,
      ),
    [run, from, to, search],
  );
  if (!run.output) return null;
  return (
    <section class="events" aria-labelledby="output-title">
      <div class="controls">
        <h2 id="output-title">Program output</h2>
        <label class="filter">
          <span>Search</span>
          <input
            type="search"
            value={search}
            spellcheck={false}
            onInput={({ currentTarget }) => {
              setSearch(currentTarget.value);
            }}
          />
        </label>
        <output>{`${String(lines.length)} in the ${search ? 'report' : 'visible time range'}`}</output>
      </div>
      {run.output.omitted > 0 && (
        <p class="note">
          {`Lines omitted from this report: ${String(run.output.omitted)}. It keeps those nearest ` +
            'to violations and faults. See programs/ in the run folder for the logs.'}
        </p>
      )}
      <ol>
        {lines.slice(0, count).map((line, i) => (
          <li key={i}>
            <button
              type="button"
              onClick={() => {
                viewer.goTo(line[0]);
              }}
            >
              <Line run={run} line={line} />
            </button>
          </li>
        ))}
      </ol>
      {lines.length > count && (
        <button
          type="button"
          class="more"
          onClick={() => {
            setCount(count + 4 * pageLength);
          }}
        >
          {`Show more (${String(lines.length)} in total)`}
        </button>
      )}
    </section>
  );
}
