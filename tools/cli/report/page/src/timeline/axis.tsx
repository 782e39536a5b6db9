// The time axis, and an overview strip of the whole run that marks the visible range.
import { useCallback, useEffect, useRef } from 'preact/hooks';
import type { Run, Time } from '../report';
import { moment, roundStep, roundTimes } from '../time';
import type { Viewer } from '../view';
import { useDrawing } from './drawing';
import { font, type Pen } from './pen';

const stripHeight = 26;
const rulerHeight = 24;

function drawRuler(run: Run, pen: Pen): void {
  const { canvas, ink } = pen;
  const count = pen.width / 90;
  const step = roundStep(pen.to - pen.from, count);
  if (run.settling !== undefined) {
    pen.bar(run.settling, run.end, rulerHeight - 3, 3, ink.line);
  }
  canvas.font = `12px ${font}`;
  canvas.textBaseline = 'middle';
  for (const t of roundTimes(pen.from, pen.to, count)) {
    const x = Math.round(pen.x(t));
    canvas.fillStyle = ink.line;
    canvas.fillRect(x, rulerHeight - 7, 1, 7);
    const text = moment(t, step);
    const left = Math.min(Math.max(0, x - pen.measure(text) / 2), pen.width - pen.measure(text));
    canvas.fillStyle = ink.soft;
    canvas.fillText(text, left, rulerHeight / 2 - 3);
  }
}

function drawStrip(run: Run, pen: Pen): void {
  const { ink } = pen;
  pen.bar(0, run.end, 0, stripHeight, ink.wash);
  for (const fault of run.faults ?? []) {
    pen.bar(fault.from, fault.to ?? run.end, 5, 6, ink.fault.fill);
  }
  for (const partition of run.partitions ?? []) {
    partition.leader.forEach(([from, leader], i) => {
      if (leader < 0) pen.bar(from, partition.leader[i + 1]?.[0] ?? run.end, 13, 4, ink.bad);
    });
  }
  for (const [, from, to] of run.outages ?? []) pen.bar(from, to ?? run.end, 13, 4, ink.bad);
  for (const finding of run.findings ?? []) {
    pen.canvas.fillStyle = ink.bad;
    pen.canvas.fillRect(pen.x(finding.t) - 1, 0, 3, stripHeight);
  }
}

export function Ruler({ viewer }: { viewer: Viewer }) {
  const { run } = viewer;
  const draw = useCallback(
    (pen: Pen) => {
      drawRuler(run, pen);
    },
    [run],
  );
  const canvas = useDrawing(viewer, rulerHeight, draw);
  return (
    <canvas
      ref={canvas}
      class="plot ruler"
      aria-hidden="true"
      style={{ height: `${String(rulerHeight)}px` }}
    />
  );
}

type Grip = 'from' | 'to' | 'all' | 'new';

export function Strip({ viewer }: { viewer: Viewer }) {
  const { run } = viewer;
  const shown = useRef<HTMLDivElement>(null);
  const place = useRef<HTMLDivElement>(null);
  const draw = useCallback(
    (pen: Pen) => {
      drawStrip(run, pen);
    },
    [run],
  );
  const canvas = useDrawing(viewer, stripHeight, draw, true);

  useEffect(() => {
    const update = (): void => {
      const { from, to } = viewer.view;
      const { end } = viewer.run;
      if (!shown.current) return;
      shown.current.style.left = `${String((from / end) * 100)}%`;
      shown.current.style.width = `max(6px, ${String(((to - from) / end) * 100)}%)`;
    };
    update();
    return viewer.listen(update);
  }, [viewer, run]);

  const timeAt = (event: PointerEvent): Time => {
    const box = place.current?.getBoundingClientRect();
    return box ? ((event.clientX - box.left) / box.width) * viewer.run.end : 0;
  };

  const take = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    const { from, to } = viewer.view;
    const grip = gripAt(event, shown.current);
    const began = timeAt(event);
    place.current?.setPointerCapture(event.pointerId);
    const move = (next: PointerEvent): void => {
      const now = timeAt(next);
      if (grip === 'all') viewer.show(from + now - began, to + now - began);
      else if (grip === 'from') viewer.show(Math.min(now, to), Math.max(now, to));
      else if (grip === 'to') viewer.show(Math.min(from, now), Math.max(from, now));
      else viewer.show(Math.min(began, now), Math.max(began, now));
    };
    const done = (last: PointerEvent): void => {
      place.current?.removeEventListener('pointermove', move);
      if (last.type === 'pointerup' && Math.abs(last.clientX - event.clientX) < 3) {
        viewer.show(from, to);
        viewer.goTo(began);
      }
    };
    place.current?.addEventListener('pointermove', move);
    place.current?.addEventListener('pointerup', done, { once: true });
    place.current?.addEventListener('pointercancel', done, { once: true });
  };

  return (
    <div ref={place} class="plot strip" aria-hidden="true" onPointerDown={take}>
      <canvas ref={canvas} style={{ height: `${String(stripHeight)}px` }} />
      <div ref={shown} class="shown" />
    </div>
  );
}

/** A drag moves the window, resizes it at an edge, or selects a new one outside it. */
function gripAt(event: PointerEvent, shown: HTMLElement | null): Grip {
  const box = shown?.getBoundingClientRect();
  if (!box) return 'new';
  if (Math.abs(event.clientX - box.left) < 7) return 'from';
  if (Math.abs(event.clientX - box.right) < 7) return 'to';
  const isWhole = shown?.parentElement && box.width > shown.parentElement.clientWidth - 4;
  return event.clientX > box.left && event.clientX < box.right && !isWhole ? 'all' : 'new';
}
