// Says whether a lesson or drill lets the learner go back to before its starting state.
import type { Lesson } from '../course/lesson.ts';

export function asksForRewind({ tasks }: Lesson): boolean {
  return tasks.some(({ text, solution }) => /\brewind\b/i.test(`${text} ${solution}`));
}
