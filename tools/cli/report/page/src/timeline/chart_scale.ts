// Chooses a readable unit and scale for a chart.
import type { Chart } from '../report';

const units: Record<string, readonly [divisor: number, unit: string][]> = {
  us: [
    [1e6, 's'],
    [1e3, 'ms'],
    [1, 'µs'],
  ],
  B: [
    [1e9, 'GB'],
    [1e6, 'MB'],
    [1e3, 'kB'],
    [1, 'B'],
  ],
  'B/s': [
    [1e9, 'GB/s'],
    [1e6, 'MB/s'],
    [1e3, 'kB/s'],
    [1, 'B/s'],
  ],
};

export interface ScaledChart extends Chart {
  /** Its values are so far apart that a plain scale would show only the largest. */
  isLogarithmic: boolean;
}

export function scaled(chart: Chart): ScaledChart {
  const values = chart.series
    .flatMap((series) => series.values)
    .filter((value): value is number => value !== null && value > 0)
    .sort((a, b) => a - b);
  const middle = values[values.length >> 1] ?? 0;
  const most = values[values.length - 1] ?? 0;
  const isLogarithmic = chart.unit === 'us' && most > 100 * middle;
  // On a logarithmic scale both extremes are readable, so the median selects the unit.
  const telling = isLogarithmic ? middle : most;
  const [divisor, unit] = units[chart.unit ?? '']?.find(([size]) => telling >= size) ?? [
    1,
    chart.unit,
  ];
  return {
    ...chart,
    ...(unit === undefined ? {} : { unit }),
    isLogarithmic,
    series: chart.series.map((series) => ({
      ...series,
      values: series.values.map((value) =>
        // A logarithmic scale cannot show zero.
        value === null || (isLogarithmic && value <= 0) ? null : value / divisor,
      ),
    })),
  };
}
