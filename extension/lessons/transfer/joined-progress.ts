// Joins the present progress with an earlier backup of it, which may be the only copy of what the storage has lost
// since. Pure.
import { joinedWorks, worthKeeping } from '../../hand-in/kept-work.ts';
import type { SeenSolutions } from '../../hand-in/opened-solutions.ts';
import { amountOf, type DetailedAttempt } from '../../home/attempt-store.ts';
import { joinedRecord } from '../saved-progress.ts';
import type { ProgressFile } from './progress-file.ts';

/** The present choices of the learner stay, such as their path and the task at which each lesson continues. */
export function joinedWithBackup(present: ProgressFile, backup: ProgressFile): ProgressFile {
  const records = new Map(backup.records);
  for (const [id, record] of present.records) records.set(id, joinedRecord(records.get(id) ?? record, record));
  const works = new Map(present.works);
  for (const [step, earlier] of backup.works)
    works.set(step, worthKeeping(step, joinedWorks(works.get(step) ?? [], earlier)));
  return {
    ...present,
    path: present.path ?? backup.path,
    records,
    works,
    attempts: joinedAttempts(present.attempts, backup.attempts),
    solutions: joinedSolutions(present.solutions, backup.solutions),
  };
}

/** Of two versions of an attempt, the present one stays, unless it has lost some of its details. */
function joinedAttempts(
  present: readonly DetailedAttempt[],
  backup: readonly DetailedAttempt[],
): readonly DetailedAttempt[] {
  const byId = new Map(backup.map((each) => [each.attempt.id, each]));
  for (const own of present) {
    const earlier = byId.get(own.attempt.id);
    const isBetter = earlier !== undefined && amountOf(earlier.details) > amountOf(own.details);
    if (!isBetter) byId.set(own.attempt.id, own);
  }
  return [...byId.values()].sort((a, b) => a.attempt.atMs - b.attempt.atMs);
}

function joinedSolutions(present: SeenSolutions, backup: SeenSolutions): SeenSolutions {
  const tasks = { ...backup.tasks };
  for (const [step, opened] of Object.entries(present.tasks))
    tasks[step] = [...new Set([...opened, ...(tasks[step] ?? [])])];
  const dates = { ...backup.dates };
  for (const [step, dateMs] of Object.entries(present.dates)) dates[step] = Math.min(dateMs, dates[step] ?? dateMs);
  return { tasks, dates };
}
