// Tests the output and the exit code of `kubelab check`.
import { terminalOf } from '../host/node/terminal-output.ts';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { definitionManifest } from '../testing/fixtures/definitions.ts';
import { parseArguments } from './arguments.ts';
import { check } from './check.ts';
import type { Finding } from './check-file.ts';
import { needsUnix } from '../testing/skip.ts';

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
  save('overlay/kustomization.yaml', 'kind: Component\npatches:\n  - path: replicas.yaml\n');
  save(
    'overlay/replicas.yaml',
    'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: 5\n',
  );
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
    out: `${file}:5:1: error: A ConfigMap has no \`dta\`. Write \`data\`.\n  quick fix: Change to \`data\``,
    err: 'Found 1 error in 1 object. Checked for Kubernetes 1.37 (not compared with a real server).',
  });
  expect(run(path.join(folder, 'good.yaml'))).toEqual({
    code: 0,
    out: '',
    err: 'Found no mistakes in 1 object. Checked for Kubernetes 1.37 (not compared with a real server).',
  });
});

test('checks folders recursively, reads UTF-16 files, and recognises patches by their kustomization.yaml', () => {
  const { code, out } = run(folder, '--format', 'json');
  expect(code).toBe(1);
  const findings = (JSON.parse(out) as Finding[]).filter(({ severity }) => severity === 'error');
  expect(findings.map(({ file, line, column }) => `${path.relative(folder, file)}:${line}:${column}`)).toEqual([
    'windows.yaml:5:1',
    'wrong.yml:5:1',
  ]);
});

test('checks a custom resource by a definition in another file', () => {
  const other = mkdtempSync(path.join(tmpdir(), 'kubelab-check-'));
  const schema = { type: 'object', properties: { crew: { type: 'integer', minimum: 1 } } };
  writeFileSync(
    path.join(other, 'a.yaml'),
    'apiVersion: harbor.example/v1\nkind: Boat\nmetadata:\n  name: a\ncrew: 0\n',
  );
  writeFileSync(path.join(other, 'b.yaml'), JSON.stringify(definitionManifest('Boat', { schema })));
  expect(run(other)).toMatchObject({
    code: 1,
    out: expect.stringContaining('a.yaml:5:7: error: `crew` must be at least 1.'),
  });
  const out = expect.stringContaining('no schema for Boat') as string;
  expect(run(path.join(other, 'a.yaml'))).toMatchObject({ code: 1, out });
  expect(run(path.join(other, 'a.yaml'), '--unchecked', 'note')).toMatchObject({ code: 0, out });
  writeFileSync(path.join(other, 'a.yaml'), 'apiVersion: harbor.example/v1\nkind: Boats\nmetadata:\n  name: a\n');
  expect(run(other)).toMatchObject({ code: 1, out: expect.stringContaining('Did you mean `Boat`?') });
  rmSync(other, { recursive: true });
});

