// Tries the generic cheats on a sample of the course. `npm run cheats` tries them on every lesson and drill.
import { expect, test } from 'vitest';
import { courseLesson, courseNames } from '../../testing/course/course.ts';
import { sampleOf } from '../../testing/slice.ts';
import type { Lesson } from './lesson.ts';
import { type CheatResult, tryCheats } from './try-cheats.ts';

const names = sampleOf('cheats', courseNames(), process.env['KUBELAB_CHEATS'] === 'all' ? 1 : 12);

const accepted = (results: Iterable<CheatResult>): readonly string[] =>
  [...results].flatMap(({ task, cheat, gain }) => (gain === undefined ? [] : [`task ${task + 1}, ${cheat.name}: ${gain}`]));

test.each(names)('%s refuses the cheats', (name) => {
  const results = [...tryCheats(courseLesson(name))];
  expect(accepted(results)).toEqual([]);
  expect(results.length).toBeGreaterThan(0);
});

test.each([
  ['lessons/27-etcd', [1, 3, 4].map((task) => `task ${task}, echo the expected text: the task passes`)],
  ['drills/04-kubelet-does-not-start', ['task 1, write the status: the task passes']],
])('%s accepts a cheat if its checks believe the learner', (name, gains) => {
  const lesson = courseLesson(name);
  expect(accepted(tryCheats(lesson, {}))).toEqual(gains);
});

test('a drill about rights accepts a cheat without its `mayOnly`', () => {
  const drill = courseLesson('drills/22-pipeline-is-forbidden');
  const tasks = drill.tasks.map((task) => ({ ...task, goals: task.goals.filter(({ check }) => check.key !== 'mayOnly') }));
  expect(accepted(tryCheats({ ...drill, tasks } satisfies Lesson))).toEqual(['task 1, grant everything: the task passes']);
  expect(accepted(tryCheats(drill))).toEqual([]);
});
