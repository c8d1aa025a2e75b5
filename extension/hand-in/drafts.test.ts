// Tests what the page Hand in shows and saves: the points, and the use of solutions.
import { expect, test } from 'vitest';
import type { Attempt } from '../../lab-cluster/features/paths/course-types.ts';
import { lessonOf } from '../../lab-cluster/testing/course/course.ts';
import { sampleHandIn } from '../../lab-cluster/testing/hand-in/samples.ts';
import { lessonDraft } from './drafts.ts';
import { hasSeenSolution } from './opened-solutions.ts';
import type { KeptWork } from './kept-work.ts';

const lessonWith = (...points: number[]) =>
  lessonOf({ tasks: [{ title: 'T', goals: points.map((each) => ({ title: 'G', points: each, object: 'pods' })) }] });
const work: KeptWork = {
  text: JSON.stringify(JSON.parse(sampleHandIn('drill')).parts[0].work),
  marks: [{ status: 'open', goals: [true, true, false].map((isMet) => ({ isMet, found: '', isLost: false })) }],
  attempt: 'a',
  hints: 1,
};

test.each([
  [[1, 1, 1], '2 of 3 goals.'],
  [[1, 1, 2], '2 of 4 points.'],
  [[1, 1, 0], '0 of 2 points.'],
])('goals with the points %j show as "%s", as for the teacher', (points, score) => {
  expect(lessonDraft('lesson/a', lessonWith(...points), [work], {}).summary.score).toBe(score);
});

test('work from before an update keeps the points of its revision', () => {
  const { content } = lessonDraft('lesson/a', lessonWith(9), [{ ...work, tasks: lessonWith(1, 2, 3).tasks }], {});
  expect(content.score).toEqual({ points: 3, maxPoints: 6 });
});

test.each([
  ['drill/a', false, [false, false, true]],
  ['task/a', false, [false, false, false]],
  ['task/a', true, [false, true, true]],
])(
  'a miss of %s (solution opened: %s) marks the attempt before it, itself and the next as %j',
  (step, usedSolution, expected) => {
    const attempts = [0, 1, 2].map((atMs): Attempt => {
      const goals = [{ title: 'G', points: 1, isMet: atMs !== 1 }];
      return {
        id: String(atMs),
        atMs,
        seed: 1,
        results: [{ step, points: 0, maxPoints: 1, hints: 0, goals, usedSolution: usedSolution && atMs === 1 }],
      };
    });
    expect(attempts.map(({ id }) => hasSeenSolution(attempts, step, id))).toEqual(expected);
  },
);
