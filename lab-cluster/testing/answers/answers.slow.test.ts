// Runs the right and wrong answers that are kept for lessons, drills and exam tasks.
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { COURSE_FOLDER } from '../course/course.ts';
import { sliceOf } from '../slice.ts';
import { type Exercise, exercisesOf, stepsIn } from './exercises.ts';
import { mutantsOf } from './mutants.ts';
import { missesOf, tryAnswers, tryKeptAnswers } from './try-answers.ts';

const steps = [...stepsIn(COURSE_FOLDER).keys()];
const answered = ['task', 'drill', 'lesson'].flatMap((kind) =>
  readdirSync(new URL(`${kind}s`, import.meta.url))
    .sort()
    .map((file) => `${kind}/${file.replace('.yaml', '')}`),
);
const taskNamed = (name: string) => exercisesOf(COURSE_FOLDER, `task/${name}`)[0] as Exercise;

test('each exam task and drill has a second right answer, and each harmless mutant exists', () => {
  expect(steps).toEqual(expect.arrayContaining(answered));
  const exercises = steps
    .filter((step) => !step.startsWith('lesson/') || answered.includes(step))
    .flatMap((step) => exercisesOf(COURSE_FOLDER, step));
  const problems = exercises.flatMap(({ name, right, harmless, solution, text }) => {
    const mutants = new Set(mutantsOf(solution, text).map((mutant) => mutant.name));
    const unknown = Object.keys(harmless).flatMap((each) =>
      mutants.has(each) ? [] : [`${name} has no mutant "${each}"`],
    );
    return name.startsWith('lesson/') || right.some((script) => script !== solution)
      ? unknown
      : [`${name} has no second answer`];
  });
  expect(problems).toEqual([]);
});

test.each(sliceOf('kept answers', answered, 6))('%s accepts its right answers, and refuses its wrong ones', (step) => {
  const findings = exercisesOf(COURSE_FOLDER, step).flatMap((exercise) => [...tryKeptAnswers(exercise)]);
  expect(findings.flatMap(({ name, problem }) => (problem === undefined ? [] : [`${name} ${problem}`]))).toEqual([]);
});

test('the sweep reports a mutant that keeps full marks without a reason', () => {
  const choice = { triesAnswers: false, triesMutant: (name: string) => name.includes('--rm') };
  expect([...tryAnswers({ ...taskNamed('build-and-save'), harmless: {} }, choice)].at(-1)?.problem).toMatch(
    /^keeps full marks: podman run/,
  );
});

test.each([
  ['busy-container', 'a limit on another Deployment', /limits\.cpu changed from nothing to 200m/],
  ['default-class', 'a claim that is not mounted', /has no volumeMounts/],
  ['scratch-volumes', 'labels that are mounted with subPath', /without subPath/],
  ['node-short-of-memory', 'swap that returns at the next boot', /\/etc\/fstab on node-\d has "\/swapfile/],
])('%s refuses %s, and says so', (name, _, sentence) => {
  const task = taskNamed(name);
  expect(missesOf(task, task.attempt(task.wrong[0] ?? ''))).toEqual([expect.stringMatching(sentence)]);
});

test.each([
  ['local-volume', 'nginx/html/'],
  ['crash-message', '--timestamps'],
  ['network-facts', 'cluster-info dump'],
])('%s accepts an answer with %s', (name, part) => {
  const task = taskNamed(name);
  expect(missesOf(task, task.attempt(task.right.find((script) => script.includes(part)) ?? ''))).toEqual([]);
});
