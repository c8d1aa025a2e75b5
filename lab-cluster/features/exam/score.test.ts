// Tests the weights and the score of a mock exam.
import { expect, test } from 'vitest';
import { scoreOf, weightsOf } from './score.ts';

/** Each goal is its points, and whether it is met. */
function task(domain: string, weight: number, ...goals: readonly (readonly [number, boolean])[]) {
  return {
    domain,
    weight,
    goals: goals.map(([points]) => ({ title: '', points })),
    results: goals.map(([, isMet]) => ({ isMet, found: '' })),
  };
}

test('the tasks of a domain share its weight by their minutes, in whole percent', () => {
  const tasks = [4, 4, 4].map((minutes) => ({ domain: 'Storage', minutes }));
  const repairs = [5, 10].map((minutes) => ({ domain: 'Troubleshooting', minutes }));
  expect(weightsOf('CKA', [...tasks, ...repairs])).toEqual([4, 3, 3, 10, 20]);
});

test('a task earns its part of its weight, and nothing while a required goal fails', () => {
  const tasks = [
    task('Troubleshooting', 20, [3, true], [1, false]),
    task('Troubleshooting', 10, [1, true], [0, false]),
    task('Storage', 10, [1, true]),
  ];
  expect(scoreOf('CKA', tasks)).toEqual({
    percent: 62,
    isPassed: false,
    domains: [
      { title: 'Storage', weight: 10, tasks: 1, percent: 100 },
      { title: 'Troubleshooting', weight: 30, tasks: 2, percent: 50 },
    ],
  });
});

test.each([
  [659, 65, false],
  [660, 66, true],
])('%i of 1000 points are %i percent', (points, percent, isPassed) => {
  expect(scoreOf('CKA', [task('Storage', 10, [points, true], [1000 - points, false])])).toMatchObject({
    percent,
    isPassed,
  });
});

test('a task whose cluster did not start does not count', () => {
  expect(
    scoreOf('CKA', [task('Storage', 5, [1, true]), { ...task('Storage', 5, [1, false]), problem: 'it failed' }])
      .percent,
  ).toBe(100);
});
