// Partition lanes. The colour shows the leader epoch, and the shape a replica's role: a bar for the
// leader, a band for an in-sync follower, and a dashed line for an out-of-sync one.
import { brokerName, minInSync, partitionAt } from '../moment/replicas';
import { eachHolding, holdsAt, isWithin } from '../over_time';
import type { Partition, Place, Run, Time } from '../report';
import type { Pen } from './pen';
import type { Row } from './row';

const headHeight = 26;
const replicaHeight = 20;

function drawLeader(pen: Pen, run: Run, partition: Partition, top: number): void {
  eachHolding(partition.leader, pen.from, pen.to, run.end, ([, leader, epoch], from, to) => {
    if (leader < 0) {
      pen.hatch(from, to, top, 16, pen.ink.bad);
      pen.bar(from, to, top + 15, 1, pen.ink.bad);
      pen.bar(from, to, top, 1, pen.ink.bad);
      return;
    }
    const { fill, text } = pen.hue(epoch);
    pen.bar(from, to, top, 16, fill);
    const name = brokerName(run, leader);
    pen.label(from, to, top + 8, text, [
      `leader ${name}, epoch ${String(epoch)}`,
      `${name}, ${String(epoch)}`,
      name,
      String(leader),
    ]);
  });
}

/** Draws a line below the leader while any replica is out of sync. It has the error colour while
 * the partition is unwritable or below min.insync.replicas. */
function drawTrouble(pen: Pen, run: Run, place: Place, top: number, min: number): void {
  const partition = run.partitions?.[place];
  if (!partition) return;
  eachHolding(partition.isr, pen.from, pen.to, run.end, ([, isr], from, to) => {
    const assigned = holdsAt(partition.replicas, from)?.[1].length ?? isr.length;
    if (isr.length >= assigned) return;
    if (isr.length < min) pen.bar(from, to, top, 4, pen.ink.bad);
    else pen.hatch(from, to, top, 3, pen.ink.soft);
  });
  for (const [whose, from, to] of run.outages ?? []) {
    if (whose === place) pen.bar(from, to ?? run.end, top, 4, pen.ink.bad);
  }
}

/** Draws one broker's role in the partition, between changes of the leader or the ISR. */
function drawReplica(pen: Pen, run: Run, partition: Partition, broker: number, top: number): void {
  const middle = top + replicaHeight / 2;
  const process = run.processes.find(({ id, kind }) => id === broker && kind !== 'controller');
  eachHolding(partition.replicas, pen.from, pen.to, run.end, ([, assigned], from, to) => {
    if (!assigned.includes(broker)) return;
    const span = pen.span(from, to);
    if (!span) return;
    pen.canvas.strokeStyle = pen.ink.soft;
    pen.canvas.setLineDash([2, 4]);
    pen.canvas.beginPath();
    pen.canvas.moveTo(span[0], Math.round(middle) + 0.5);
    pen.canvas.lineTo(span[0] + span[1], Math.round(middle) + 0.5);
    pen.canvas.stroke();
    pen.canvas.setLineDash([]);
  });
  eachHolding(partition.leader, pen.from, pen.to, run.end, ([, leader, epoch], from, to) => {
    const { fill, text } = pen.hue(epoch);
    if (leader === broker) {
      pen.bar(from, to, middle - 7, 14, fill);
      pen.label(from, to, middle, text, [`epoch ${String(epoch)}`, String(epoch)], 11);
      return;
    }
    eachHolding(partition.isr, from, to, run.end, ([, isr], since, until) => {
      const [start, end] = [Math.max(from, since), Math.min(to, until)];
      if (isr.includes(broker) && start < end) pen.bar(start, end, middle - 2.5, 5, fill);
    });
  });
  for (const [from, to] of process?.down ?? []) {
    pen.hatch(from, to ?? run.end, middle - 8, 16, pen.ink.paper);
  }
}

export interface PartitionRowsSettings {
  isOpen: (partition: Place) => boolean;
  choose: (partition: Place) => void;
}

export function partitionRows(
  run: Run,
  places: readonly Place[],
  { isOpen, choose }: PartitionRowsSettings,
): Row[] {
  return places.flatMap((place) => {
    const partition = run.partitions?.[place];
    if (!partition) return [];
    const head = headRow(run, partition, place, () => {
      choose(place);
    });
    const open = isOpen(place);
    return [{ ...head, isOpen: open }, ...(open ? replicaRows(run, partition, place) : [])];
  });
}

function headRow(run: Run, partition: Partition, place: Place, choose: () => void): Row {
  const min = minInSync(run, partition);
  return {
    key: `partition ${String(place)}`,
    label: partition.name,
    height: headHeight,
    choose,
    draw(pen, top) {
      drawLeader(pen, run, partition, top + 3);
      drawTrouble(pen, run, place, top + 20, min);
    },
    says: (t) => partitionInWords(run, partition, t, min),
  };
}

function partitionInWords(run: Run, partition: Partition, t: Time, min: number): string {
  const { leader, epoch, isr } = partitionAt(run, partition, t);
  const names = isr.map((broker) => brokerName(run, broker)).join(', ');
  return [
    leader < 0 ? 'no leader' : `${brokerName(run, leader)} is the leader in epoch ${String(epoch)}`,
    `ISR: ${names || 'empty'}`,
    ...(isr.length < min
      ? [`ISR too small for acks=all: min.insync.replicas is ${String(min)}`]
      : []),
  ].join('\n');
}

function replicaRows(run: Run, partition: Partition, place: Place): Row[] {
  const brokers = [...new Set(partition.replicas.flatMap(([, assigned]) => assigned))];
  return brokers
    .sort((a, b) => a - b)
    .map((broker) => ({
      key: `partition ${String(place)} on ${String(broker)}`,
      label: brokerName(run, broker),
      isPart: true,
      height: replicaHeight,
      draw(pen, top) {
        drawReplica(pen, run, partition, broker, top);
      },
      says(t) {
        const replica = partitionAt(run, partition, t).replicas.find(
          (one) => one.broker === broker,
        );
        if (!replica) return 'no replica on this broker';
        const process = run.processes.find(
          ({ id, kind }) => id === broker && kind !== 'controller',
        );
        const role = isWithin(process?.down, t)
          ? `down, ${replica.inSync ? 'in the ISR' : 'not in the ISR'}`
          : replica.role;
        return (
          `${role}\noffsets ${String(replica.start)} to ${String(replica.end)}, ` +
          `high watermark ${String(replica.watermark)}`
        );
      },
    }));
}

/** Ranks partitions by findings, then by weighted counts of leader losses, elections and ISR
 * changes. Internal topics rank lower. */
export function byInterest(run: Run): Place[] {
  const found = new Set((run.findings ?? []).map(({ about }) => about));
  return (run.partitions ?? [])
    .map((partition, place) => ({
      place,
      score:
        (found.has(partition.name) ? 1e6 : 0) +
        (partition.name.startsWith('__') ? -1e3 : 0) +
        partition.leader.filter(([, leader]) => leader < 0).length * 10 +
        partition.leader.length * 3 +
        partition.isr.length,
    }))
    .sort((a, b) => b.score - a.score || a.place - b.place)
    .map(({ place }) => place);
}
