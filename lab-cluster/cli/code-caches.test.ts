// Tests which code caches a command uses, and where a read-only installation keeps them.
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { needs } from '../testing/skip.ts';
import { cachePlan, userCacheFolder } from './code-caches.ts';

test.each([
  ['try', 'try', 'report'],
  ['test app.yaml', 'test', 'report'],
  ['check app.yaml', 'check', 'report'],
  ['help why is my pod pending', 'help', 'success'],
  ['run app.yaml', 'run', 'success'],
  ['run app.yaml --preset=kubeadm', 'program', 'success'],
  ['envtest --secure-port=1', 'program', 'success'],
  ['envtest assets', 'program', 'never'],
  ['try --help', 'program', 'never'],
  ['check', 'program', 'never'],
])('"%s" uses the cache "%s", and saves it after: %s', (line, name, savesAfter) => {
  expect(cachePlan(line.split(' '))).toMatchObject({ name, savesAfter });
});

describe('the folder of the user', needs({ 'file modes': process.platform !== 'win32' }), () => {
  function folders(): { readonly home: string; readonly readOnly: string } {
    const home = mkdtempSync(path.join(tmpdir(), 'kubelab-caches-'));
    onTestFinished(() => rmSync(home, { recursive: true }));
    // Root can write to any folder that exists.
    return { home, readOnly: path.join(home, 'missing') };
  }

  test('is used only if that of the program is read-only', () => {
    const { home, readOnly } = folders();
    expect(userCacheFolder(home, { HOME: home })).toBeUndefined();
    expect(userCacheFolder(readOnly, { HOME: home })).toBe(path.join(home, '.cache/kubelab'));
    expect(userCacheFolder(readOnly, { HOME: '/elsewhere', XDG_CACHE_HOME: home })).toBe(path.join(home, 'kubelab'));
  });

  test('is not used if others can write to it, or if it would lie in the working folder', () => {
    const { home, readOnly } = folders();
    chmodSync(userCacheFolder(readOnly, { HOME: home }) ?? '', 0o777);
    expect(
      [{ HOME: home }, {}, { XDG_CACHE_HOME: 'here' }].filter((environment) => userCacheFolder(readOnly, environment)),
    ).toEqual([]);
  });
});
