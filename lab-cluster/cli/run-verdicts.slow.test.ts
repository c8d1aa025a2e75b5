// Tests that `kubelab run` and `kubelab try` blame what fails late, and nothing that works.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  flowManifest as manifest,
  flowService as service,
  flowWorkload as workload,
} from '../manifests/project/needs/testing.ts';
import { triedFiles } from '../features/try/testing.ts';
import { parseArguments, type RunArguments } from './arguments.ts';
import { run } from './run.ts';

/** What follows the steps. */
async function verdictsOf(documents: readonly string[], ...flags: readonly string[]): Promise<string> {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-run-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, 'app.yaml');
  writeFileSync(file, documents.join('\n---\n'));
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  expect(await run(parseArguments(['run', file, ...flags]) as RunArguments, { out: print, err: print })).toBe(0);
  const verdicts = lines.lastIndexOf('');
  const [, endSeconds] = /at ([\d.]+) ?s virtual, revision/.exec(lines.slice(verdicts).join()) ?? [];
  const stepSeconds = lines.slice(lines.indexOf(''), verdicts).map((line) => Number.parseFloat(line) || 0);
  expect(Math.max(...stepSeconds)).toSatisfy((last: number) => last > 0 && last < Number(endSeconds) + 0.1);
  return lines.slice(verdicts + 1).join('\n');
}

const script = (name: string, text: string, fields = ''): string =>
  workload(name, { image: 'busybox', container: `command: [sh, -c, "${text}"], ${fields}` });
const autoscaler = (name: string): string =>
  manifest(
    'HorizontalPodAutoscaler',
    name,
    `spec: { minReplicas: 2, maxReplicas: 4, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: ${name} } }`,
  );

test.each(['liveness', 'readiness'])('run and try wait for a %s probe that passes at first', async (probe) => {
  const fields = `${probe}Probe: { exec: { command: [cat, /tmp/beat] }, periodSeconds: 5, initialDelaySeconds: 2 }`;
  const documents = [script('till', 'touch /tmp/beat; sleep 20; rm /tmp/beat; sleep 900', fields)];
  expect(await verdictsOf(documents)).toContain(`${probe} probe failed`);
  expect((await triedFiles({ 'app.yaml': documents })).causes).toMatchObject([
    { type: 'mistake', text: expect.stringContaining(`${probe} probe failed`) },
  ]);
});

test('run does not blame an autoscaler for a write conflict', async () => {
  const documents = [workload('till', { container: 'resources: { requests: { cpu: 100m } }' }), autoscaler('till')];
  expect(await verdictsOf(documents, '--kubernetes', '1.37')).toMatch(/^idle at/);
});

test('run names the port to which an option has moved a server', async () => {
  const echo = workload('echo', {
    image: 'hashicorp/http-echo:1.0',
    container: 'command: [/http-echo, "-listen=:8533", -text=ok]',
  });
  expect(await verdictsOf([echo, service('echo')])).toContain('Set targetPort to 8533');
});

test('try judges a workload by its pods, whatever is wrong with its autoscaler', async () => {
  const { workloads, causes } = await triedFiles({
    'app.yaml': [workload('web'), autoscaler('web'), script('crash', 'sleep 8; exit 1'), autoscaler('crash')],
  });
  expect(workloads.map(({ result }) => result)).toEqual(['works', 'broken']);
  expect(causes).toContainEqual(expect.objectContaining({ type: 'mistake', name: 'autoscaler-needs-request' }));
});

test('run does not blame a CronJob whose Job has just begun while it waits for a probe', async () => {
  const container = (name: string, command: string): string =>
    `[{ name: ${name}, image: busybox, command: [${command}] }]`;
  const pod = `{ restartPolicy: Never, initContainers: ${container('first', 'sleep, "40"')}, containers: ${container('main', '"true"')} }`;
  const verdicts = await verdictsOf([
    workload('web', { container: 'livenessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 30 }' }),
    manifest(
      'CronJob',
      'report',
      `spec: { schedule: "* * * * *", jobTemplate: { spec: { template: { spec: ${pod} } } } }`,
    ),
  ]);
  expect(verdicts).not.toContain('did not succeed');
  expect(verdicts).toContain('Not run, so not verified: CronJob report.');
});
