// Tests the output and the exit codes of `kubelab grade` and `kubelab lesson check`.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseArguments } from './arguments.ts';
import { grade } from './grade.ts';
import { checkLessons } from './lesson.ts';
import { readFolder } from './lesson-folder.ts';

const root = mkdtempSync(path.join(tmpdir(), 'kubelab-grade-'));
afterAll(() => rmSync(root, { recursive: true }));

function folderWith(name: string, files: Readonly<Record<string, string>>): string {
  const folder = path.join(root, name);
  mkdirSync(folder);
  for (const [file, text] of Object.entries(files)) writeFileSync(path.join(folder, file), text);
  return folder;
}

function run(...words: readonly string[]): { readonly code: number; readonly lines: readonly string[] } {
  const args = parseArguments(words);
  const lines: string[] = [];
  const output = { out: (line: string) => void lines.push(line), err: (line: string) => void lines.push(line) };
  if (args.command === 'grade') return { code: grade(args, output), lines };
  if (args.command === 'lesson') return { code: checkLessons(args, output), lines };
  return { code: 1, lines: [args.command === 'wrong' ? args.problem : args.command] };
}

const lesson = folderWith('lesson', {
  'lesson.yaml': `title: Maps
tasks:
  - title: Create <two>
    goals:
      - { title: a exists, object: cm/a, points: 2 }
      - { title: b & "c" exist, object: cm/b }
    solution: kubectl create cm a; kubectl create cm b
`,
});

test('prints each goal with its points, writes JUnit, and fails if a goal is open', () => {
  const junit = path.join(root, 'reports/half.xml');
  const submission = folderWith('half', { 'solution.sh': "kubectl create cm a; printf '\\033]]><x>\\n'" });
  expect(run('grade', lesson, '--submission', submission, '--junit', junit)).toEqual({
    code: 1,
    lines: [
      'Maps',
      '  Create <two>',
      '    ok    2/2  a exists',
      '    FAIL  0/1  b & "c" exist',
      '               There is no ConfigMap b.',
      '    | configmap/a created',
      '    | ]]><x>',
      '2 of 3 points, 1 of 2 goals',
    ],
  });
  const xml = readFileSync(junit, 'utf8');
  expect(xml).toContain('<testsuite name="Create &#60;two&#62;" tests="2" failures="1" skipped="0">');
  expect(xml).toMatch(/name="b &#38; &#34;c&#34; exist">\n.*\n *<failure message="There is no ConfigMap b."\/>/);
  expect(xml).toContain('created\n]]&#62;&#60;x&#62;\n</system-out>');
});

test('exits with 0 if every goal is met', () => {
  const submission = folderWith('whole', { 'solution.sh': 'kubectl create cm a\nkubectl create cm b' });
  expect(run('grade', lesson, '--submission', submission).code).toBe(0);
});

test('leaves out the links of a submission', () => {
  const submission = folderWith('links', { 'a.yaml': 'a', '.hidden': '' });
  symlinkSync(path.join(lesson, 'lesson.yaml'), path.join(submission, 'answers.txt'));
  expect(readFolder(submission)).toEqual({ 'a.yaml': 'a' });
});

test('says what is wrong with the arguments', () => {
  const large = folderWith('large', { big: 'x'.repeat(2_000_001) });
  expect(run('grade', lesson).lines).toEqual(["name the folder with the learner's files: --submission DIR"]);
  expect(run('grade', lesson, '--submission', 'absent').lines).toEqual(['error: "absent" is not a folder']);
  expect(run('grade', lesson, '--submission', large).lines[0]).toMatch(/is too large: it may have at most 200 files, with 2 MB together$/);
  expect(run('grade', root, '--submission', root).lines[0]).toMatch(/is no folder with a lesson.yaml, and no lesson of the course$/);
});

test('checks a lesson, and names the file and field of a mistake in it', () => {
  expect(run('lesson', 'check', lesson)).toMatchObject({ code: 0, lines: { length: 3 } });
  const wrong = folderWith('wrong', { 'lesson.yaml': 'tasks: [{ title: A, goals: [{ title: G, running: etcd }] }]' });
  expect(run('lesson', 'check', wrong)).toEqual({ code: 1, lines: [`error: ${path.join(wrong, 'lesson.yaml')}: title: is required`] });
});
