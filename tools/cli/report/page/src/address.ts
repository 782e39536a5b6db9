// Keeps the selected time in the page's URL, so that it can be shared.
import type { Viewer } from './view';

export function readAddress(viewer: Viewer): void {
  const told = new URLSearchParams(location.hash.slice(1));
  const run = Number(told.get('run') ?? 0);
  if (run > 0 && viewer.report.runs[run]) viewer.showRun(run);
  const seconds = Number(told.get('t') ?? NaN);
  if (!Number.isNaN(seconds)) viewer.goTo(Math.round(seconds * 1e6));
}

export function writeAddress(viewer: Viewer): () => void {
  let { run, at } = viewer.view;
  let timer = 0;
  return viewer.listen(() => {
    const { view } = viewer;
    if (view.run === run && view.at === at) return;
    ({ run, at } = view);
    clearTimeout(timer);
    // Browsers rate-limit URL changes.
    timer = window.setTimeout(() => {
      const place = run > 0 ? `run=${String(run)}&` : '';
      history.replaceState(null, '', `#${place}t=${String(at / 1e6)}`);
    }, 300);
  });
}
