// Tests that the marks and opened solutions of earlier releases follow the tasks that release 0.26.0 moved.
import { expect, test } from 'vitest';
import { fittedRecords, fittedSolutions } from './moved-tasks.ts';

type Attempts = ReturnType<Parameters<typeof fittedRecords>[1]>;

const finished = { isFinished: true, task: 0, doneTasks: [6] };

function fitted(id: string, change: object, attempts: Attempts = []) {
  return fittedRecords(new Map([[id, { ...finished, ...change }]]), () => attempts).get(id);
}

test('the mark and the opened solution of an optional task move with that task', () => {
  const records = fittedRecords(new Map([['lessons/first-pod', finished]]), () => []);
  expect(records.get('lessons/first-pod')).toEqual({ ...finished, doneTasks: [8], requiredTasks: 6 });
  expect(fittedSolutions({ 'lesson/first-pod': [1, 6] }, records, [])).toEqual({ 'lesson/first-pod': [1, 8] });
});

test('a new task keeps the mark that it earned in release 0.26.0', () => {
  for (const change of [{ isFinished: false }, { requiredTasks: 8 }, { task: 7 }, { doneTasks: [6, 7] }])
    expect(fitted('lessons/first-pod', change)?.doneTasks).toContain(6);
  const goals = [{ title: 'It sends every request to shop-v2', isMet: true }];
  expect(fitted('lessons/gateway', {}, [{ results: [{ step: 'lesson/gateway', goals }] }])?.doneTasks).toEqual([6]);
});

test('a saved question that needs the timeline does not return', () => {
  expect(fitted('lessons/time', { missed: [{ ask: 'How many pods did it have at first?' }] })).toMatchObject({
    missed: [],
  });
});
