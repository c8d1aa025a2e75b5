// Tests the format of the learner's progress, and what an import keeps.
import { expect, test } from 'vitest';
import { joinedRecords, progressData, readProgress } from './saved-progress.ts';

const begun = { isFinished: false, task: 2, doneTasks: [0, 1] };
const drill = (points: number) => ({ isFinished: false, task: 0, doneTasks: [], score: { points, maxPoints: 8 } });

test('reads what it has written, also for unknown lessons', () => {
  const records = new Map([
    ['lessons/dns', begun],
    ['__proto__', drill(5)],
  ]);
  expect(readProgress(JSON.parse(JSON.stringify(progressData(records))))).toEqual(records);
});

test.each([
  [['kubelab.lesson.first-deployment.start'], 'it is not a progress file'],
  [{ format: 'kubelab-progress', version: 2 }, 'it has version 2, and this extension reads version 1'],
  [{ format: 'kubelab-progress', version: 1, lessons: { a: { ...begun, task: -1 } } }, 'lessons["a"].task must be a whole number'],
])('rejects %j', (data, problem) => {
  expect(readProgress(data)).toContain(problem);
});

test('an import loses nothing that the learner has achieved on either computer', () => {
  const own = new Map<string, typeof begun>([
    ['a', { isFinished: true, task: 0, doneTasks: [0, 2] }],
    ['b', drill(7)],
  ]);
  const imported = new Map<string, typeof begun>([
    ['a', begun],
    ['b', drill(3)],
    ['c', begun],
  ]);
  expect(Object.fromEntries(joinedRecords(own, imported))).toEqual({
    a: { isFinished: true, task: 2, doneTasks: [0, 1, 2] },
    b: drill(7),
    c: begun,
  });
});
