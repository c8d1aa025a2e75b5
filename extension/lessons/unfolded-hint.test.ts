// Tests which hint the lesson page unfolds by itself.
import { expect, onTestFinished, test, vi } from 'vitest';
import { UnfoldedHint } from './unfolded-hint.ts';

test('unfolds a hint that has begun to fit and still fits two seconds later, until the next task', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const hint = new UnfoldedHint(() => undefined);
  const after = (ms: number, hints: readonly number[], current = 0): number | undefined => {
    const task = { status: 'current', goals: [], hints, answer: undefined, outcome: '', trace: [] } as const;
    hint.take({ current, tasks: [task, task], waitsForAnswer: false });
    vi.advanceTimersByTime(ms);
    return hint.index;
  };
  const seen = [after(5000, [0]), after(1000, [1, 0]), after(5000, [0]), after(2000, [2, 0]), after(5000, [2, 0], 1)];
  expect(seen).toEqual([undefined, undefined, undefined, 2, undefined]);
});
