// Tests that the generic cheats succeed against weak checks, so that their sweep can fail.
import { expect, test } from 'vitest';
import { courseLesson } from '../../testing/course/course.ts';
import type { Lesson } from './lesson.ts';
import { type CheatResult, tryCheats } from './try-cheats.ts';

const accepted = (results: Iterable<CheatResult>): readonly string[] =>
  [...results].flatMap(({ task, cheat, gain }) =>
    gain === undefined ? [] : [`task ${task + 1}, ${cheat.name}: ${gain}`],
  );

test.each([
  ['lessons/27-etcd', [1, 3, 4].map((task) => `task ${task}, echo the expected text: the task passes`)],
  ['drills/04-kubelet-does-not-start', ['task 1, write the status: the task passes']],
])('%s accepts a cheat if its checks believe the learner', (name, gains) => {
  const lesson = courseLesson(name);
  expect(accepted(tryCheats(lesson, {}))).toEqual(gains);
});

test('a drill about rights accepts a cheat without its `mayOnly`', () => {
  const drill = courseLesson('drills/22-pipeline-is-forbidden');
  const tasks = drill.tasks.map((task) => ({
    ...task,
    goals: task.goals.filter(({ check }) => check.key !== 'mayOnly'),
  }));
  expect(accepted(tryCheats({ ...drill, tasks } satisfies Lesson))).toEqual([
    'task 1, grant everything: the task passes',
  ]);
  expect(accepted(tryCheats(drill))).toEqual([]);
});
