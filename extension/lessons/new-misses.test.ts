// Follows a wrong answer from its lesson through the saved progress and its export, until it no longer returns.
import { expect, test } from 'vitest';
import type { CourseIndex, LessonRecord } from '../../lab-cluster/features/paths/course-types.ts';
import { answeredAgain, dueQuestions } from '../../lab-cluster/features/paths/missed-questions.ts';
import { newMisses } from './new-misses.ts';
import type { RunningLesson } from './running-lesson.ts';
import { joinedRecord, noRecord, progressData, readProgress } from './saved-progress.ts';

const DAY_MS = 86_400_000;
const [WRONG, RIGHT] = [0, 1];
const index = { steps: [{ recordId: 'a' }] } as unknown as CourseIndex;
const task = {
  text: 'Look.',
  question: { ask: 'Which?', choices: [false, true].map((isRight) => ({ text: 'T', why: 'W', isRight })) },
};
const state = { tasks: [{ answer: RIGHT }, { answer: WRONG }, {}] };
const running = (id: string) =>
  ({ lesson: { tasks: [task, task, task] }, state, attempt: { id } }) as unknown as RunningLesson;
const first: LessonRecord = { ...noRecord, missed: newMisses(running('one'), noRecord, 0) };
const dueOn = (day: number, a: LessonRecord) =>
  dueQuestions(index, { records: { a }, attempts: [] }, { nowMs: day * DAY_MS, offsetMinutes: 0 });
const exported = (record: object): unknown =>
  readProgress(JSON.parse(JSON.stringify(progressData(new Map([['a', record as LessonRecord]])))));

test('only wrong answers are noted, once for each attempt', () => {
  expect(first.missed).toMatchObject([{ task: 1, given: 'Look.', round: 0 }]);
  expect(newMisses(running('one'), first, DAY_MS)).toEqual([]);
  expect(newMisses(running('two'), first, DAY_MS)).toHaveLength(1);
});

test.each([
  [[RIGHT], [2, 9, 30]],
  [
    [RIGHT, WRONG],
    [2, 9, 11, 18, 39],
  ],
])('after the answers %j and then right ones, a question has returned on the days %j', (answers, expected) => {
  const days: number[] = [];
  let record = first;
  for (let day = 0; day < 99; day++) {
    const missed = dueOn(day, record).map(({ question }) =>
      answeredAgain(question, answers[days.length] ?? RIGHT, day * DAY_MS),
    );
    if (missed.length > 0) days.push(day);
    record = joinedRecord(record, { ...noRecord, missed });
  }
  expect(days).toEqual(expected);
  expect(dueOn(99, joinedRecord(record, first)), 'after the import of an old copy').toEqual([]);
});

test('an export keeps the questions, and a damaged one costs no mark', () => {
  const passed = { ...first, isFinished: true };
  const damaged = [null, 3, { ...first.missed?.[0], choices: [null, null] }];
  expect(exported({ ...passed, missed: [...damaged, ...(first.missed ?? [])] })).toEqual(new Map([['a', passed]]));
});
