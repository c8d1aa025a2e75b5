// Tests that a hand-in for the built-in course replays exactly, and gets the marks that its learner saw.
import { expect, test } from 'vitest';
import { lessonFiles } from '../cli/lesson-folder.ts';
import { gradeHandIn } from '../features/hand-in/grade-hand-in.ts';
import { COURSE_FOLDER } from '../testing/course/course.ts';
import { Learner } from '../testing/hand-in/learner.ts';
import { randomLearner } from '../testing/hand-in/random-learner.ts';
import { marksIn } from '../testing/hand-in/samples.ts';
import { sampleSeeds, sliceOf } from '../testing/slice.ts';

test('a rewind to before a reload, and into the starting state', async () => {
  const folder = lessonFiles(`${COURSE_FOLDER}lessons/33-time`);
  const learner = new Learner('Learner 3', folder);
  await learner.start();
  await learner.reload();
  await learner.lab.ask('rewind', { timeUs: 70_000_000 });
  const grade = gradeHandIn(await learner.handIn('lesson/time'), [{ folder }]);
  expect([marksIn(grade)[0], grade.notes]).toEqual(['11', []]);
});

test('work on a stored start replays exactly, also after a reload and on another computer', async () => {
  const folder = lessonFiles(`${COURSE_FOLDER}lessons/89-build-high-availability`);
  const learner = new Learner('Learner 4', folder);
  await learner.start();
  await learner.type('kubelab machine control-plane off; curl 10.0.250.1');
  await learner.reload();
  await learner.move();
  const handIn = await learner.handIn('lesson/build-high-availability');
  const grade = gradeHandIn(handIn, [{ folder }]);
  expect([marksIn(grade), grade.notes]).toEqual([learner.seen.filter(Boolean), []]);
  expect(marksIn(grade)[0]).toContain('1');
});

const steps = ['lessons/03-desired-state', 'lessons/06-services', 'drills/03-node-is-not-ready'].map((name) => ({
  name,
  seed: sampleSeeds(name, 1)[0] ?? 1,
}));

test.each(sliceOf('hand-ins', steps))('a random learner in $name, with seed $seed', async ({ name, seed }) => {
  const folder = lessonFiles(COURSE_FOLDER + name);
  const { learner, moves } = await randomLearner(folder, seed);
  const grade = gradeHandIn(await learner.handIn(name.replace(/s\/\d+-/, '/')), [{ folder }]);
  expect({ moves, marks: marksIn(grade), notes: grade.notes }).toEqual({
    moves,
    marks: learner.seen.filter(Boolean),
    notes: [],
  });
});
