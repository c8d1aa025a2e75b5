// Tests the scripts of a folder for KUBEBUILDER_ASSETS.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { needsUnix } from '../../testing/skip.ts';
import { writeAssets } from './assets.ts';

const assets = { command: ['printf', '[%s]'], flags: [], searchPath: '' };
let folder = '';
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'kubelab-assets-'));
  return () => rmSync(folder, { recursive: true, force: true });
});
const run = (name: string, ...words: string[]) => spawnSync(path.join(folder, name), words, { encoding: 'utf8' });

test('a script passes every word on unchanged, and a second call replaces it', needsUnix, () => {
  writeAssets(folder, assets);
  writeAssets(folder, { ...assets, flags: ["it's $HOME", '*'] });
  expect(run('kube-apiserver', 'a b').stdout).toBe("[--as][kube-apiserver][it's $HOME][*][--][a b]");
  expect(run('etcd', '--x').stdout).toBe('[--as][etcd][--][--x]');
});

test('kubectl runs the one in PATH, and never itself', needsUnix, () => {
  const bin = path.join(folder, 'bin');
  writeAssets(bin, assets);
  expect(run('bin/kubectl')).toMatchObject({ status: 1, stderr: expect.stringContaining('found no kubectl') });
  writeFileSync(path.join(folder, 'kubectl'), '#!/bin/sh\necho real "$@"\n', { mode: 0o755 });
  writeAssets(bin, { ...assets, searchPath: `${bin}:${folder}` });
  expect(run('bin/kubectl', 'get').stdout).toBe('real get\n');
});

test('a folder with a real program stays as it is', () => {
  writeFileSync(path.join(folder, 'etcd'), 'real');
  expect(() => writeAssets(folder, { ...assets, platform: 'linux' })).toThrow(
    'etcd exists, and kubelab did not write it',
  );
  expect(readdirSync(folder)).toEqual(['etcd']);
});

test('Windows gets batch files, in which a percent sign stays text', () => {
  writeAssets(folder, { ...assets, command: ['C:\\100% & more\\node.exe'], platform: 'win32' });
  expect(readFileSync(path.join(folder, 'etcd.cmd'), 'utf8')).toContain(
    '\r\n"C:\\100%% & more\\node.exe" "--as" "etcd" "--" %*\r\n',
  );
});
