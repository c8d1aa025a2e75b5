// Tests the output and the exit codes of `kubelab grade` and `kubelab lesson check`.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseArguments } from './arguments.ts';
import { grade } from './grade.ts';
import { checkLessons } from './lesson.ts';
import { readFolder } from './lesson-folder.ts';
import { needsUnix } from '../testing/skip.ts';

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
      'Kubernetes 1.34',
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
  expect(xml).toContain('<testsuite name="Create &#60;two&#62;" tests="2" failures="1" skipped="0" time="0">');
  expect(xml).toMatch(
    /name="b &#38; &#34;c&#34; exist" time="0">\n.*\n *<failure message="There is no ConfigMap b."\/>/,
  );
  expect(xml).toContain('created\n]]&#62;&#60;x&#62;\n</system-out>');
});

test('exits with 0 if every goal is met', () => {
  const submission = folderWith('whole', { 'solution.sh': 'kubectl create cm a\nkubectl create cm b' });
  expect(run('grade', lesson, '--submission', submission).code).toBe(0);
});

test('ignores a screenshot that is too large, and names the submission in each JUnit case', () => {
  const junit = path.join(root, 'alice.xml');
  const submission = folderWith('alice', {
    'solution.sh': 'kubectl create cm a; kubectl create cm b',
    'proof.png': 'x'.repeat(2_500_000),
  });
  const { code, lines } = run('grade', lesson, '--submission', submission, '--junit', junit);
  expect([code, lines.at(-2)]).toEqual([0, 'Ignored, beyond the limits of a submission: proof.png']);
  expect(readFileSync(junit, 'utf8').match(/<testcase classname="alice: Create/g)).toHaveLength(2);
});

test('grades a submission that has a large program without an extension, and names that file', () => {
  const files = { 'solution.sh': 'kubectl create cm a; kubectl create cm b', kubectl: '\x7fELF\0'.repeat(1_000_000) };
  const { code, lines } = run('grade', lesson, '--submission', folderWith('with-program', files));
  expect([code, lines.at(-2)]).toEqual([0, 'Ignored, beyond the limits of a submission: kubectl']);
});

test('writes JUnit for a submission that it refuses', () => {
  const junit = path.join(root, 'huge.xml');
  const submission = folderWith('huge', { 'a.yaml': 'x'.repeat(2_000_001) });
  expect(run('grade', lesson, '--submission', submission, '--junit', junit).code).toBe(1);
  expect(readFileSync(junit, 'utf8').match(/<failure message=".*is too large/g)).toHaveLength(2);
});

test('counts skipped tasks in the total, and exits with 0 for right manifests', () => {
  const mixed = folderWith('mixed', {
    'lesson.yaml': `title: Mixed
tasks:
  - { title: Write, goals: [{ title: a, object: cm/a }] }
  - { title: Look, goals: [{ title: b, requested: list, resource: nodes, points: 2 }], solution: kubectl get nodes }
`,
  });
  const submission = folderWith('manifests', {
    'a.yaml': '{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }',
  });
  const { code, lines } = run('grade', mixed, '--submission', submission);
  expect([code, lines.at(-1)]).toEqual([0, '1 of 3 points, 1 of 2 goals; 1 of 2 tasks skipped, with 2 of the points']);
});

test('names a cheat that a lesson accepts, and still exits with 0', () => {
  const easy = folderWith('easy', {
    'lesson.yaml': 'title: Easy\ntasks: [{ title: A, goals: [{ title: G, printed: well }], solution: echo well }]',
  });
  const { code, lines } = run('lesson', 'check', easy);
  expect(code).toBe(0);
  expect(lines).toContainEqual(
    expect.stringMatching(/^ {2}warn {2}tasks\[0\]: accepts the cheat "echo the expected text"/),
  );
});

test('neither reads nor writes through a linked folder of a submission', () => {
  const [outside, submission] = [
    folderWith('outside', { 'a.yaml': 'secret' }),
    folderWith('linked', { 'solution.sh': 'true' }),
  ];
  // Windows allows a junction without special rights, and other systems make a link of it.
  symlinkSync(outside, path.join(submission, 'out'), 'junction');
  expect(readFolder(submission).files).toEqual({ 'solution.sh': 'true' });
  const { code, lines } = run(
    'grade',
    lesson,
    '--submission',
    submission,
    '--junit',
    path.join(submission, 'out', 'a.yaml'),
  );
  expect([code, lines]).toEqual([1, [expect.stringContaining('is a link')]]);
  expect(readFileSync(path.join(outside, 'a.yaml'), 'utf8')).toBe('secret');
});

test('keeps paths with .. inside the simulation', () => {
  const outside = folderWith('near', { 'a.txt': 'secret' });
  const submission = folderWith('dots', {
    'solution.sh': 'cat ../near/a.txt; mkdir -p ../near; echo mine > ../near/a.txt',
  });
  expect(run('grade', lesson, '--submission', submission).lines.join('\n')).toContain('No such file or directory');
  expect(readFileSync(path.join(outside, 'a.txt'), 'utf8')).toBe('secret');
});

test('leaves out the links of a submission', needsUnix, () => {
  const submission = folderWith('links', { 'a.yaml': 'a', '.hidden': '' });
  symlinkSync(path.join(lesson, 'lesson.yaml'), path.join(submission, 'answers.txt'));
  expect(readFolder(submission).files).toEqual({ 'a.yaml': 'a' });
});

test('says what is wrong with the arguments', () => {
  const large = folderWith('large', { big: 'x'.repeat(2_000_001) });
  expect(run('grade', lesson).lines).toEqual(["name the folder with the learner's files: --submission DIR"]);
  expect(run('grade', lesson, '--submission', 'absent').lines).toEqual(['error: "absent" is not a folder']);
  expect(run('grade', lesson, '--submission', large).lines[0]).toMatch(
    /is too large: it may have at most 200 files, with 2 MB in total. Its largest is "big", with 2.0 MB$/,
  );
  expect(run('grade', root, '--submission', root).lines[0]).toMatch(
    /is no folder with a lesson.yaml, and no lesson of the course$/,
  );
});

test('checks a lesson, and names the file and field of a mistake in it', () => {
  expect(run('lesson', 'check', lesson)).toMatchObject({ code: 0, lines: { length: 4 } });
  const wrong = folderWith('wrong', { 'lesson.yaml': 'tasks: [{ title: A, goals: [{ title: G, running: etcd }] }]' });
  expect(run('lesson', 'check', wrong)).toEqual({
    code: 1,
    lines: [`error: ${path.join(wrong, 'lesson.yaml')}: title: is required`],
  });
});
