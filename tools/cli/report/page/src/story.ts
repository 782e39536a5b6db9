// Selects the key events that summarize a run.
import type { Finding, Place, Run, Step, Time } from './report';
import { headlineOf } from './told';

export interface StoryMoment {
  t: Time;
  text: string;
  /** The process whose lane shows it; -1 for none. */
  process: Place;
  step: Place | null;
  /** The finding does not occur without this step. */
  isNeeded: boolean;
  /** After this step, healing all faults no longer prevents the finding. */
  isTurn: boolean;
}

// The usual maximum number of key events.
const longest = 9;
// A "deed" is a fault or another action that the scenario applied to the cluster.
const mostDeeds = 8;

/** Excludes the cluster's startup. */
const isTelling = (step: Step | undefined): boolean =>
  step !== undefined && step.t > 0 && (step.weight ?? 0) >= 2;

export function storyOf(run: Run, finding: number | null): StoryMoment[] {
  const found = finding === null ? undefined : run.findings?.[finding];
  return found ? storyOfFinding(run, found) : storyOfRun(run);
}

export function deedsOf(run: Run): Place[] {
  const places: Place[] = [];
  run.steps?.forEach(({ process, t }, place) => {
    if (process < 0 && t > 0) places.push(place);
  });
  return places;
}

/** A run with many faults shows their counts instead of key events. */
export const isCrowded = (run: Run): boolean => deedsOf(run).length > mostDeeds;

function storyOfRun(run: Run): StoryMoment[] {
  if (isCrowded(run)) return [];
  return weightiest(run, run.steps?.map((_, place) => place) ?? []).map((place) =>
    momentOf(run, place),
  );
}

function weightiest(run: Run, places: readonly Place[]): Place[] {
  const weight = (place: Place): number => run.steps?.[place]?.weight ?? 0;
  return places
    .filter((place) => isTelling(run.steps?.[place]))
    .sort((a, b) => weight(b) - weight(a) || a - b)
    .slice(0, longest - 2)
    .sort((a, b) => a - b);
}

function storyOfFinding(run: Run, found: Finding): StoryMoment[] {
  const steps = found.steps ?? [];
  const facts = (found.because ?? []).flatMap((fact) => factIn(run, fact));
  const needed = new Set(found.needed);
  if (typeof found.turn === 'number') needed.add(found.turn);
  const deeds = steps.filter(
    (place) => needed.has(place) || (run.steps?.[place]?.process ?? 0) < 0,
  );
  const places = facts.length > 0 ? deeds : [...new Set([...weightiest(run, steps), ...deeds])];
  // If there are too many steps, drop those that the finding does not need, earliest first.
  const kept = places
    .sort((a, b) => Number(needed.has(b)) - Number(needed.has(a)) || b - a)
    .slice(0, Math.max(needed.size, longest - facts.length));
  const moments = kept.map((place) => ({
    ...momentOf(run, place, found.about),
    isNeeded: found.needed?.includes(place) ?? false,
    isTurn: found.turn === place,
  }));
  return [...moments, ...facts].sort((a, b) => a.t - b.t);
}

export function momentOf(run: Run, place: Place, about?: string): StoryMoment {
  const step = run.steps?.[place];
  if (!step) throw new Error(`there is no step ${String(place)}`);
  // A fault is drawn in the lane of its target.
  const process =
    step.process >= 0
      ? step.process
      : (run.faults?.find(({ from, on }) => from === step.t && on.length > 0)?.on[0] ?? -1);
  const text = headlineOf(step, about);
  return { t: step.t, text, process, step: place, isNeeded: false, isTurn: false };
}

/** "18.032359 s  shop[0] is told that it is written" */
function factIn(run: Run, fact: string): StoryMoment[] {
  const [, seconds, text] = /^([\d.]+) s\s+(.*)$/.exec(fact) ?? [];
  if (seconds === undefined || text === undefined) return [];
  const t = Math.round(Number(seconds) * 1e6);
  const process = run.processes.findIndex(({ name }) => text.startsWith(`${name} `));
  const step =
    run.steps?.findIndex((one) => one.t === t && (process < 0 || one.process === process)) ?? -1;
  return [{ t, text, process, step: step < 0 ? null : step, isNeeded: false, isTurn: false }];
}

/** The acting process, unless the text already names it. */
export function actorIn(run: Run, { step, text }: StoryMoment): Place {
  const process = step === null ? -1 : (run.steps?.[step]?.process ?? -1);
  const name = run.processes[process]?.name;
  return name === undefined || text.startsWith(name) ? -1 : process;
}
