// Tests `kubelab lesson check` with the folder of a whole course.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { LessonArguments } from './course-arguments.ts';
import { checkLessons } from './lesson.ts';

const lesson = (created: string): string => `title: A note
tasks:
  - { title: Store it, text: Do it., goals: [{ title: It exists, object: configmap/note }], solution: kubectl create configmap ${created} }
`;
const pathWith = (name: string): string => `{ title: Week, stages: [{ title: Monday, rows: [{ lesson: ${name} }] }] }`;

test.each([
  [
    'passes',
    { 'week.path.yaml': pathWith('note') },
    0,
    /ok +path week: each step of "Week" exists\n +ok +1 of 1 lesson passed$/,
  ],
  [
    'names a lesson whose solution fails',
    { 'deep/bad/lesson.yaml': lesson('other') },
    1,
    /1 of 2 lessons passed. Repair deep\/bad$/,
  ],
  [
    'names a wrong step of a path',
    { 'week.path.yaml': pathWith('notes') },
    1,
    /week.path.yaml: .* there is no lesson "notes"/,
  ],
])('the check of a course %s', (_, files, code, text) => {
  const course = mkdtempSync(path.join(tmpdir(), 'kubelab-course-'));
  onTestFinished(() => rmSync(course, { recursive: true }));
  for (const [name, content] of Object.entries({ 'note/lesson.yaml': lesson('note'), ...files })) {
    mkdirSync(path.join(course, name, '..'), { recursive: true });
    writeFileSync(path.join(course, name), content);
  }
  const [lines, lessons] = [[] as string[], [course] as readonly string[]];
  const print = (line: string): void => void lines.push(line);
  expect(checkLessons({ lessons } as LessonArguments, { out: print, err: print })).toBe(code);
  expect(lines.join('\n')).toMatch(text);
});
