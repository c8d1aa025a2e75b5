// Tests the paths of the command line, and whether kubectl follows `serve --kubeconfig`, in a scratch home folder.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { parseArguments } from './arguments.ts';
import { runSnapshotCommand } from './etcd-snapshot.ts';
import { kubectlFiles, kubectlMismatch } from './kubeconfig-files.ts';
import { expandPath, expandPattern } from './user-paths.ts';

let home = '';

const inHome = (...steps: readonly string[]): string => path.join(home, ...steps);

function save(name: string, text = ''): string {
  mkdirSync(path.dirname(inHome(name)), { recursive: true });
  writeFileSync(inHome(name), text);
  return inHome(name);
}

beforeEach(() => {
  home = mkdtempSync(path.join(tmpdir(), 'kubelab Jürgen '));
  for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, home);
  for (const name of ['KUBECONFIG', 'HOMEPATH']) vi.stubEnv(name, '');
  return () => {
    vi.unstubAllEnvs();
    rmSync(home, { recursive: true });
  };
});

describe('the home folder', () => {
  test.each([
    'run ~/x --images ~/x --trace=~/x --sequence=~/x',
    'serve --kubeconfig=~/x --data ~/x --images ~/x --audit-log ~/x --import ~/x',
    'serve --session ~/x',
    'check ~/x',
    'grade ~/x --submission ~/x --junit ~/x',
    'lesson check ~/x',
    'save ~/x --kubeconfig ~/x',
    'replay ~/x',
    'why pod/web --kubeconfig ~/x',
    'fault list --kubeconfig=~/x',
  ])('is expanded in kubelab %s', (line) => {
    const paths = Object.values(parseArguments(line.split(' '))).flat();
    expect(paths.filter((value) => value === inHome('x'))).toHaveLength(line.split('~').length - 1);
  });

  test('is expanded in kubelab etcd', async () => {
    const lines: string[] = [];
    await runSnapshotCommand(['snapshot', 'status', '~/x'], { out: () => {}, err: (line) => lines.push(line) });
    expect(lines.join()).toContain(inHome('x'));
  });

  test.each(['~', '$HOME', '${HOME}', '%USERPROFILE%', '$env:USERPROFILE'])('can be written as %s', (word) => {
    expect(expandPath(`${word}/.kube/config`)).toBe(inHome('.kube', 'config'));
    expect(expandPath(`${word}\\.kube\\config`, path.win32)).toBe(path.win32.join(home, '.kube', 'config'));
  });

  test.each(['~ada/.kube/config', '/home/$USER/.kube/config', '%KUBECONFIG%', '~/${DIR}/config'])(
    '%s is rejected',
    (file) => {
      expect(parseArguments(['serve', '--kubeconfig', file])).toMatchObject({
        problem: expect.stringContaining('has not expanded'),
      });
    },
  );

  test('a backslash after ~ is rejected outside Windows, and other names stay', () => {
    expect(() => expandPath('~\\.kube\\config', path.posix)).toThrow('has not expanded ~');
    for (const file of ['~draft.yaml', './~/a', 'PROGRA~1/a', '100%.yaml', save('$DIR/a')])
      expect(expandPath(file)).toBe(file);
  });
});

test('patterns match files in order, without hidden ones, and fail if nothing matches', () => {
  const [b, a, deep] = ['b.yaml', 'a (1).yaml', 'sub/deep/c.yaml', '.hidden.yaml', 'ayaml'].map((name) => save(name));
  for (const command of ['check', 'run'])
    expect(parseArguments([command, '~/*.yaml'])).toMatchObject({ files: [a, b] });
  expect(expandPattern('~/?.yaml')).toEqual([b]);
  expect(expandPattern('~/*/deep/*')).toEqual([deep]);
  expect(expandPattern('~/**/*.yaml')).toEqual([a, b, deep]);
  expect(parseArguments(['check', '~/*.json'])).toMatchObject({ problem: 'no file matches "~/*.json"' });
});

describe('serve --kubeconfig', () => {
  const usual = (): string => inHome('.kube', 'config');
  const listed = (...files: readonly string[]): void => void vi.stubEnv('KUBECONFIG', files.join(path.delimiter));

  test('KUBECONFIG is split at semicolons on Windows', () => {
    vi.stubEnv('KUBECONFIG', ';C:\\a b\\config;D:\\c;D:\\c');
    expect(kubectlFiles(';')).toEqual(['C:\\a b\\config', 'D:\\c']);
  });

  test('is accepted if kubectl takes its current context from that file', () => {
    save('.kube/config', 'current-context: prod');
    expect(kubectlMismatch(usual())).toBeUndefined();
    listed(save('empty'), usual(), save('work', 'current-context: prod'));
    expect(kubectlMismatch(usual())).toBeUndefined();
  });

  test('with the usual file is rejected if KUBECONFIG keeps kubectl on a real cluster', () => {
    const work = save('work', 'current-context: prod');
    for (const files of [[work], [work, usual()]]) {
      listed(...files);
      expect(kubectlMismatch(usual())).toMatchObject({
        severity: 'error',
        message: expect.stringContaining('stay on the context "prod"'),
      });
    }
  });

  test('warns if kubectl reads another file', () => {
    save('.kube/config', 'current-context: prod');
    expect(kubectlMismatch(inHome('own'))?.severity).toBe('warning');
    listed(inHome('none'));
    expect(kubectlMismatch(usual())?.severity).toBe('warning');
    listed(save('editor', 'current-context: kubernetes-admin@kubelab'));
    expect(kubectlMismatch(usual())?.severity).toBe('warning');
  });
});
