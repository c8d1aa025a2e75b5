// Tests the points and the clock of a drill.
import { afterEach, expect, test, vi } from 'vitest';
import { type Lesson, type LessonState, readLesson } from '../../lab-cluster/index.ts';
import { DrillRun } from './drill-run.ts';

const yaml = `{ kind: drill, title: Repair, minutes: 2, tasks: [{ title: Repair, text: Repair it., solution: 'true',
  goals: [{ title: A, object: pod/a, points: 3 }, { title: B, object: pod/b, points: 2 }], hints: [{ say: One }, { say: Two }] }] }`;
const { lesson } = readLesson({ 'lesson.yaml': yaml }) as { lesson: Lesson };

function stateWith(...met: boolean[]): LessonState {
  const goals = met.map((isMet) => ({ isMet, found: '', isLost: false }));
  const task = { status: 'current', goals, hints: [1, 0], answer: undefined, outcome: '', trace: [] } as const;
  return { current: met.every(Boolean) ? 1 : 0, waitsForAnswer: false, tasks: [task] };
}

afterEach(() => void vi.useRealTimers());

test('each hint costs one point once, and the points never fall below zero', () => {
  const run = new DrillRun(lesson, stateWith(false, false), () => undefined);
  for (let click = 0; click < 3; click += 1) run.buyHint();
  expect(run.state).toMatchObject({ hints: [1, 0], score: { points: 0, maxPoints: 5 } });
  run.take(stateWith(true, true));
  expect(run.state).toMatchObject({ end: 'solved', score: { points: 3 } });
});

test('a stopped clock keeps its time, and a repair after the end earns nothing', () => {
  vi.useFakeTimers();
  const onEnd = vi.fn();
  const run = new DrillRun(lesson, stateWith(true, false), onEnd);
  run.startClock();
  vi.advanceTimersByTime(90_000);
  run.stopClock();
  vi.advanceTimersByTime(600_000);
  run.startClock();
  expect(run.state).toMatchObject({ leftMs: 30_000, end: undefined });
  vi.advanceTimersByTime(30_000);
  run.take(stateWith(true, true));
  expect(run.state).toMatchObject({ end: 'time is up', score: { points: 3 } });
  expect(onEnd).toHaveBeenCalledOnce();
});
