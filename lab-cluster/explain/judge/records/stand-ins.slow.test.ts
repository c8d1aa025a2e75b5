// Tests that a container rests on the stand-in that its kubelet has read, even when the cluster no longer has it.
import { expect, test } from 'vitest';
import { apply, workload } from '../../../testing/fixtures/flow-scenarios.ts';
import { finishReload, resumed } from '../../../testing/fixtures/reload.ts';
import { service, startScenario } from '../../../testing/fixtures/request-scenarios.ts';

const STAND_IN = `apiVersion: v1
kind: Secret
metadata: {name: login, annotations: {kubelab.example/stand-in: the Secret exists}}
stringData: {TOKEN: made-up}`;
const MOUNTS = `apiVersion: v1
kind: Pod
metadata: {name: mounts}
spec:
  containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /login}]}]
  volumes: [{name: v, secret: {secretName: login}}]`;
const START = [
  apply(
    STAND_IN,
    MOUNTS,
    workload('Deployment', 'web', 'image: nginx, envFrom: [{secretRef: {name: login}}]'),
    service('web', 'port: 80'),
  ),
  'sleep 40',
];
const REPLACE = [
  'kubectl delete secret login',
  'kubectl create secret generic login --from-literal=TOKEN=real',
  'sleep 5',
];
const RESTART = ['kubectl rollout restart deployment web', 'kubectl delete pod mounts', apply(MOUNTS), 'sleep 60'];

test.each([
  ['it exists', START, [expect.stringContaining('he Secret exists')]],
  ['a real Secret has replaced it', [...START, ...REPLACE], [expect.stringContaining('stand-in for Secret login')]],
  ['the pods have restarted with the real one', [...START, ...REPLACE, ...RESTART], []],
])('what the readers of a stand-in assume when %s', (_, lines, assumed) => {
  const { cluster } = startScenario({ options: { seed: 1, workers: 1 }, setup: lines.join('\n') });
  for (const key of ['pods/default/mounts', 'deployments/default/web', 'services/default/web'])
    expect(cluster.why(key)?.assumed, key).toEqual(assumed);
});

test('a Job that has ended with a stand-in keeps that assumption in two reloads', () => {
  const job = `apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec:
  template:
    spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: ["true"], envFrom: [{secretRef: {name: login}}]}]}`;
  const options = { seed: 1, workers: 1 };
  const { cluster } = startScenario({ options, setup: [apply(STAND_IN, job), 'sleep 20', ...REPLACE].join('\n') });
  const reloaded = finishReload(resumed(finishReload(resumed(cluster, options)), options));
  expect(reloaded.why('jobs/default/migrate')?.assumed).toEqual([expect.stringContaining('stand-in for Secret login')]);
});
