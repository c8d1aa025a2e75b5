// Tests how long Play stays on a step.
import { afterEach, expect, test, vi } from 'vitest';
import { scalingFlow } from '../dev/written-flows.ts';
import { createPlayer } from './player.ts';
import { pictureOf } from './subject.ts';
import { createViewStore } from './view-store.ts';

afterEach(() => void vi.useRealTimers());

test.each([
  [false, [1, 2, 3], 1, 1],
  [true, [1, 2, 3], 4, 0],
  [true, [1, 3], 2, 0],
])('if the user knows the opening (%s) and steps %j are routine, Play is at step %i after 2 s', (knowsOpening, routine, step, reports) => {
  vi.useFakeTimers();
  const [store, seen] = [createViewStore(), vi.fn<() => void>()];
  const steps = scalingFlow.steps.map((each) => (routine.includes(each.number) ? { ...each, isRoutine: true as const } : each));
  store.dispatch({ do: 'switch', part: { knowsOpening } });
  store.dispatch({ do: 'replay', flow: { ...scalingFlow, steps }, step: 1 });
  createPlayer(store, seen).start();
  vi.advanceTimersByTime(2000);
  expect(pictureOf(store.state).step).toBe(step);
  vi.advanceTimersByTime(60_000);
  expect(seen).toHaveBeenCalledTimes(reports);
});
