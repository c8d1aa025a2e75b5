// Tests `kubelab what-if` with a served cluster and in the simulated shell: its exit codes, its JSON and its errors.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { whatIfReport } from '../features/cluster-commands/what-if.ts';
import { ScriptRunner } from '../features/computer/script-runner.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { ServedLab } from '../testing/fixtures/served-lab.ts';
import { webManifest } from '../testing/fixtures/what-if-lab.ts';
import { parseArguments } from './arguments.ts';
import { NoAnswer } from './kubeconfig-client.ts';
import { lastState, runWhatIf } from './what-if.ts';

const web = (image: string): string => webManifest({ image, spec: 'replicas: 1' });

test('a served cluster tries a file and a repair on copies, and exits with 0, 1 or 2', async () => {
  const lab = new ServedLab();
  await lab.start();
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-what-if-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  onTestFinished(() => lab.stop());
  const pod = { metadata: { name: 'old' }, spec: { containers: [{ name: 'web', image: 'nginx:1.277' }] } };
  await lab.request('POST', '/api/v1/namespaces/default/pods', { body: pod });
  await lab.call('skip', { ms: 60_000 });
  const whatIf = async (...words: readonly string[]): Promise<{ readonly exitCode: number; readonly text: string }> => {
    const args = parseArguments(['what-if', ...words, '--kubeconfig', lab.kubeconfig]);
    if (args.command !== 'what-if') throw new Error(args.command);
    const lines: string[] = [];
    const exitCode = await runWhatIf(args, { out: (line) => lines.push(line), err: (line) => lines.push(line) });
    return { exitCode, text: lines.join('\n') };
  };
  const fileWith = (image: string): string => {
    writeFileSync(path.join(folder, 'web.yaml'), web(image));
    return path.join(folder, 'web.yaml');
  };

  const repaired = await whatIf('--repair', 'pod/old', '--format', 'json');
  expect([repaired.exitCode, JSON.parse(repaired.text)]).toMatchObject([
    0,
    { result: 'passed', ending: 'healthy', fields: [{ name: 'image', before: 'nginx:1.277', after: 'nginx:1.27' }] },
  ]);
  expect(await whatIf(fileWith('nginx:1.288'))).toMatchObject({
    exitCode: 1,
    text: expect.stringContaining('cannot be pulled'),
  });
  fileWith('shop/web:2');
  expect(await whatIf(folder)).toMatchObject({ exitCode: 2, text: expect.stringContaining('does not know the image') });
  expect((await lab.request('GET', '/apis/apps/v1/namespaces/default/deployments/web')).code).toBe(404);
});

test('a cluster that stops answering leaves the edit not judged', async () => {
  const ask = (): Promise<never> => Promise.reject(new NoAnswer('no answer within 600 s'));
  const state = await lastState(ask, { broken: 'pods/default/web' }, { out() {}, err() {} });
  expect(whatIfReport(state, 'text')).toEqual({
    lines: ['The edit was not judged: the cluster gave no answer within 600 s.'],
    errors: [],
    exitCode: 2,
  });
});

test('the simulated shell tries a file, names wrong input, and leaves the cluster alone', async () => {
  const cluster = bootedCluster({ workers: 1 });
  const runner = new ScriptRunner(cluster, {
    files: {
      'web.yaml': web('nginx:1.27'),
      'bad.yaml': 'a: [',
      'overlay/web.yaml': web('nginx:1.27'),
      'overlay/kustomization.yaml': '{ namePrefix: new-, resources: [web.yaml] }',
      'incomplete/kustomization.yaml': 'resources: [gone.yaml]',
      'chart/Chart.yaml': 'name: web',
    },
    canWait: true,
  });
  expect(await runner.runWaiting('kubelab what-if web.yaml')).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('Deployment web is new'),
  });
  expect(await runner.runWaiting('kubelab what-if overlay')).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('Deployment new-web is new'),
  });
  const errors = {
    incomplete: 'gone.yaml',
    chart: '"chart" is a chart',
    '': 'name the edited files',
    'none.yaml': '"none.yaml" does not exist',
    'bad.yaml': 'bad.yaml: error converting YAML',
    'web.yaml --format yaml': 'text or json',
    'web.yaml --repair deploy/web': 'not both',
    '--repair deploy/web': 'deployments "web" not found in namespace default',
  };
  for (const [words, error] of Object.entries(errors))
    expect(await runner.runWaiting(`kubelab what-if ${words}`), words).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining(error),
    });
  expect(cluster.inputs).toEqual([]);
});
