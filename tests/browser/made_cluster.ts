// Generates plausible, deterministic partition histories for a cluster whose brokers crash in turn.
import type {
  Fault,
  Log,
  Message,
  Partition,
  Place,
  Step,
} from '../../tools/cli/report/page/src/report';

export const second = 1e6;

export interface Size {
  name: string;
  brokers: number;
  partitions: number;
  seconds: number;
  /** The mean interval between faults. */
  faultEvery: number;
}

export function seededRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state / 2 ** 32;
  };
}

export class Cluster {
  readonly steps: Step[] = [];
  readonly faults: Fault[] = [];
  readonly messages: Message[] = [];
  readonly partitions: Partition[];
  readonly down: [number, number][][];
  readonly #up: boolean[];
  readonly #random = seededRandom(7);

  constructor(readonly size: Size) {
    this.down = Array.from({ length: size.brokers }, () => []);
    this.#up = this.down.map(() => true);
    this.partitions = Array.from({ length: size.partitions }, (_, i) => {
      const replicas = [0, 1, 2].map((r) => 1 + ((i + r) % size.brokers));
      return {
        name: `orders-${String(i)}`,
        topic: 0,
        replicas: [[0, replicas]],
        leader: [[0, replicas[0] ?? 1, 0]],
        isr: [[0, replicas]],
        logs: replicas.map((broker): Log => ({
          broker,
          t: [],
          start: [],
          watermark: [],
          end: [],
          flushed: [],
          epochs: [[0, 0, 0]],
          segments: [[0, [[0, 4096]]]],
        })),
      };
    });
  }

  #addStep(t: number, process: Place, what: string, weight: number, about: string[] = []): Place {
    const last = this.steps.length - 1;
    this.steps.push({
      t,
      process,
      what,
      weight,
      about,
      event: this.steps.length,
      causes: last >= 0 && weight > 1 ? [last] : [],
      notes:
        weight > 2 ? ['An election takes whoever is in sync, in the order of the replicas.'] : [],
    });
    return last + 1;
  }

  #elect(t: number, broker: number): void {
    for (const partition of this.partitions) {
      const isr = partition.isr[partition.isr.length - 1]?.[1] ?? [];
      const [, leader, epoch] = partition.leader[partition.leader.length - 1] ?? [0, -1, 0];
      if (isr.includes(broker) && isr.length > 1) {
        partition.isr.push([t, isr.filter((one) => one !== broker)]);
      }
      if (leader !== broker) continue;
      const next = isr.find((one) => one !== broker && this.#up[one - 1]) ?? -1;
      partition.leader.push([t, next, epoch + 1]);
      if (next < 0) continue;
      this.#addStep(
        t,
        next - 1,
        `becomes leader of ${partition.name} (epoch ${String(epoch + 1)})`,
        3,
        [partition.name],
      );
      for (const log of partition.logs ?? []) {
        log.epochs?.push([t, epoch + 1, log.end[log.end.length - 1] ?? 0]);
      }
    }
  }

  #rejoin(t: number, broker: number): void {
    for (const partition of this.partitions) {
      const isr = partition.isr[partition.isr.length - 1]?.[1] ?? [];
      const replicas = partition.replicas[0]?.[1] ?? [];
      const [, leader, epoch] = partition.leader[partition.leader.length - 1] ?? [0, -1, 0];
      if (replicas.includes(broker) && !isr.includes(broker)) {
        partition.isr.push([t, [...isr, broker]]);
        this.#addStep(t, broker - 1, `is in sync again in ${partition.name}`, 1, [partition.name]);
      }
      if (leader < 0) partition.leader.push([t, broker, epoch + 1]);
    }
  }

  #growLogs(t: number): void {
    for (const partition of this.partitions) {
      const [, leader] = partition.leader[partition.leader.length - 1] ?? [0, -1];
      const end = Math.max(
        0,
        ...(partition.logs ?? []).map((log) => log.end[log.end.length - 1] ?? 0),
      );
      const next = end + (leader < 0 ? 0 : 25 + Math.floor(this.#random() * 5));
      for (const log of partition.logs ?? []) {
        const isUp = this.#up[log.broker - 1];
        log.t.push(t);
        log.start.push(0);
        log.watermark.push(isUp ? end : (log.watermark[log.watermark.length - 1] ?? 0));
        log.end.push(isUp ? next : (log.end[log.end.length - 1] ?? 0));
        log.flushed?.push(Math.floor(end / 500) * 500);
      }
    }
  }

  #addFetches(t: number, span: number): void {
    for (let at = t; at < t + span; at += 4000) {
      const from = Math.floor(this.#random() * this.size.brokers);
      const to = (from + 1) % this.size.brokers;
      const isDelivered = this.#up[to] && this.#random() > 0.05;
      this.messages.push([at, isDelivered ? at + 900 : null, from, to, 0, 'orders-0 from 50']);
      if (isDelivered) this.messages.push([at + 1200, at + 2100, to, from, 1]);
    }
  }

  generateHistory(): void {
    const { seconds, brokers, faultEvery } = this.size;
    let nextFault = 10;
    const returns: [number, number][] = [];
    for (let s = 0; s < seconds; ++s) {
      const t = s * second;
      for (const [at, broker] of returns.splice(0)) {
        if (at > s) {
          returns.push([at, broker]);
          continue;
        }
        this.#up[broker - 1] = true;
        this.#addStep(t, broker - 1, 'starts again and reads its log back from the disk', 2);
        this.#rejoin(t + 2 * second, broker);
      }
      if (s >= nextFault && returns.length < 1 && s < seconds - 30) {
        const broker = 1 + Math.floor(this.#random() * brokers);
        const lasts = 8 + Math.floor(this.#random() * 12);
        this.#up[broker - 1] = false;
        this.down[broker - 1]?.push([t, t + lasts * second]);
        this.faults.push({
          from: t,
          to: t + lasts * second,
          kind: 'crash',
          on: [broker - 1],
          what: `broker-${String(broker)} crashes, for ${String(lasts)} s`,
        });
        this.#addStep(t, -1, `broker-${String(broker)} crashes, for ${String(lasts)} s`, 3);
        this.#addFetches(t, 200_000);
        this.#elect(t + 5 * second, broker);
        returns.push([s + lasts, broker]);
        nextFault = s + faultEvery;
      }
      this.#growLogs(t);
    }
    this.steps.sort((a, b) => a.t - b.t);
    this.messages.sort((a, b) => a[0] - b[0]);
  }
}
