// Tests the check of the flag --pod-limit.
import { expect, test } from 'vitest';
import { podLimitProblem } from './pod-limit-argument.ts';

const MEBIBYTE = 1024 * 1024;

test('a limit that does not fit into the heap names a size with which it does', () => {
  const problem = podLimitProblem('160000', 2048 * MEBIBYTE) ?? '';
  expect(problem).toContain('and Node allows 2048 MiB');
  const named = Number(/--max-old-space-size=(\d+)$/.exec(problem)?.[1]);
  expect(podLimitProblem('160000', named * MEBIBYTE)).toBeUndefined();
  const least = Number(/at least (\d+)/.exec(problem)?.[1]);
  expect(named).toBeGreaterThan(least * 1.4);
  expect(podLimitProblem('160000', least * MEBIBYTE)).toBeUndefined();
  expect(podLimitProblem('160000', (least - 1) * MEBIBYTE)).toBeDefined();
});

test('the default and lower limits are accepted with any heap', () => {
  for (const text of [undefined, '1', '40000']) expect(podLimitProblem(text, MEBIBYTE)).toBeUndefined();
});

test.each(['0', '200001', 'many', ''])('"%s" is no limit', (text) => {
  expect(podLimitProblem(text)).toBe(`--pod-limit takes 1 to 200000, not "${text}"`);
});
