// Tests which files the commands replace, and which they leave alone.
import {
  chmodSync,
  linkSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { junitXml } from '../base/text/junit.ts';
import { ServedCommand } from '../testing/fixtures/served-command.ts';
import { needsUnix } from '../testing/skip.ts';
import { parseArguments } from './arguments.ts';
import { checkOutput } from './output-file.ts';
import { runCommand } from './run-command.ts';

const POD = 'apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: web, image: nginx}]}\n';
const LESSON = path.join(import.meta.dirname, '../../walkthroughs/lessons/49-rehearsals');
const REPORT = junitXml('earlier', [], []);

let folder = '';
beforeEach(() => void (folder = mkdtempSync(path.join(tmpdir(), 'kubelab-output-'))));
afterEach(() => rmSync(folder, { recursive: true }));

const at = (name: string): string => path.join(folder, name);
const read = (name: string): string => readFileSync(at(name), 'utf8');

function written(name: string, content: string | Buffer): string {
  writeFileSync(at(name), content);
  return at(name);
}

/** `@` stands for the folder of the test. */
async function kubelab(line: string): Promise<{ readonly code: number; readonly lines: readonly string[] }> {
  const lines: string[] = [];
  const print = (text: string): void => void lines.push(text);
  const words = line
    .split(' ')
    .map((word) => (word === 'LESSON' ? LESSON : word.startsWith('@') ? at(word.slice(1)) : word));
  return { code: await runCommand(parseArguments(words), { out: print, err: print }), lines };
}

test.each([
  ['run --sequence @a.yaml @b.yaml', 'a.yaml'],
  ['run --trace @a.yaml @b.yaml', 'a.yaml'],
  ['test --junit @a.yaml @b.yaml', 'a.yaml'],
  ['test --junit @a.yaml @missing.yaml', 'a.yaml'],
  ['grade LESSON --submission @ --junit @a.yaml', 'a.yaml'],
  ['draw @b.yaml -o @a.svg', 'a.svg'],
  ['serve --audit-log @a.yaml', 'a.yaml'],
  ['serve --data @', 'kubeconfig'],
  ['serve --data @', 'admin.key'],
])('"%s" keeps %s, and does no work', async (line, name) => {
  for (const each of [name, 'b.yaml']) written(each, POD);
  expect(await kubelab(line)).toEqual({
    code: 1,
    lines: [expect.stringMatching(new RegExp(`^error: .*${name}.* exists`))],
  });
  expect([read(name), readdirSync(folder).length]).toEqual([POD, 2]);
});

test.each(['run @a.yaml --nodes 1 --trace @out', 'draw @a.yaml -o @out.svg'])(
  '"%s" replaces its earlier output',
  async (line) => {
    written('a.yaml', POD);
    expect([(await kubelab(line)).code, (await kubelab(line)).code, readdirSync(folder).length]).toEqual([0, 0, 2]);
  },
);

test('save replaces a session but keeps a manifest, and an audit log can be continued', async () => {
  const served = new ServedCommand('--nodes', '1', '--kubeconfig', at('config'), '--audit-log', at('audit'));
  await served.ready();
  written('a.yaml', POD);
  const codes: number[] = [];
  for (const name of ['session', 'session', 'a.yaml'])
    codes.push((await kubelab(`save @${name} --kubeconfig @config`)).code);
  await served.end();
  expect([codes, read('a.yaml')]).toEqual([[0, 0, 1], POD]);
  expect(() => checkOutput(at('audit'), 'auditLog')).not.toThrow();
});

test.each([
  ['a JSON manifest', '{"apiVersion":"v1","kind":"ConfigMap","data":{"traceHash":"<svg <testsuites"}}'],
  ['a values file', 'replicas: 2\n'],
  ['a manifest in UTF-16', Buffer.from(`\uFEFF${POD}`, 'utf16le')],
  ['a packed chart', gzipSync(POD)],
  ['text after many empty lines', '\n'.repeat(10_000) + POD],
])('no kind of output replaces %s', (_, content) => {
  for (const kind of ['trace', 'junit', 'svg', 'session', 'auditLog'] as const)
    expect(() => checkOutput(written('file', content), kind)).toThrow('it exists and is not');
});

test('replaces an empty file unless it is an input', () => {
  expect(() => checkOutput(written('empty', ''), 'trace', [at('empty')])).toThrow('it is an input');
  checkOutput(at('empty'), 'trace').write('new');
  expect(read('empty')).toBe('new');
});

test('keeps a manifest that has appeared during the work', () => {
  const file = checkOutput(at('late'), 'trace');
  written('late', POD);
  expect(() => file.write('new')).toThrow('it exists');
});

test('writes through a symbolic link, and keeps the mode', needsUnix, () => {
  symlinkSync('real', at('link'));
  checkOutput(at('link'), 'junit').write(REPORT);
  chmodSync(at('real'), 0o660);
  checkOutput(at('link'), 'junit').write(POD);
  expect([read('real'), statSync(at('real')).mode & 0o777, lstatSync(at('link')).isSymbolicLink()]).toEqual([
    POD,
    0o660,
    true,
  ]);
  expect(() => checkOutput(at('link'), 'junit')).toThrow('it exists');
});

test.each([1, 500])('keeps a hard link when it writes %i bytes', (length) => {
  linkSync(written('one', REPORT), at('other'));
  checkOutput(at('one'), 'junit').write('x'.repeat(length));
  expect(read('other')).toBe('x'.repeat(length));
});

test('only the owner can read a session, even in place of a public file', needsUnix, () => {
  checkOutput(written('public', ''), 'session').write('secret');
  expect(statSync(at('public')).mode & 0o777).toBe(0o600);
});

test('a link cannot lead the secrets of a session to another place', needsUnix, () => {
  symlinkSync(written('elsewhere', ''), at('link'));
  checkOutput(at('link'), 'session').write('secret');
  expect([read('link'), read('elsewhere')]).toEqual(['secret', '']);
});

test('refuses the name of a new folder before the work', () => {
  expect(() => checkOutput(`${at('out')}/`, 'trace')).toThrow('it names a folder');
});