test('fails for a missing path, and still checks the others', () => {
  const { code, out, err } = run(path.join(folder, 'nothing.yaml'), path.join(folder, 'wrong.yml'));
  expect(code).toBe(1);
  expect(err).toMatch(/nothing\.yaml" does not exist/);
  expect(out).toContain('A ConfigMap has no `dta`');
});

test('reports errors in its own arguments', () => {
  expect(parseArguments(['check'])).toMatchObject({ command: 'wrong', problem: 'name at least one file or folder' });
  expect(parseArguments(['check', 'a', '--format', 'xml'])).toMatchObject({
    problem: '--format takes text, json, sarif or github, not "xml"',
  });
});

describe('input that is not checked', () => {
  const good = misspelt.replace('dta', 'data');
  const json = (field: string): string =>
    JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, [field]: {} });
  const compose = 'services:\n  web:\n    image: nginx\n';
  const template = good.replace('name: a', 'name: {{ .Release.Name }}');

  function folderWith(files: Readonly<Record<string, string | Uint8Array>>): string {
    const made = mkdtempSync(path.join(folder, 'node_modules', 'case-'));
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(made, name)), { recursive: true });
      writeFileSync(path.join(made, name), content);
    }
    return made;
  }

  test.each<readonly [string, string | Uint8Array, string]>([
    [
      'a file of more than 2 MB',
      `${good}${`#${'x'.repeat(998)}\n`.repeat(3_500)}---\n${misspelt}`,
      ':3512:1: error: A ConfigMap has no `dta`',
    ],
    [
      'a document of over 100,000 tokens',
      `${misspelt}${Array.from({ length: 20_000 }, (_, at) => `  k${at}: v\n`).join('')}`,
      '`dta`',
    ],
    [
      'an object too large for the API server',
      `${good}metadata: {name: a, generateName: ${'a'.repeat(3_200_000)}}\n`,
      'entity too large',
    ],
    ['UTF-16 without a byte order mark', Buffer.from(good, 'utf16le'), 'is not text in UTF-8'],
    ['a template', template, 'render the template first'],
    [
      'a placeholder in quotes',
      misspelt.replace('name: a', 'name: "{{ name }}"').replace('dta', 'data'),
      'render the template first',
    ],
    [
      'a document without a type after a manifest',
      `${good}---\nspec:\n  replicas: 2\n`,
      ':8:1: error: This is not a Kubernetes object',
    ],
    ['a misspelt kind without metadata', 'apiVersion: v1\nkind: Pood\n', 'There is no kind `Pood`'],
    ['a misspelt group and kind', 'apiVersion: app/v1\nkind: Deploymnt\nmetadata: {name: a}\n', 'There is no kind'],
    [
      'a custom resource without its definition',
      'apiVersion: shop.example.com/v1\nkind: Order\nmetadata: {name: a}\n',
      'Order',
    ],
    [
      'a custom kind with the name of a built-in one',
      'apiVersion: shop.example.com/v1\nkind: Service\nmetadata: {name: a}\n',
      'Service',
    ],
    [
      'a custom kind with a similar name',
      'apiVersion: shop.example.com/v1\nkind: Deployments\nmetadata: {name: a}\n',
      'Deployments',
    ],
    ['an array of objects', `[${json('dta')}]`, 'This is not a Kubernetes object'],
    ['broken JSON', json('data').slice(0, -1), 'Add the closing `}`'],
    [
      'the second object of a JSON stream',
      `${json('data')}\n${json('dta')}\n`,
      ':2:63: error: A ConfigMap has no `dta`',
    ],
    ['an object after the line ...', `${good}...\n${json('dta')}\n`, ':8:1: error: The object has ended'],
    [
      'a List in a List',
      `{"apiVersion": "v1", "kind": "List", "items": [{"kind": "List", "items": [${json('dta')}]}]}`,
      '`dta`',
    ],
  ])('%s fails, by its name and in a folder', (_, content, expected) => {
    const made = folderWith({ 'good.yaml': good, 'case.yaml': content });
    for (const named of [path.join(made, 'case.yaml'), made])
      expect(run(named)).toMatchObject({ code: 1, out: expect.stringContaining(expected) });
  });

  test('a file beyond the limit is refused', () => {
    const file = path.join(folderWith({ 'large.yaml': good }), 'large.yaml');
    truncateSync(file, 32_000_001);
    expect(run(file)).toMatchObject({ code: 1, err: expect.stringContaining('larger than the limit of 32 MB') });
  });

  test('it fails if a folder, or all files together, have no object', () => {
    const made = folderWith({
      'empty.yaml': '',
      'compose.yaml': compose,
      'list.yaml': 'apiVersion: v1\nkind: List\nitems: []\n',
    });
    const files = ['empty.yaml', 'compose.yaml', 'list.yaml'].map((name) => [path.join(made, name)]);
    for (const words of [...files, [made], [folderWith({}), path.join(folder, 'good.yaml')]])
      expect(run(...words)).toMatchObject({
        code: 1,
        err: expect.stringContaining('has no Kubernetes object to check'),
      });
  });

  test('files of other tools are counted, and --unchecked note also allows templates outside a chart', () => {
    const made = folderWith({
      'template.yaml': template,
      'good.yaml': good,
      'compose.yaml': compose,
      'ci.yaml': 'jobs: {}\n',
      'package.json': '{}',
    });
    const { code, out, err } = run(made, '--unchecked', 'note');
    expect(err).toContain('3 files of other tools');
    expect([code, out.match(/not checked: .* not checked/g)?.length]).toEqual([0, 1]);
    expect(run(made)).toMatchObject({ code: 1, err: expect.stringContaining('add --unchecked note') });
    const withGood = (name: string): number => run(path.join(made, name), path.join(made, 'good.yaml')).code;
    expect(['compose.yaml', 'ci.yaml', 'template.yaml'].map(withGood)).toEqual([0, 1, 1]);
  });

  test('JSON files in a folder are checked', () => {
    expect(run(folderWith({ 'good.yaml': good, 'a.json': json('dta') })).out).toContain('A ConfigMap has no `dta`');
  });

  test('links inside a folder are followed, and a broken one fails', needsUnix, () => {
    const made = folderWith({ 'good.yaml': good, 'wrong.txt': misspelt });
    symlinkSync(made, path.join(made, 'loop'));
    symlinkSync(path.join(made, 'none'), path.join(made, 'broken.yaml'));
    symlinkSync(path.join(made, 'wrong.txt'), path.join(made, 'link.yaml'));
    expect(run(made)).toEqual({
      code: 1,
      out: expect.stringContaining('link.yaml:5:1'),
      err: expect.stringContaining('broken.yaml'),
    });
  });

  test('a link out of the folder fails without being read, and is checked if the user names it', needsUnix, () => {
    const made = folderWith({ 'good.yaml': good });
    symlinkSync(path.join(folder, 'wrong.yml'), path.join(made, 'link.yaml'));
    symlinkSync(folder, path.join(made, 'up'));
    const { code, out, err } = run(made);
    expect([code, out, err.match(/is a link out of its folder/g)?.length]).toEqual([1, '', 2]);
    expect(run(path.join(made, 'link.yaml')).out).toContain('A ConfigMap has no `dta`');
  });
});

