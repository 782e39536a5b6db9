// Lookups in lists whose entries each begin with the time at which they take effect.
import type { Time } from './report';

/** The index of the last entry at or before `t`; -1 if there is none. */
export function placeAt(times: { length: number; at(i: number): Time }, t: Time): number {
  let low = 0;
  let high = times.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (times.at(middle) <= t) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

export function placeIn(list: readonly (readonly [Time, ...unknown[]])[], t: Time): number {
  return placeAt({ length: list.length, at: (i) => list[i]?.[0] ?? 0 }, t);
}

export function placeInTimes(times: readonly Time[], t: Time): number {
  return placeAt({ length: times.length, at: (i) => times[i] ?? 0 }, t);
}

/** The entry in effect at `t`. */
export function holdsAt<Entry extends readonly [Time, ...unknown[]]>(
  list: readonly Entry[] | undefined,
  t: Time,
): Entry | undefined {
  return list?.[placeIn(list, t)];
}

/** Calls `visit` with each entry in effect between `from` and `to`, and with its interval. */
export function eachHolding<Entry extends readonly [Time, ...unknown[]]>(
  list: readonly Entry[] | undefined,
  from: Time,
  to: Time,
  end: Time,
  visit: (entry: Entry, from: Time, to: Time) => void,
): void {
  if (!list) return;
  for (let i = Math.max(0, placeIn(list, from)); i < list.length; ++i) {
    const entry = list[i];
    if (!entry || entry[0] > to) return;
    visit(entry, entry[0], list[i + 1]?.[0] ?? end);
  }
}

export function isWithin(
  stretches: readonly (readonly [Time, Time | null, ...unknown[]])[] | undefined,
  t: Time,
): boolean {
  return stretches?.some(([from, to]) => from <= t && (to === null || t < to)) ?? false;
}
