// Tests when a difference counts, and when a result is green.
import { expect, test } from 'vitest';
import { differencesOf } from './differences.ts';
import { type Figures, measuresOf } from './measures.ts';
import { type ResultFacts, resultWords } from './result-words.ts';

const leak = { object: 'deployments/default/web', cause: 'memory-grows', text: 'It grows.', advice: '' };

/** `before` and `after` are the failed requests of each seed. */
function verdict(
  before: readonly number[],
  after: readonly number[],
  facts: Partial<ResultFacts> = {},
  more: Figures = {},
): string {
  const calm = { health: 0, restarts: 0, outdated: 0 };
  const pairs = before.map(
    (failed, seed) =>
      [
        { ...calm, failed },
        { ...calm, ...more, failed: after[seed] },
      ] as const,
  );
  const { outcome, tone, headline } = resultWords({
    ...{
      kind: 'preStop',
      edit: 'added',
      value: '5 s',
      check: 'done',
      isAssumed: false,
      hasRollout: true,
      hasDeletion: true,
      problems: [],
    },
    stopsAllPods: false,
    outlastsTraffic: false,
    risk: '',
    failedWhere: '',
    differences: differencesOf(measuresOf('Deployment', 'rollout'), pairs),
    ...facts,
  });
  return `${outcome} ${tone}: ${headline.map(({ text }) => text).join(' ')}`;
}

test('a difference counts only if every seed shows it, and the ranges do not overlap', () => {
  expect(verdict([14, 9, 12], [0, 0, 0])).toBe('better good: 14 failed requests → 0');
  expect(verdict([1, 0, 0], [3, 2, 5])).toBe('worse bad: 1 failed request → 3');
  expect(verdict([2, 3, 2], [2, 3, 2])).toBe('same plain: No difference');
  expect(verdict([14, 0, 12], [0, 0, 0])).toBe('chance plain: No clear difference');
  expect(verdict([14, 5, 12], [9, 4, 3])).toBe('chance plain: No clear difference');
  expect(verdict([0, 4, 3], [0, 0, 0])).toBe('chance plain: No clear difference');
  expect(verdict([14], [0], { check: 'running' })).toBe('unchecked plain: Checking…');
});

test('a gain is not green if it is assumed, partial, or bought with a failure, a safeguard or the update itself', () => {
  const gain = (facts: Partial<ResultFacts>, more?: Figures) => verdict([9, 8], [0, 0], facts, more).split(':')[0];
  expect(gain({ isAssumed: true })).toBe('better assumed');
  expect(verdict([9, 8], [0, 1])).toMatch(/^better plain/);
  expect(gain({}, { restarts: 2 })).toBe('better plain');
  expect(gain({}, { health: 1 })).toBe('worse bad');
  expect(gain({}, { outdated: 2 })).toBe('trade plain');
  expect(gain({ risk: 'Data can be lost.' })).toBe('trade plain');
  expect(gain({ stopsAllPods: true })).toBe('worse bad');
  expect(gain({ problems: [{ ...leak, state: 'failing' }] })).toBe('failing bad');
  expect(gain({ problems: [{ ...leak, state: 'doubt' }] })).toBe('open plain');
});
