// Tests the reading of manifest files from a temporary folder.
import { mkdirSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { onTestFinished, expect, test } from 'vitest';
import { readSource, roleOfFile } from './manifest-file.node.ts';

/** Returns the path of the first file. */
function write(files: Readonly<Record<string, string | Uint8Array>>): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  mkdirSync(path.join(folder, 'templates'));
  for (const [name, content] of Object.entries(files)) writeFileSync(path.join(folder, name), content);
  return path.join(folder, Object.keys(files)[0] ?? '');
}

test.each([
  ['UTF-8', Buffer.from('\ufeffgröße')],
  ['little-endian UTF-16', Buffer.from('\ufeffgröße', 'utf16le')],
  ['big-endian UTF-16', Buffer.from('\ufeffgröße', 'utf16le').swap16()],
])('reads %s without its byte order mark', (_, bytes) => {
  expect(readSource(write({ 'a.yaml': bytes }))).toBe('größe');
});

test('rejects a file of more than 32 MB', () => {
  const file = write({ 'a.yaml': '' });
  truncateSync(file, 32_000_001);
  expect(() => readSource(file)).toThrow('it is larger than the limit of 32 MB. Split it into several files');
});

test('finds the role of a file from the files around it', () => {
  const files = [
    write({ 'templates/a.yaml': '', 'Chart.yaml': '' }),
    write({ 'a.yaml': '', 'kustomization.yaml': 'patches: [{ path: a.yaml }]' }),
    '-',
  ];
  expect(files.map(roleOfFile)).toEqual(['template', 'patch', 'manifest']);
});
