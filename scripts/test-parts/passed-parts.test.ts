// Tests when test:all may leave out a part that has passed.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { execFileSync } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { needs } from '../../lab-cluster/testing/skip.ts';
import { findProgram } from '../lib/programs.mjs';
import { openPassedParts } from './passed-parts.mjs';

const needsGit = needs({ Git: Boolean(findProgram('git')) });
const SETTINGS = ['user.name=test', 'user.email=test@example.com', 'commit.gpgsign=false'].flatMap((setting) => [
  '-c',
  setting,
]);

function repository() {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-parts-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const git = (...words: string[]) => execFileSync('git', [...SETTINGS, ...words], { cwd: folder, stdio: 'ignore' });
  const commit = (): void => {
    git('add', '.');
    git('commit', '--message=test');
  };
  git('init');
  writeFileSync(path.join(folder, '.gitignore'), 'out\n');
  commit();
  return {
    commit,
    edit: () => writeFileSync(path.join(folder, 'new.ts'), ''),
    open: (seed = 1) => openPassedParts(folder, seed),
  };
}

test('a result holds only for the same commit and seed, without changes', needsGit, () => {
  const { commit, edit, open } = repository();
  open().save('quick', { ms: 5 });
  expect([open().read('quick'), open().read('check'), open(2).read('quick')]).toEqual([
    { ms: 5 },
    undefined,
    undefined,
  ]);
  edit();
  open().save('quick', { ms: 6 });
  expect(open().read('quick')).toBeUndefined();
  commit();
  expect(open().read('quick')).toBeUndefined();
});

test('a result is not saved if a file changed while its part ran', needsGit, () => {
  const { edit, open } = repository();
  const passed = open();
  edit();
  passed.save('quick', { ms: 5 });
  expect(passed.read('quick')).toBeUndefined();
});
