// Tests the warnings of `kubelab check` about applications: their output, their flags, and the objects of a served
// cluster.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ServedLab } from '../testing/fixtures/served-lab.ts';
import { parseArguments } from './arguments.ts';
import { runCommand } from './run-command.ts';

const pod = (fields: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: db}\nspec:\n  containers: [{name: db, image: redis, ${fields}}]\n`;
const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } };
let folder: string;
const at = (name: string): string => path.join(folder, name);

beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'kubelab-warnings-'));
  for (const name of ['one', 'two']) mkdirSync(at(name));
  writeFileSync(at('flag.yaml'), pod('command: [--save]'));
  writeFileSync(at('one/pod.yaml'), pod('envFrom: [{configMapRef: {name: setings}}]'));
  writeFileSync(at('two/settings.json'), JSON.stringify(settings));
});
afterAll(() => rmSync(folder, { recursive: true }));

async function check(...words: readonly string[]): Promise<{ code: number; out: string; err: string }> {
  const lines = { out: [] as string[], err: [] as string[] };
  const code = await runCommand(parseArguments(['check', ...words]), {
    out: (line) => lines.out.push(line),
    err: (line) => lines.err.push(line),
  });
  return { code, out: lines.out.join('\n'), err: lines.err.join('\n') };
}

test('a warning ends with its name, and fails the check if the manifest will fail', async () => {
  const { code, out, err } = await check(at('flag.yaml'));
  expect(out.slice(folder.length + 1)).toMatch(
    /^flag\.yaml:5:51: warning: Will fail: .*\. \[flag-as-command\]\n {2}quick fix: Move the options to args$/,
  );
  expect(code).toBe(1);
  expect(err).toContain('If that is on purpose, add --ignore flag-as-command.');
});

test('an object that the cluster may have only may fail, and counts with --strict', async () => {
  const both = [at('one'), at('two')];
  expect(await check(...both)).toMatchObject({
    code: 0,
    out: expect.stringContaining('May fail: Pod db cannot start') as string,
  });
  expect((await check('--strict', ...both)).code).toBe(1);
  expect((await check('--strict', at('two'))).code).toBe(0);
});

test('JSON has the name and the outcome', async () => {
  expect(JSON.parse((await check(at('flag.yaml'), '--format', 'json')).out)).toMatchObject([
    { line: 5, severity: 'warning', name: 'flag-as-command', outcome: 'fails', fixes: ['Move the options to args'] },
  ]);
});

test('--ignore switches warnings off, and names a similar name for an unknown one', async () => {
  expect(await check(at('flag.yaml'), '--strict', '--ignore', 'flag-as-comand,flag-as-command')).toEqual({
    code: 0,
    out: '',
    err: 'warning: --ignore: No warning has the name "flag-as-comand". Did you mean "flag-as-command"?\nFound no mistakes in 1 object. Checked for Kubernetes 1.37 (not compared with a real server).',
  });
});

test('files and folders that are named together form one application, and subfolders do not', async () => {
  const outputs = await Promise.all([
    check(at('one'), at('two')),
    check(at('one/pod.yaml'), at('two/settings.json')),
    check(folder),
  ]);
  expect(outputs.map(({ out }) => out.includes('pod.yaml:5:'))).toEqual([true, true, false]);
});

test('a folder without image files is an error', async () => {
  expect(await check(at('flag.yaml'), '--images', at('two'))).toMatchObject({
    code: 1,
    err: expect.stringContaining('no file there ends in'),
  });
});

test('--kubeconfig adds the objects of a served cluster', async () => {
  const lab = new ServedLab();
  await lab.start();
  try {
    expect((await lab.request('POST', '/api/v1/namespaces/default/configmaps', { body: settings })).code).toBe(201);
    expect(await check(at('one'))).toEqual({
      code: 0,
      out: '',
      err: expect.stringContaining('must already have ConfigMap setings'),
    });
    expect(await check(at('one'), '--kubeconfig', lab.kubeconfig)).toEqual({
      code: 1,
      out: expect.stringContaining('settings exists'),
      err: expect.stringContaining('Found 1 warning'),
    });
  } finally {
    await lab.stop();
  }
  expect(await check(at('one'), '--kubeconfig', at('none'))).toMatchObject({
    code: 1,
    err: expect.stringContaining('does not exist'),
  });
}, 60_000);

test('advice that has the assumed name of a release says so', async () => {
  mkdirSync(at('chart/templates'), { recursive: true });
  writeFileSync(at('chart/Chart.yaml'), 'apiVersion: v2\nname: shop\nversion: 1.0.0\n');
  writeFileSync(
    at('chart/templates/map.yaml'),
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Release.Name }}-config\n',
  );
  writeFileSync(at('chart/templates/pod.yaml'), pod('envFrom: [{configMapRef: {name: chrat-config}}]'));
  const { out } = await check(at('chart'));
  rmSync(at('chart'), { recursive: true });
  expect(out).toContain('kubelab assumes the release name chart');
  expect(out).not.toContain('quick fix');
});
