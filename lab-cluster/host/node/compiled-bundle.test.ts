// Tests when saved compiled code is used.
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { runBundle } from './compiled-bundle.ts';

const root = mkdtempSync(path.join(tmpdir(), 'kubelab-compiled-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function createBundle() {
  const folder = mkdtempSync(path.join(root, 'bundle-'));
  const file = path.join(folder, 'one.cjs');
  const write = (word: string): void => writeFileSync(file, `require('node:fs').appendFileSync(__dirname + '/runs', '${word} ');`);
  write('old');
  return { folder, file, write, compiled: path.join(folder, 'one.v8'), runs: () => readFileSync(path.join(folder, 'runs'), 'utf8') };
}

it('uses the code that an earlier run has saved', () => {
  const { file, runs } = createBundle();
  runBundle(file)?.();
  expect(runBundle(file)).toBeUndefined();
  expect(runs()).toBe('old old ');
});

it('ignores the code of another bundle of the same length', () => {
  const { file, write, runs } = createBundle();
  runBundle(file)?.();
  write('new');
  expect(runBundle(file)).toBeDefined();
  expect(runs()).toBe('old new ');
});

it('replaces damaged code', () => {
  const { file, compiled } = createBundle();
  runBundle(file)?.();
  writeFileSync(compiled, readFileSync(compiled).fill(7, 100, 140));
  const save = runBundle(file);
  expect(save).toBeDefined();
  save?.();
  expect(runBundle(file)).toBeUndefined();
});

it('leaves no file behind if it cannot save', () => {
  const { folder, file, compiled } = createBundle();
  mkdirSync(compiled);
  runBundle(file)?.();
  expect(readdirSync(folder).sort()).toEqual(['one.cjs', 'one.v8', 'runs']);
});
