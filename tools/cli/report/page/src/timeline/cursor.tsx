// The cursor line at the selected time, and the hover tooltip.
import type { RefObject } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Time } from '../report';
import { moment } from '../time';
import type { Viewer } from '../view';
import { plotsOf, timeAt } from './gestures';
import type { LaneCanvas } from './lanes';

export function Cursor({ viewer }: { viewer: Viewer }) {
  const line = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const update = (): void => {
      const { at, from, to } = viewer.view;
      const part = (at - from) / (to - from);
      if (!line.current) return;
      line.current.hidden = part < 0 || part > 1;
      line.current.style.left = `calc(var(--names) + (100% - var(--names)) * ${part.toFixed(6)})`;
    };
    update();
    return viewer.listen(update);
  }, [viewer]);
  return <div ref={line} class="cursor" aria-hidden="true" />;
}

export interface Hovered {
  x: number;
  y: number;
  /** `x` as a share of the width. Shifting the tooltip by it keeps the tooltip in the timeline. */
  share: number;
  isAbove: boolean;
  time: string;
  words: string;
}

export interface HoverState {
  at: Hovered | null;
  move: (event: PointerEvent) => void;
  leave: () => void;
  timeOf: (event: MouseEvent) => { t: Time; reach: Time };
}

const reachInPixels = 5;
const tooltipRoom = 300;

export function useHover(viewer: Viewer, timeline: RefObject<HTMLElement | null>): HoverState {
  const [at, setAt] = useState<Hovered | null>(null);
  const timeOf = (event: MouseEvent): { t: Time; reach: Time } => {
    const element = timeline.current;
    if (!element) return { t: 0, reach: 0 };
    const { from, to } = viewer.view;
    const reach = (reachInPixels / plotsOf(element).width) * (to - from);
    return { t: timeAt(viewer, element, event.clientX), reach };
  };
  const move = (event: PointerEvent): void => {
    const element = timeline.current;
    const { target } = event;
    const isPlot = target instanceof Element && target.closest('.plot:not(.strip)') !== null;
    if (!element || event.pointerType === 'touch' || !isPlot || event.buttons !== 0) {
      setAt(null);
      return;
    }
    const { t, reach } = timeOf(event);
    const row = (target as LaneCanvas).rowAt?.(event.offsetY);
    const box = element.getBoundingClientRect();
    setAt({
      x: event.clientX - box.left,
      y: event.clientY - box.top,
      share: (event.clientX - box.left) / box.width,
      isAbove: event.clientY > Math.max(innerHeight / 2, innerHeight - tooltipRoom),
      time: moment(t, Math.max(1, reach / reachInPixels)),
      words: row ? row.says(t, reach) : '',
    });
  };
  const leave = (): void => {
    setAt(null);
  };
  return { at, move, leave, timeOf };
}

export function Hover({ at }: { at: Hovered | null }) {
  if (!at) return null;
  return (
    <div class="hover" aria-hidden="true">
      <div class="guide" style={{ left: `${String(at.x)}px` }} />
      <div
        class={`words ${at.isAbove ? 'above' : ''}`}
        style={{
          left: `${String(at.x)}px`,
          top: `${String(at.y)}px`,
          translate: `${String(-100 * at.share)}%`,
        }}
      >
        <b>{at.time}</b>
        {at.words && `\n${at.words}`}
      </div>
    </div>
  );
}
