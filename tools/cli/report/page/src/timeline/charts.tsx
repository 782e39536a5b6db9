// Charts of metrics on the timeline's axis, drawn by uPlot.
import { useEffect, useMemo, useRef } from 'preact/hooks';
import uPlot from 'uplot';
import type { Chart, Time } from '../report';
import { figure, roundTimes } from '../time';
import { useView, type Viewer } from '../view';
import { type ScaledChart, scaled } from './chart_scale';
import { currentInk, listenToInk } from './drawing';
import { plotsOf } from './gestures';
import { font, type Ink } from './pen';

const height = 110;
// uPlot declares its numbers as an enum that is not there when the page runs.
// eslint-disable-next-line @typescript-eslint/no-unsafe-enum-assignment
const logarithmic = 3 as uPlot.Scale.Distr;

interface Line {
  colour: keyof Pick<Ink, 'text' | 'soft'> | 'link';
  dash: number[];
}

// Series differ in dash pattern as well as colour.
const lines: readonly Line[] = [[], [6, 4], [2, 3], [10, 3, 2, 3]].flatMap((dash) => [
  { colour: 'text', dash },
  { colour: 'link', dash },
  { colour: 'soft', dash },
]);

const lineOf = (place: number): Line => lines[place % lines.length] ?? { colour: 'text', dash: [] };

export function Charts({ viewer, charts }: { viewer: Viewer; charts: readonly Chart[] }) {
  const shown = useMemo(() => charts.map(scaled), [charts]);
  if (charts.length === 0) return null;
  return (
    <section class="lanes charts" aria-label="Metrics">
      <h3>Metrics</h3>
      {shown.map((chart) => (
        <ChartLane key={chart.name} viewer={viewer} chart={chart} />
      ))}
    </section>
  );
}

function ChartLane({ viewer, chart }: { viewer: Viewer; chart: ScaledChart }) {
  return (
    <figure class="chart">
      <figcaption>
        <b>{chart.name}</b>
        {chart.unit && <span class="note"> {chart.unit}</span>}
        <Legend viewer={viewer} chart={chart} />
      </figcaption>
      <Plot viewer={viewer} chart={chart} />
    </figure>
  );
}

/** Each line's name, with its value at the cursor. */
function Legend({ viewer, chart }: { viewer: Viewer; chart: ScaledChart }) {
  const place = useView(viewer, ({ at }) => Math.floor(at / chart.step));
  return (
    <ul class="legend">
      {chart.series.map(({ name, values }, i) => {
        const value = values[Math.min(place, values.length - 1)];
        const { colour, dash } = lineOf(i);
        return (
          <li key={name}>
            <svg width="22" height="8" aria-hidden="true">
              <line
                x2="22"
                y1="4"
                y2="4"
                class={`stroke-${colour}`}
                stroke-dasharray={dash.join(' ')}
              />
            </svg>
            {name} <b class="value">{typeof value === 'number' ? figure(value) : '–'}</b>
          </li>
        );
      })}
    </ul>
  );
}

function powersOfTen(_: uPlot, __: number, low: number, high: number): number[] {
  const [first, last] = [Math.ceil(Math.log10(low)), Math.floor(Math.log10(high))];
  // On a wide range, mark every second power of ten.
  const step = last - first > 3 ? 2 : 1;
  return Array.from(
    { length: Math.floor((last - first) / step) + 1 },
    (_, i) => 10 ** (first + i * step),
  );
}

function settingsOf(
  viewer: Viewer,
  chart: ScaledChart,
  width: number,
  names: number,
): uPlot.Options {
  const ink = currentInk();
  const link = getComputedStyle(document.documentElement).getPropertyValue('--link').trim();
  const colourOf = (place: number): string => {
    const { colour } = lineOf(place);
    return colour === 'link' ? link : ink[colour];
  };
  const { from, to } = viewer.view;
  return {
    width,
    height,
    padding: [6, 0, 4, 0],
    cursor: { show: false },
    legend: { show: false },
    scales: {
      x: { time: false, min: from, max: to },
      y: chart.isLogarithmic
        ? { distr: logarithmic }
        : { range: (_, low, high) => [Math.min(0, low), high > 0 ? high * 1.08 : 1] },
    },
    axes: [
      {
        show: true,
        size: 0,
        ticks: { show: false },
        grid: { stroke: ink.line, width: 1 },
        splits: (_, __, min, max) => roundTimes(min, max, (width - names) / 90),
        values: (_, splits) => splits.map(() => ''),
      },
      {
        size: names,
        stroke: ink.soft,
        font: `12px ${font}`,
        ticks: { show: false },
        grid: { stroke: ink.line, width: 1 },
        space: 34,
        ...(chart.isLogarithmic ? { splits: powersOfTen } : {}),
        values: (_, splits) =>
          splits.map((value) => (typeof value === 'number' ? figure(value) : '')),
      },
    ],
    series: [
      {},
      ...chart.series.map((_, i) => ({
        stroke: colourOf(i),
        width: 1.5,
        dash: lineOf(i).dash,
        points: { show: false },
        spanGaps: false,
      })),
    ],
  };
}

function Plot({ viewer, chart }: { viewer: Viewer; chart: ScaledChart }) {
  const place = useRef<HTMLDivElement>(null);
  const data = useMemo((): uPlot.AlignedData => {
    const count = Math.max(0, ...chart.series.map(({ values }) => values.length));
    const times = Array.from({ length: count }, (_, i): Time => i * chart.step);
    return [times, ...chart.series.map(({ values }) => values)];
  }, [chart]);

  useEffect(() => {
    const element = place.current;
    const timeline = element?.closest<HTMLElement>('.timeline');
    if (!element || !timeline) return;
    let plot: uPlot | null = null;
    let isSeen = false;
    let shown = '';

    const make = (): void => {
      plot?.destroy();
      const { left, width } = plotsOf(timeline);
      plot = new uPlot(settingsOf(viewer, chart, left + width, left), data, element);
    };
    const follow = (): void => {
      const { from, to } = viewer.view;
      const now = `${String(from)} ${String(to)}`;
      if (!isSeen || now === shown) return;
      shown = now;
      if (plot) plot.setScale('x', { min: from, max: to });
      else make();
    };
    const sight = new IntersectionObserver(
      ([entry]) => {
        isSeen = entry?.isIntersecting ?? false;
        follow();
      },
      { rootMargin: '200px' },
    );
    sight.observe(element);
    const sizes = new ResizeObserver(() => {
      if (plot && plot.width !== timeline.clientWidth) make();
    });
    sizes.observe(timeline);
    const stopListening = viewer.listen(follow);
    const stopInk = listenToInk(() => {
      if (plot) make();
    });
    window.addEventListener('beforeprint', make);
    return () => {
      sight.disconnect();
      sizes.disconnect();
      stopListening();
      stopInk();
      window.removeEventListener('beforeprint', make);
      plot?.destroy();
    };
  }, [viewer, chart, data]);

  const values = chart.series.map(({ name }) => name).join(', ');
  return (
    <div
      ref={place}
      class="plot"
      role="img"
      aria-label={`${chart.name} over time: ${values}`}
      style={{ height: `${String(height)}px` }}
    />
  );
}
