// The keyboard shortcuts and third-party licences.
import { useLayoutEffect, useRef } from 'preact/hooks';

type Keys = readonly (readonly [key: string, what: string])[];

export const slideKeys: Keys = [
  ['Space →', 'Go to the next step'],
  ['← ⌫', 'Go to the previous step'],
  ['Home', 'Go to the first step'],
  ['End', 'Go to the last step'],
  ['Esc', 'Return to the report'],
];

export const pageKeys: Keys = [
  ['← →', 'Go to the previous or next step'],
  ['Shift ← →', 'Pan the timeline'],
  ['+ −', 'Zoom (or hold Ctrl and scroll, or drag across the overview above the lanes)'],
  ['0', 'Show the whole run'],
  ['m', 'Show the messages around the cursor'],
  ['/', 'Filter lanes and events'],
  ['Space', 'Present the run step by step'],
  ['?', 'Show this help'],
  ['Esc', 'Close the dialog'],
];

export function Help({ keys, close }: { keys: Keys; close: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    dialog.current?.focus();
  }, []);
  const licences = document.querySelector<HTMLTemplateElement>('#licences')?.content.textContent;
  return (
    <dialog ref={dialog} class="help" tabIndex={-1} aria-label="Help" onClose={close}>
      <h2>Keyboard shortcuts</h2>
      <dl>
        {keys.map(([key, what]) => (
          <div key={key}>
            <dt>
              <kbd>{key}</kbd>
            </dt>
            <dd>{what}</dd>
          </div>
        ))}
      </dl>
      <h2>How to read the lanes</h2>
      <p>
        Colour shows the leader epoch, in both the lanes and the logs. Shape shows a replica's role:
        a thick bar for the leader, a thin band for an in-sync follower and a dotted line for an
        out-of-sync follower. Hatching marks a process that is down or a partition without a leader.
      </p>
      <p>
        Delays have their own colours. Each bar shows the slowest record sent in its interval,
        divided by the reasons for its wait. Each lane has its own scale. Point at a bar for
        details.
      </p>
      {licences && (
        <details>
          <summary>Third-party licences</summary>
          <pre>{licences}</pre>
        </details>
      )}
      <button
        type="button"
        onClick={() => {
          dialog.current?.close();
        }}
      >
        Close
      </button>
    </dialog>
  );
}
