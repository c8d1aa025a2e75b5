// Finds the wrong answers of a running lesson that the saved progress does not have yet. Pure.
import type { LessonRecord, MissedQuestion } from '../../lab-cluster/features/paths/course-types.ts';
import type { RunningLesson } from './running-lesson.ts';

export function newMisses(
  { lesson, state, attempt }: Pick<RunningLesson, 'lesson' | 'state' | 'attempt'>,
  { missed = [] }: LessonRecord,
  atMs: number,
): readonly MissedQuestion[] {
  return lesson.tasks.flatMap(({ question, text }, task) => {
    const answer = state.tasks[task]?.answer;
    if (lesson.kind === 'drill' || question === undefined || answer === undefined) return [];
    const { given = text, ask, choices } = question;
    // A lesson that continues days later still has its old answers.
    const isNoted = missed.some((each) => each.task === task && each.attempt === attempt.id);
    return isNoted || choices[answer]?.isRight !== false
      ? []
      : [{ task, attempt: attempt.id, given, ask, choices, atMs, round: 0 }];
  });
}
