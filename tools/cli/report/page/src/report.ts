// The data of a report, `odradek/report/1`, as ../../README.md describes it. Times are
// microseconds of the run. A list over time is sorted, and each of its values holds until the next.

export type Time = number;
/** An index into the list of processes, partitions or steps. */
export type Place = number;
export type Stretch = [from: Time, to: Time | null];

export interface Report {
  schema: string;
  kind: string;
  title: string;
  command?: string;
  program?: string;
  text?: string;
  tables?: Table[];
  lesson?: Lesson;
  summary?: string[];
  runs: Run[];
}

export interface Column {
  name: string;
  unit?: string;
  better?: string;
}

export type Cell = string | number | null;

export interface Table {
  title?: string;
  columns: Column[];
  rows: TableRow[];
}

export interface TableRow {
  cells: Cell[];
  /** The cells and their marks ('best', 'worst' or ''), as the terminal prints them. */
  texts?: string[];
  marks?: string[];
  run?: number;
  cellRuns?: (number | null)[];
}

export interface Lesson {
  title?: string;
  language?: string;
  html?: string;
  /** The URL to which the form posts the changed settings. */
  action?: string;
  settings?: Setting[];
  /** The scenarios that the reader can select. */
  scenarios?: Link[];
  /** The whole course. */
  lessons?: Link[];
}

export interface Link {
  name: string;
  address: string;
  isShown?: boolean;
}

export interface Setting {
  name: string;
  label?: string;
  value: string;
  choices?: string[];
  help?: string;
}

export interface Run {
  name: string;
  variant?: string;
  seed?: number | string;
  kafka?: string;
  /** Repeats this run. */
  command?: string;
  end: Time;
  /** When the faults end, and the tested programs get time to catch up. */
  draining?: Time;
  /** The start of the final recovery, in which no fault is active. */
  settling?: Time;
  verdict: string;
  summary?: string[];
  processes: Process[];
  faults?: Fault[];
  controller?: [at: Time, process: Place, epoch: number][];
  topics?: { name: string; config?: Record<string, string> }[];
  partitions?: Partition[];
  groups?: Group[];
  transactions?: Transactions[];
  delays?: Delays[];
  charts?: Chart[];
  sections?: { title: string; summary: string[]; tables: Table[] }[];
  steps?: Step[];
  findings?: Finding[];
  messages?: Messages;
  outages?: Outage[];
  output?: { lines: OutputLine[]; omitted: number };
}

export type OutputLine = [at: Time, process: Place, stream: 'stdout' | 'stderr', text: string];

export interface Process {
  name: string;
  kind: string;
  id?: number;
  rack?: string;
  down?: Stretch[];
}

export interface Fault {
  from: Time;
  to: Time | null;
  kind: string;
  what: string;
  on: Place[];
}

export interface Partition {
  name: string;
  topic?: Place;
  replicas: [at: Time, brokers: number[]][];
  leader: [at: Time, broker: number, epoch: number][];
  isr: [at: Time, brokers: number[]][];
  logs?: Log[];
}

export interface Log {
  broker: number;
  t: Time[];
  start: number[];
  watermark: number[];
  end: number[];
  flushed?: number[];
  epochs?: [at: Time, epoch: number, start: number][];
  segments?: [at: Time, segments: [base: number, bytes: number][]][];
}

export interface Group {
  name: string;
  protocol?: string;
  state: [at: Time, state: string, generation: number][];
  owners?: [at: Time, owners: [partition: Place, process: Place][]][];
  /** Members that are dead but not yet removed, and running consumers that were replaced. */
  staleOwners?: [at: Time, owners: [partition: Place, process: Place, 'dead' | 'removed'][]][];
  commits?: { partition: Place; t: Time[]; offset: number[] }[];
}

export interface Transactions {
  id: string;
  spans: [from: Time, to: Time | null, state: string][];
}

export interface Delays {
  /** The workload. */
  name: string;
  role: 'producer' | 'consumer';
  group: string;
  step: Time;
  /** The slowest record sent in each interval of length `step`. Empty intervals are omitted. */
  records: DelayedRecord[];
}

export interface DelayedRecord {
  record: string;
  partition: string;
  start: Time;
  ending: 'completed' | 'failed' | 'pending';
  /** In order. They add up to the delay. */
  parts: DelayPart[];
}

export interface DelayPart {
  kind: string;
  time: Time;
  text: string;
}

export interface Series {
  name: string;
  values: (number | null)[];
}

export interface Chart {
  name: string;
  unit?: string;
  step: Time;
  series: Series[];
}

export interface Step {
  t: Time;
  event?: number;
  process: Place;
  what: string;
  notes?: string[];
  /** The input that triggered the step. */
  input?: string;
  /** The importance, from 0 (routine) to 3 (an action, a loss or a change of owner). */
  weight?: number;
  /** The names of the partitions, groups or other subjects that the step concerns. */
  about?: string[];
  causes?: Place[];
  /** When a controller's decision on a partition was committed. */
  committed?: Time | null;
}

/** An interval in which a partition was unavailable or degraded. */
export type Outage = [partition: Place, from: Time, to: Time | null, kind: string];

// A violation. `law` is the invariant's name, `promise` its statement, and `because` the evidence.
// It would not occur without the `needed` steps, and was inevitable after the step `turn`.
export interface Finding {
  law: string;
  about?: string;
  promise?: string;
  text: string;
  because?: string[];
  count?: number;
  unit?: string;
  expected?: boolean;
  t: Time;
  /** An application invariant is violated. `steps` are then the nearest faults, not causes. */
  application?: boolean;
  steps?: Place[];
  needed?: Place[];
  turn?: Place | null;
}

export type Message = [
  sent: Time,
  received: Time | null,
  from: Place,
  to: Place,
  name: number,
  content?: string,
];

export interface Messages {
  names: string[];
  rows: Message[];
  windows?: [Time, Time][];
}