test("keeps the server's message in JSON, beside the explanation", () => {
  const file = path.join(folder, 'wrong.yml');
  const words = {
    message: 'unknown field "dta". Did you mean "data"?',
    explanation: 'A ConfigMap has no `dta`. Write `data`.',
  };
  expect(JSON.parse(run(file, '--format', 'json').out)).toEqual([
    {
      file,
      line: 5,
      column: 1,
      endLine: 5,
      endColumn: 4,
      severity: 'error',
      rule: 'unknown-field',
      ...words,
      fixes: ['Change to `data`'],
    },
  ]);
});

test.each([
  ['a short line', 'data: { a: 12 }', ' 4 | data: { a: 12 }\n   |            ^^\n   = Kubernetes says: json: cannot'],
  [
    'a Secret only by its position',
    '---\napiVersion: v1\nkind: Secret\nmetadata: { name: a }\ndata: { a: b-c }',
    'as a string.\n   = Kubernetes says',
  ],
  ['a tab', 'data:\n\ta: b', ' 5 | → a: b\n   | ^^\n'],
  ['a long line', `data: { b: ${'x'.repeat(99)}, a: 12 }`, ' 4 | …xxxxxx, a: 12 }\n   |             ^^\n'],
])('marks the mistake in %s on a terminal', (_, fields, expected) => {
  const file = path.join(folder, 'marked.txt');
  writeFileSync(file, `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n${fields}\r\n`);
  let screen = '';
  const terminal = terminalOf({ isTTY: true, columns: 40, write: (text) => (screen += text) }, { NO_COLOR: '1' });
  const args = parseArguments(['check', file]);
  expect(args.command === 'check' && check(args, { out: () => undefined, err: () => undefined, terminal })).toBe(1);
  expect(screen).toContain(expected);
});
