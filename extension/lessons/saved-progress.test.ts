// Tests the format of the learner's progress, and what an import keeps.
import { readdirSync, readFileSync } from 'node:fs';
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

test('reads the progress of release 0.1.0, and the course still has each of its lessons', () => {
  const file = new URL('../../lab-cluster/migrations/testdata/saved-by-0.1.0/course-progress.json', import.meta.url);
  const data = JSON.parse(readFileSync(file, 'utf8')) as { lessons: object };
  expect(readProgress(data)).toEqual(new Map(Object.entries(data.lessons)));
  const ids = ['lessons', 'drills'].flatMap((part) =>
    readdirSync(new URL(`../../walkthroughs/${part}`, import.meta.url)).map(
      (name) => `${part}/${name.replace(/^\d+-/, '')}`,
    ),
  );
  expect(Object.keys(data.lessons).filter((id) => ids.includes(id))).toHaveLength(76);
});

test.each([
  [['kubelab.lesson.first-deployment.start'], 'it is not a progress file'],
  [{ format: 'kubelab-progress', version: 2 }, 'it has version 2, and this extension reads version 1'],
  [
    { format: 'kubelab-progress', version: 1, lessons: { a: { ...begun, task: -1 } } },
    'lessons["a"].task must be a whole number',
  ],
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
    a: { isFinished: true, task: 0, doneTasks: [0, 1, 2] },
    b: drill(7),
    c: begun,
  });
});
