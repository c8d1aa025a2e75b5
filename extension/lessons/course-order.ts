// Decides which lesson or drill comes next. Pure.
import type { CourseEntry } from '../../webview/lesson/protocol.ts';
import type { Records } from './saved-progress.ts';

/** The lesson that the learner has begun, else the first open one. Drills come after all lessons. */
export function firstOpen<Entry extends CourseEntry>(entries: readonly Entry[], records: Records): Entry | undefined {
  const open = entries.filter(({ id }) => records.get(id)?.isFinished !== true);
  return open.findLast(({ id }) => (records.get(id)?.task ?? 0) > 0) ?? open.find(({ kind }) => kind === 'lesson') ?? open[0];
}

/** The next open one of the same kind, else an earlier one, else one of the other kind. Lessons of the workspace lead to each other. */
export function nextAfter<Entry extends CourseEntry>(done: CourseEntry, entries: readonly Entry[], records: Records): Entry | undefined {
  const related = entries.filter(({ number }) => (number === 0) === (done.number === 0));
  const index = related.findIndex(({ id }) => id === done.id);
  const open = [...related.slice(index + 1), ...related.slice(0, Math.max(0, index))].filter(
    ({ id }) => records.get(id)?.isFinished !== true,
  );
  return open.find(({ kind }) => kind === done.kind) ?? open[0];
}
