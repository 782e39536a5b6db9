// Shortens a step's description to fit the available space.
import type { Step } from './report';

/** The sentence that matters here: the one about `about`, or else the headline. */
export function headlineOf({ what, notes = [] }: Step, about?: string): string {
  if (!about || what.includes(about)) return what;
  return notes.find((note) => note.includes(about)) ?? what;
}

/** The headline and as many of the other sentences as there is room for. */
export function inShort({ what, notes = [] }: Step, most = 2): string {
  const lines = [what, ...notes];
  const rest = lines.length - most;
  return lines.slice(0, most).join('; ') + (rest > 0 ? `; and ${String(rest)} more` : '');
}
