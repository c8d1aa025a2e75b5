// Solves every lesson and drill of the course with other commands than its own, and then resets it.
import { describe, expect, test } from 'vitest';
import { courseLesson, scriptedNames } from '../../testing/course/course.ts';
import { respell } from '../../testing/course/respell.ts';
import { sliceOf } from '../../testing/slice.ts';
import { type LessonRun, solvedRun, startHeadless } from './lesson-run.ts';

const stateOf = ({ progress }: LessonRun) => ({ hash: progress.cluster.traceHash, state: progress.state() });

const names = sliceOf('other answers', scriptedNames(), 6);

test('most solutions have another spelling', () => {
  const respelt = scriptedNames().filter((name) =>
    courseLesson(name).tasks.some(({ solution }) => respell(solution) !== solution),
  );
  expect(respelt.length).toBeGreaterThan(scriptedNames().length * 0.75);
});

describe.each(names)('%s', (name) => {
  test('accepts other right answers, and has the same starting state after a reset, with no hint about a mistake', () => {
    const lesson = courseLesson(name);
    const tasks = lesson.tasks.map((task) => ({ ...task, solution: respell(task.solution) }));
    // The checks compare with the lesson's own solutions.
    const run = startHeadless({ ...lesson, tasks }, lesson.files, { solved: () => solvedRun(lesson) });
    const start = stateOf(run);
    for (const [index, { solution }] of tasks.entries())
      expect([solution, run.progress.current === index ? run.solve() : undefined]).toEqual([solution, undefined]);
    expect(run.progress.current).toBe(tasks.length);
    // Only one lesson asks the learner for a status, so the writes of components are never taken for the learner's.
    expect([...run.progress.conduct.statuses]).toEqual(
      name === 'lessons/35-controller' ? ['websites.lab.example'] : [],
    );

    expect(stateOf(startHeadless(lesson))).toEqual(start);
    expect(start.state.tasks[0]?.hints.filter((hint) => lesson.tasks[0]?.hints[hint]?.mistake !== undefined)).toEqual(
      [],
    );
  });
});
