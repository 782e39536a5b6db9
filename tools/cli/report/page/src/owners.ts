// Partition assignments are recorded only for simulated consumers.
import type { Group, Run } from './report';

export const areOwnersKnown = (run: Run, group: Group): boolean =>
  (group.owners ?? []).some(([, owners]) => owners.length > 0) ||
  !run.processes.some(({ kind }) => kind === 'program' || kind === 'external');
