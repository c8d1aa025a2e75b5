// Tests which parts run together.
import { expect, test } from 'vitest';
import { PARTS } from './parts.mjs';
import { groupsOf } from './schedule.mjs';

test('.ci/run checks first, gives each browser the whole computer, and runs the rest in lanes', () => {
  const groups = groupsOf(PARTS.filter(({ tier }) => tier === '.ci/run'));
  expect(groups.map((group) => group.map(({ name }) => name).join(' '))).toEqual([
    'check',
    'packages',
    'vscode-journey',
    'web-journey',
    'kubectl course cases',
  ]);
});

test('each part runs once', () => {
  expect(groupsOf(PARTS).flat()).toHaveLength(PARTS.length);
  expect(new Set(groupsOf(PARTS).flat())).toEqual(new Set(PARTS));
});
