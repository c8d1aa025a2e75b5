// Tests that the solutions of the course show what a person does.
import { expect, test } from 'vitest';
import { COURSE_FOLDER, courseLesson, courseNames } from '../../../testing/course/course.ts';
import { taskFilesIn } from '../../../testing/exam/exam-tasks.ts';
import { taskOf } from '../../exam/exam-run.ts';
import { solutionParts } from './solution-parts.ts';

const SCRIPTED_EDIT =
  /\b(?:sed|yq|perl)\b[^|]* (?:-[a-zA-Z]*i|--in-?place)\b|EDITOR=|\bvim? -c|\bsed .*\| *kubectl (?:apply|replace|create)/;
/** A diff cannot remove a `claimRef`, because its lines hold a generated uid. */
const PATCH = /\bkubectl (?:-n \S+ )?patch\b(?!.*claimRef\W+null)/;
const lessons = courseNames().map((name) => ({ name, ...courseLesson(name) }));

/** A patch is allowed if the task is about patching. */
function scriptedEdits({ text, solution }: { readonly text: string; readonly solution: string }): readonly string[] {
  const lines = solutionParts(solution).flatMap((part) => (part.type === 'commands' ? part.text.split('\n') : []));
  return lines.filter((line) => SCRIPTED_EDIT.test(line) || (PATCH.test(line) && !PATCH.test(text)));
}

test.each([
  "ssh a sudo sed -Ei 's/a/b/' f",
  "yq -i '.a = 1' f",
  'kubectl patch cm a --type=json -p []',
  'sed s/a/b/ f | kubectl apply -f -',
])('%s counts as a scripted edit', (solution) => expect(scriptedEdits({ text: '', solution })).toEqual([solution]));

test('lessons and drills show their edits as diffs', () => {
  expect(lessons.flatMap(({ name, tasks }) => tasks.flatMap(scriptedEdits).map((line) => `${name}: ${line}`))).toEqual(
    [],
  );
});

test('exam tasks show their edits as diffs', () => {
  const tasks = Object.entries(taskFilesIn(COURSE_FOLDER)).map(([name, file]) => taskOf({ name, file }, 1));
  expect(tasks.flatMap((task) => scriptedEdits(task).map((line) => `${task.name}: ${line}`))).toEqual([]);
});

test('the solution of each drill begins with a comment and a command, before its repair', () => {
  const abrupt = lessons.filter(
    ({ kind, tasks }) => kind === 'drill' && !/^# .*\n[^#<\n]+\n./.test(tasks[0]?.solution ?? ''),
  );
  expect(abrupt.map(({ name }) => name)).toEqual([]);
});
