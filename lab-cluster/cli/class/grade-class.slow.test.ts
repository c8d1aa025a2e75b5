// Tests `kubelab grade` with hand-ins: one of each kind in format 1, files that cannot be graded, the CSV and a
// learner's cluster.
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { zipSync } from 'fflate/browser';
import { afterAll, expect, test } from 'vitest';
import { type Grader, NO_ANSWER } from '../../features/hand-in/class/gradebook.ts';
import { gradeHandIn } from '../../features/hand-in/grade-hand-in.ts';
import { readSessionFile } from '../../host/node/disk/session-file.ts';
import { SAMPLE_ROOT, sampleHandIn } from '../../testing/hand-in/samples.ts';
import { parseArguments } from '../arguments.ts';
import type { GradeArguments } from '../course-arguments.ts';
import { hasHandIns } from './class-files.ts';
import { gradeClass } from './grade-class.ts';
import { graderThread } from './grader-thread.ts';

const root = mkdtempSync(path.join(tmpdir(), 'kubelab-class-'));
afterAll(() => rmSync(root, { recursive: true }));

const PROGRESS = JSON.stringify({ format: 'kubelab-progress', version: 1, lessons: {} }, undefined, 2);
const inThisThread: Grader = async ({ text, sources }) => gradeHandIn(text, sources);
const argumentsOf = (...words: readonly string[]) => parseArguments(['grade', ...words]) as GradeArguments;

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(path.join(root, 'files-'));
  for (const [file, text] of Object.entries(files)) writeFileSync(path.join(folder, file), text);
  return folder;
}

async function run(...words: readonly string[]) {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  const code = await gradeClass(argumentsOf(...words), { out: print, err: print }, SAMPLE_ROOT, () => inThisThread);
  return { code, text: `${lines.join('\n')}\n` };
}

test('grades a lesson, a drill, an exam task and a mock exam of format 1', async () => {
  const { code, text } = await run(`${SAMPLE_ROOT}hand-ins`);
  expect([code, ...(text.match(/\d+\/\d+/g) ?? [])]).toEqual([0, '1/6', '88/100', '5/6', '3/3']);
  await expect(text).toMatchFileSnapshot(path.join(import.meta.dirname, 'testdata/kinds.txt'));
});

test('grades the archive of a learning platform, and names each file by its path', async () => {
  const folder = folderWith({});
  const [archive, csv] = [path.join(folder, 'class.zip'), path.join(folder, 'marks.csv')];
  writeFileSync(
    archive,
    zipSync({ Lee_7_assignsubmission_file: { 'a.kubelab-hand-in': Buffer.from(sampleHandIn('task')) } }),
  );
  expect(await run(archive, '--csv', csv)).toEqual({ code: 0, text: expect.stringContaining('3/3') });
  expect(readFileSync(csv, 'utf8')).toContain('"class.zip/Lee_7_assignsubmission_file/a.kubelab-hand-in"');
  expect(hasHandIns(argumentsOf('pods', '--submission', archive))).toBe(true);
});

test('gives each other file a row with its reason and no points, and keeps names as text', async () => {
  const good = sampleHandIn('task');
  const folder = folderWith({
    a: good,
    'a (1)': `\uFEFF${JSON.stringify(JSON.parse(good), undefined, 2).replaceAll('\n', '\r\n')}`,
    formula: good.replace('Learner 4', String.raw`=1+1;@x\u001b\"`),
    cut: good.slice(0, 500),
    empty: '',
    huge: good,
    field: good.replace('"from":[', '"from":[-'),
    input: good.replaceAll('"request":', '"other":'),
    newer: good.replace('"format":1', '"format":3'),
    'progress.json': PROGRESS,
    link: 'https://example.org/#link=1.abc',
    unknown: sampleHandIn('drill').replace('drill/stopped', 'drill/workspace/week-1/stopped'),
  });
  truncateSync(path.join(folder, 'huge'), 17 << 20);
  const csv = path.join(folder, 'marks.csv');
  const { code, text } = await run(folder, '--csv', csv);
  await expect(text.replace(/(?<=cannot be replayed:).*/, '')).toMatchFileSnapshot(
    path.join(import.meta.dirname, 'testdata/others.txt'),
  );
  const [head, first, ...others] = readFileSync(csv, 'utf8').split('\r\n');
  expect([code, head?.split(',').slice(7)]).toEqual([1, ['"Task 1: wall is red"', '"Task 1: fence is gone"']]);
  expect(first).toMatch(/^"'=1\+1;'@x """,.*,3,3,0,.*,1,1$/);
  expect(others.filter((line) => /",,,,,"Th.*",,$/.test(line))).toHaveLength(10);
});

test('a claim that is not verified fails the command, and is an error in JUnit', async () => {
  const [handIn, junit] = [JSON.parse(sampleHandIn('task')), path.join(root, 'claim.xml')];
  handIn.parts[0].work = undefined;
  const { code, text } = await run(folderWith({ a: JSON.stringify(handIn) }), '--junit', junit);
  expect([code, text]).toEqual([
    1,
    expect.stringMatching(/1 is not verified.*claimed 3\/3, not verified +0 +\?\? .*\? claimed/s),
  ]);
  expect(readFileSync(junit, 'utf8')).toContain('<error message="claimed 3/3, not verified"');
});

test('a mock exam without its missed task is not graded', async () => {
  const exam = JSON.parse(sampleHandIn('exam'));
  exam.parts.pop();
  expect(await run(folderWith({ exam: JSON.stringify(exam) }))).toEqual({
    code: 1,
    text: expect.stringContaining('too few tasks'),
  });
});

test('takes a hand-in as the submission of a named lesson, and saves its cluster', async () => {
  const [session, junit] = [path.join(root, 'one.kubelab'), path.join(root, 'one.xml')];
  const words = [
    `${SAMPLE_ROOT}walkthroughs/drills/stopped`,
    '--submission',
    folderWith({ work: sampleHandIn('drill') }),
  ];
  expect([
    hasHandIns(argumentsOf(...words)),
    (await run(...words, '--cluster', session, '--junit', junit)).code,
  ]).toEqual([true, 1]);
  expect(await readSessionFile(session)).toContain('/registry/configmaps/default/note');
  expect(readFileSync(junit, 'utf8').match(/<failure/g)).toHaveLength(2);
});

test('a progress export is never graded as a manifest, and does not hide a script', () => {
  const folders = [folderWith({ 'p.json': PROGRESS }), folderWith({ 'p.json': PROGRESS, 'solution.sh': '' })];
  expect(folders.map((folder) => hasHandIns(argumentsOf('dns', '--submission', folder)))).toEqual([true, false]);
});

test('a thread that never answers is ended, and another one grades the next file', async () => {
  const script = `const { parentPort: port } = require('node:worker_threads');
port.on('message', ({ text }) => { while (text === 'endless'); port.postMessage({ grade: text }); });`;
  const grade = graderThread(path.join(folderWith({ 'thread.cjs': script }), 'thread.cjs'));
  await expect(grade({ text: 'endless', sources: [] }, 200)).rejects.toThrow(NO_ANSWER);
  expect(await grade({ text: 'next', sources: [] }, 60_000)).toBe('next');
});
