// Tests `kubelab lesson check` with the file of a path.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Output } from '../host/node/terminal-output.ts';
import type { LessonArguments } from './course-arguments.ts';
import { checkLessons } from './lesson.ts';

test.each([
  ['drill: own', 0, '  ok    stages[0]: each step of "One" exists'],
  ['lesson: own', 1, 'week.path.yaml: stages[0].rows[0].lesson: there is no lesson "own"; did you mean "drill: own"?'],
])('a path with the row "%s" beside a drill exits with %i', (row, code, line) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-path-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, 'week.path.yaml');
  mkdirSync(path.join(folder, '01-own'));
  writeFileSync(path.join(folder, '01-own/lesson.yaml'), 'title: Own\nkind: drill\n');
  writeFileSync(file, `title: Week\nstages: [{ title: One, rows: [{ ${row} }] }]\n`);
  const lines: string[] = [];
  const print = (text: string): void => void lines.push(text);
  const lessons: readonly string[] = [file];
  expect(checkLessons({ lessons } as LessonArguments, { out: print, err: print } as Output)).toBe(code);
  expect(lines.at(-1)).toContain(line);
});
