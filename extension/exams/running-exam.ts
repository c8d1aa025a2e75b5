// What the window notes of a running mock exam or exam task, so that it continues after a reload. It loads with the
// extension.
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import type { Running } from '../lab/running.ts';

/** `practice`: a single task, with feedback. */
export type SittingKind = 'exam' | 'practice';

export function runningOf(sitting: SittingKind): Running {
  return { shelf: 'lesson-cluster', lesson: { sitting } };
}

/** `noted`: the field `lesson` of what runs. */
export function sittingKindOf(noted: unknown): SittingKind | undefined {
  const kind = valueAt(noted, ['sitting']);
  return kind === 'exam' || kind === 'practice' ? kind : undefined;
}
