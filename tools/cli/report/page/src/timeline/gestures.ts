// Zooming and moving the timeline with mouse, touchpad and fingers, by d3-zoom.
import { select } from 'd3-selection';
import { type D3ZoomEvent, zoom, type ZoomTransform, zoomIdentity, zoomTransform } from 'd3-zoom';
import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { Time } from '../report';
import type { Viewer } from '../view';

/** The horizontal position of the plots in the timeline. */
export interface Plots {
  left: number;
  width: number;
}

export function plotsOf(timeline: HTMLElement): Plots {
  const left = parseFloat(getComputedStyle(timeline).getPropertyValue('--names'));
  return { left, width: Math.max(1, timeline.clientWidth - left) };
}

export function timeAt(viewer: Viewer, timeline: HTMLElement, clientX: number): Time {
  const { left, width } = plotsOf(timeline);
  const { from, to } = viewer.view;
  const x = clientX - timeline.getBoundingClientRect().left - left;
  return from + (x / width) * (to - from);
}

const isOnPlot = (event: Event): boolean =>
  event.target instanceof Element && event.target.closest('.plot:not(.strip)') !== null;

// The wheel alone scrolls the page; with Ctrl, or as two fingers on a touchpad, it zooms.
function isGesture(event: Event): boolean {
  if (!isOnPlot(event)) return false;
  if (event instanceof WheelEvent) return event.ctrlKey || event.metaKey;
  return !(event instanceof MouseEvent) || event.button === 0;
}

export function useGestures(viewer: Viewer, timeline: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const element = timeline.current;
    if (!element) return;

    const show = ({ transform, sourceEvent }: D3ZoomEvent<HTMLElement, unknown>): void => {
      if (!sourceEvent) return;
      const { left, width } = plotsOf(element);
      const { end } = viewer.run;
      const at = (x: number): Time => ((transform.invertX(x) - left) / width) * end;
      viewer.show(at(left), at(left + width));
    };
    const gestures = zoom<HTMLElement, unknown>()
      .filter(isGesture)
      .extent(() => {
        const { left, width } = plotsOf(element);
        return [
          [left, 0],
          [left + width, 1],
        ];
      })
      .on('zoom', show);

    // d3-zoom keeps its own transform, which must follow other changes to the window.
    const follow = (): void => {
      const { left, width } = plotsOf(element);
      const { from, to } = viewer.view;
      const { end } = viewer.run;
      const k = end / (to - from);
      const x = left - k * (left + (from / end) * width);
      gestures.scaleExtent([1, Math.max(1, end / 20)]).translateExtent([
        [left, -Infinity],
        [left + width, Infinity],
      ]);
      const now = zoomTransform(element);
      if (isAlmost(now, k, x)) return;
      select(element).property('__zoom', zoomIdentity.translate(x, 0).scale(k));
    };

    const pan = (event: WheelEvent): void => {
      if (event.ctrlKey || event.metaKey || !isOnPlot(event)) return;
      const across = event.shiftKey ? event.deltaX || event.deltaY : event.deltaX;
      if (Math.abs(across) <= Math.abs(event.shiftKey ? 0 : event.deltaY)) return;
      event.preventDefault();
      const { from, to } = viewer.view;
      const moved = (across / plotsOf(element).width) * (to - from);
      viewer.show(from + moved, to + moved);
    };

    select(element).call(gestures).on('dblclick.zoom', null);
    element.addEventListener('wheel', pan, { passive: false });
    const sizes = new ResizeObserver(follow);
    sizes.observe(element);
    const stop = viewer.listen(follow);
    follow();
    return () => {
      stop();
      sizes.disconnect();
      element.removeEventListener('wheel', pan);
      select(element).on('.zoom', null);
    };
  }, [viewer, timeline]);
}

function isAlmost(transform: ZoomTransform, k: number, x: number): boolean {
  return Math.abs(transform.k / k - 1) < 1e-9 && Math.abs(transform.x - x) < 1e-3;
}
