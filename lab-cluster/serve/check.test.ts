// Tests the output and the exit code of `kubelab check`.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { definitionManifest } from '../testing/definitions.ts';
import { parseArguments } from './arguments.ts';
import { check, type Finding } from './check.ts';

const misspelt = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndta:\n  k: v\n';
let folder: string;

beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'kubelab-check-'));
  mkdirSync(path.join(folder, 'overlay'));
  mkdirSync(path.join(folder, 'node_modules'));
  const save = (name: string, content: string | Uint8Array): void => writeFileSync(path.join(folder, name), content);
  save('good.yaml', misspelt.replace('dta', 'data'));
  save('wrong.yml', misspelt);
  save('windows.yaml', Buffer.from(`\ufeff${misspelt.replaceAll('\n', '\r\n')}`, 'utf16le'));
  save('notes.txt', misspelt);
  save('node_modules/other.yaml', misspelt);
  save('overlay/kustomization.yaml', 'patches:\n  - path: replicas.yaml\n');
  save('overlay/replicas.yaml', 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: 5\n');
});
afterAll(() => rmSync(folder, { recursive: true }));

function run(...words: readonly string[]): { code: number; out: string; err: string } {
  const args = parseArguments(['check', ...words]);
  if (args.command !== 'check') throw new Error(JSON.stringify(args));
  const lines = { out: [] as string[], err: [] as string[] };
  const code = check(args, { out: (line) => lines.out.push(line), err: (line) => lines.err.push(line) });
  return { code, out: lines.out.join('\n'), err: lines.err.join('\n') };
}

test('prints position, severity, message and quick fix of each finding, and fails on errors', () => {
  const file = path.join(folder, 'wrong.yml');
  expect(run(file)).toEqual({
    code: 1,
    out: `${file}:5:1: error: unknown field "dta". Did you mean "data"?\n  quick fix: Change to \`data\``,
    err: '',
  });
  expect(run(path.join(folder, 'good.yaml'))).toEqual({ code: 0, out: '', err: '' });
});

test('checks folders recursively, reads UTF-16 files, and recognises patches by their kustomization.yaml', () => {
  const { code, out } = run(folder, '--format', 'json');
  expect(code).toBe(1);
  const findings = JSON.parse(out) as Finding[];
  expect(findings.map(({ file, line, column }) => `${path.relative(folder, file)}:${line}:${column}`)).toEqual([
    'windows.yaml:5:1',
    'wrong.yml:5:1',
  ]);
});

test('checks a custom resource by a definition in another file', () => {
  const other = mkdtempSync(path.join(tmpdir(), 'kubelab-check-'));
  const schema = { type: 'object', properties: { crew: { type: 'integer', minimum: 1 } } };
  writeFileSync(path.join(other, 'a.yaml'), 'apiVersion: harbor.example/v1\nkind: Boat\nmetadata:\n  name: a\ncrew: 0\n');
  writeFileSync(path.join(other, 'b.yaml'), JSON.stringify(definitionManifest('Boat', { schema })));
  expect(run(other)).toMatchObject({ code: 1, out: expect.stringContaining('a.yaml:5:7: error: crew: Invalid value: 0') });
  expect(run(path.join(other, 'a.yaml'))).toMatchObject({ code: 0, out: expect.stringContaining('no valid CustomResourceDefinition') });
  rmSync(other, { recursive: true });
});

test('fails for a missing path, and still checks the others', () => {
  const { code, out, err } = run(path.join(folder, 'nothing.yaml'), path.join(folder, 'wrong.yml'));
  expect(code).toBe(1);
  expect(err).toMatch(/nothing\.yaml" cannot be read: ENOENT/);
  expect(out).toContain('unknown field "dta"');
});

test('reports errors in its own arguments', () => {
  expect(parseArguments(['check'])).toMatchObject({ command: 'wrong', problem: 'name at least one file or folder' });
  expect(parseArguments(['check', 'a', '--format', 'xml'])).toMatchObject({ problem: '--format takes text or json, not "xml"' });
});
