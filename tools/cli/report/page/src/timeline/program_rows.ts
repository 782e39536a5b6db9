// The lanes of a run with programs: its phases, and a mark for each printed line.
import { eachHolding, holdsAt, placeIn } from '../over_time';
import type { Place, Run, Time } from '../report';
import type { Row } from './row';

const linesInTooltip = 4;

export function phaseRows(run: Run): Row[] {
  if (run.draining === undefined) return [];
  const phases: [from: Time, name: string, meaning: string][] = [
    [0, 'faults', 'the timeline and chaos are active'],
    [run.draining, 'drain', 'all faults are healed; the programs catch up and then stop'],
    [run.settling ?? run.end, 'settle', 'the programs have stopped'],
  ];
  return [
    {
      key: 'phase',
      label: 'Phase',
      height: 24,
      draw(pen, top) {
        eachHolding(phases, pen.from, pen.to, run.end, ([, name], from, to) => {
          pen.bar(from, to, top + 4, 16, pen.ink.wash);
          pen.label(from, to, top + 12, pen.ink.text, [name]);
        });
      },
      says: (t) => holdsAt(phases, t)?.slice(1).join(': ') ?? '',
    },
  ];
}

export function outputRows(run: Run, process: Place): Row[] {
  const lines = run.output?.lines.filter((line) => line[1] === process) ?? [];
  if (lines.length === 0) return [];
  const within = (from: Time, to: Time) =>
    lines.slice(placeIn(lines, from - 1) + 1, placeIn(lines, to) + 1);
  return [
    {
      key: `output ${String(process)}`,
      label: 'output',
      ...(run.output?.omitted ? { note: 'partial' } : {}),
      isPart: true,
      height: 20,
      draw(pen, top) {
        for (const [t, , stream] of within(pen.from, pen.to)) {
          const isError = stream === 'stderr';
          pen.canvas.fillStyle = isError ? pen.ink.bad : pen.ink.soft;
          pen.canvas.fillRect(Math.round(pen.x(t)), top + (isError ? 11 : 3), 2, 7);
        }
      },
      says(t, reach) {
        const near = within(t - reach, t + reach);
        const texts = near.slice(0, linesInTooltip).map((line) => line[3]);
        if (near.length > texts.length)
          texts.push(`and ${String(near.length - texts.length)} more`);
        return texts.join('\n');
      },
    },
  ];
}
