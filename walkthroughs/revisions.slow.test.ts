// Tests that no goal of the course changes without a new revision, and that the grader still has each one in
// revisions.txt.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RELEASE } from '../lab-cluster/base/release.ts';
import { lessonFiles } from '../lab-cluster/cli/lesson-folder.ts';
import { taskOf } from '../lab-cluster/features/exam/exam-run.ts';
import { answeredLesson, answeredTask, lessonOf } from '../lab-cluster/features/hand-in/answered-revision.ts';
import { COURSE_FOLDER, courseNames } from '../lab-cluster/testing/course/course.ts';
import { taskFilesIn } from '../lab-cluster/testing/exam/exam-tasks.ts';

const lines = readFileSync(`${COURSE_FOLDER}revisions.txt`, 'utf8').trim().split(/\r?\n/).slice(1);
const listed = new Map(
  lines.map((line) => line.split(' ')).map(([step, ...entries]) => [step, entries.map((entry) => entry.split('='))]),
);

/** Each gives the revision that grades the work of a release, or else the present one. */
const steps = new Map<string, (release?: string) => string>();
for (const name of courseNames())
  steps.set(name.replace(/s\/\d+-/, '/'), (release) => {
    const folder = lessonFiles(COURSE_FOLDER + name);
    return (release === undefined ? lessonOf(folder) : answeredLesson(folder, { release }).copy).revision;
  });
for (const [name, file] of Object.entries(taskFilesIn(COURSE_FOLDER)))
  steps.set(
    `task/${name}`,
    (release) =>
      taskOf(release === undefined ? { name, file } : answeredTask({ name, file }, { release }).copy, 1).revision,
  );

test('the course has exactly the revisions that are listed', () => {
  const problems = [...steps].flatMap(([step, revisionIn]) => {
    const [entries, present] = [listed.get(step) ?? [], revisionIn()];
    if (entries.at(-1)?.[1] !== present)
      return `${step} has new goals: append ${RELEASE}=${present} to its line in walkthroughs/revisions.txt`;
    const lost = entries.length === 1 ? [] : entries.filter(([release, revision]) => revisionIn(release) !== revision);
    return lost.map(
      ([release]) =>
        `${step} has lost the goals of ${release}: keep them in its field earlier, under the last release that had them`,
    );
  });
  expect(problems).toEqual([]);
});

test('no released step is removed or renamed', () => {
  expect([...listed.keys()].filter((step = '') => !steps.has(step))).toEqual([]);
});
