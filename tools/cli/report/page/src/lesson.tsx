// Shows a lesson beside its run, and lets a local server repeat the run with other settings.
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Lesson, Report, Setting } from './report';

const allowed = new Set([
  'A',
  'B',
  'BLOCKQUOTE',
  'BR',
  'CODE',
  'DD',
  'DETAILS',
  'DL',
  'DT',
  'EM',
  'H2',
  'H3',
  'H4',
  'HR',
  'I',
  'KBD',
  'LI',
  'OL',
  'P',
  'PRE',
  'STRONG',
  'SUB',
  'SUMMARY',
  'SUP',
  'TABLE',
  'TBODY',
  'TD',
  'TH',
  'THEAD',
  'TR',
  'UL',
]);

/** Sanitizes HTML: keeps only text, formatting, and same-origin or web links. */
export function cleaned(html: string): DocumentFragment {
  const parsed = new DOMParser().parseFromString(html, 'text/html');
  const copy = (from: Node, to: Node): void => {
    for (const child of from.childNodes) {
      if (child instanceof Text) to.appendChild(document.createTextNode(child.data));
      if (!(child instanceof Element) || ['SCRIPT', 'STYLE'].includes(child.tagName)) continue;
      let into = to;
      if (allowed.has(child.tagName)) {
        const element = document.createElement(child.tagName);
        // The style sheet scales a printed table to fit, since wrapping would break its columns.
        if (child.tagName === 'PRE') {
          const rows = child.textContent
            .split('\n')
            .filter((line) => line.split(/ {2,}/).length > 4);
          const columns = rows.reduce((most, row) => Math.max(most, row.length), 1);
          element.style.setProperty('--columns', String(columns));
        }
        const link = child.getAttribute('href') ?? '';
        if (child.tagName === 'A' && /^(#|\/(?!\/)|https?:)/.test(link)) {
          element.setAttribute('href', link);
        }
        into = to.appendChild(element);
      }
      copy(child, into);
    }
  };
  const fragment = document.createDocumentFragment();
  copy(parsed.body, fragment);
  return fragment;
}

interface LessonSettings {
  lesson: Lesson;
  open: (report: Report) => void;
}

export function LessonPart({ lesson, open }: LessonSettings) {
  const text = useRef<HTMLDivElement>(null);
  useEffect(() => {
    text.current?.replaceChildren(cleaned(lesson.html ?? ''));
  }, [lesson.html]);
  return (
    <article class="lesson" aria-label="Lesson">
      {lesson.title && <h2>{lesson.title}</h2>}
      <div ref={text} />
      <Scenarios lesson={lesson} />
      {lesson.settings?.length && lesson.action ? (
        <Settings settings={lesson.settings} action={lesson.action} open={open} />
      ) : null}
    </article>
  );
}

function Scenarios({ lesson: { scenarios = [] } }: { lesson: Lesson }) {
  if (scenarios.length < 2) return null;
  return (
    <nav class="scenarios" aria-label="Scenarios">
      <h3>Scenarios</h3>
      <ul>
        {scenarios.map(({ name, address, isShown }) => (
          <li key={name}>
            <a href={address} aria-current={isShown ? 'page' : undefined}>
              {name}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}

/** Error messages by setting. The key '' is for errors that concern no single setting. */
type Mistakes = Record<string, string>;

async function mistakesIn(response: Response): Promise<Mistakes> {
  const text = await response.text();
  if (!response.headers.get('Content-Type')?.startsWith('application/json')) return { '': text };
  const { errors } = JSON.parse(text) as { errors: { setting: string; text: string }[] };
  const mistakes: Mistakes = {};
  for (const { setting, text: said } of errors) {
    mistakes[setting] = [mistakes[setting], said].filter(Boolean).join('\n');
  }
  return mistakes;
}

interface SettingsSettings {
  settings: readonly Setting[];
  action: string;
  open: (report: Report) => void;
}

function Settings({ settings, action, open }: SettingsSettings) {
  const [isRunning, setIsRunning] = useState(false);
  const [mistakes, setMistakes] = useState<Mistakes>({});
  const run = async (form: HTMLFormElement): Promise<void> => {
    setIsRunning(true);
    setMistakes({});
    try {
      const chosen = Object.fromEntries(new FormData(form));
      const response = await fetch(action, {
        method: 'POST',
        headers: { 'Content-Type': 'application/json' },
        body: JSON.stringify({ settings: chosen }),
      });
      if (response.ok) open((await response.json()) as Report);
      else setMistakes(await mistakesIn(response));
    } catch (error) {
      setMistakes({ '': error instanceof Error ? error.message : String(error) });
    }
    setIsRunning(false);
  };
  return (
    <form
      class="settings"
      onSubmit={(event) => {
        event.preventDefault();
        void run(event.currentTarget);
      }}
    >
      <h3>Try it</h3>
      {settings.map((setting) => (
        <Field key={setting.name} setting={setting} mistake={mistakes[setting.name]} />
      ))}
      <button type="submit" disabled={isRunning}>
        {isRunning ? 'Running …' : 'Run again'}
      </button>
      <Wrong text={mistakes['']} />
    </form>
  );
}

function Field({ setting, mistake }: { setting: Setting; mistake: string | undefined }) {
  const { name, label, value, choices, help } = setting;
  return (
    <div>
      <label>
        <span>{label ?? name}</span>
        {choices?.length ? (
          <select name={name}>
            {choices.map((choice) => (
              <option key={choice} selected={choice === value}>
                {choice}
              </option>
            ))}
          </select>
        ) : (
          <input
            name={name}
            defaultValue={value}
            spellcheck={false}
            aria-invalid={mistake !== undefined}
          />
        )}
      </label>
      <Wrong text={mistake} />
      {help && <small>{help}</small>}
    </div>
  );
}

function Wrong({ text }: { text: string | undefined }) {
  return text === undefined ? null : (
    <p role="alert" class="bad">
      {text}
    </p>
  );
}
