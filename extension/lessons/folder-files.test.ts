// Tests that the files of a lesson or a recording come only from inside their folder.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { filesOfLine, readFolder } from './folder-files.ts';
import { needsUnix } from '../../lab-cluster/testing/skip.ts';

const home = mkdtempSync(path.join(tmpdir(), 'kubelab-folder-'));
const shop = path.join(home, 'shop');
mkdirSync(path.join(shop, 'base'), { recursive: true });
writeFileSync(path.join(shop, 'base/web.yaml'), 'web');
writeFileSync(path.join(home, 'secret.yaml'), 'secret');
afterAll(() => rmSync(home, { recursive: true }));

test('a recorded file has its path inside the folder, however the command names it', async () => {
  const line = `cat ../secret.yaml ../../${path.basename(home)}/shop/base/web.yaml`;
  expect(await filesOfLine(shop, line)).toEqual({ 'base/web.yaml': 'web' });
});

test('neither a lesson nor a recording follows a symbolic link', needsUnix, async () => {
  symlinkSync(home, path.join(shop, 'up'));
  symlinkSync(path.join(home, 'secret.yaml'), path.join(shop, 'base/link.yaml'));
  expect(await filesOfLine(shop, 'kubectl apply -f base -f up')).toEqual({ 'base/web.yaml': 'web' });
  expect(await readFolder(shop)).toEqual({ 'base/web.yaml': 'web' });
});
