// Tests that answers and advice hold after further edits: a second refusal, a new label, or a template that no rollout
// applies.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const apply = (manifest: string): string => `echo '${manifest}' | kubectl apply -f -; sleep 30`;
const podSpec = (image: string, fields = ''): string => `containers: [{name: app, image: "${image}"}], ${fields}`;
const template = (spec: string): string =>
  `selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {${spec}}}`;
const workload = (kind: string, spec = podSpec('nginx:1.27'), fields = ''): string =>
  apply(`{apiVersion: apps/v1, kind: ${kind}, metadata: {name: web}, spec: {${template(spec)}, ${fields}}}`);
const enforce = (level: string): string =>
  `kubectl label ns default --overwrite pod-security.kubernetes.io/enforce=${level}`;
const SCRATCH = 'volumes: [{name: scratch, emptyDir: {}}]';
const WEB = 'deployments/default/web';

function after(script: string) {
  const cluster = bootedCluster();
  const { exitCode, stderr } = new ScriptRunner(cluster).run(`set -e; ${script}`);
  expect(exitCode, stderr).toBe(0);
  return cluster;
}

test.each([
  ['hostNetwork: true', 'pods-refused'],
  ['', 'retry-pending'],
])('after the level restricted is lowered to baseline, pods with "%s" have the cause %s', (fields, cause) => {
  const cluster = after(
    `${enforce('restricted')}; ${workload('Deployment', podSpec('nginx', fields))}; sleep 200; ${enforce('baseline')}`,
  );
  expect(cluster.why(WEB)?.cause?.name).toBe(cause);
});

test('names the quota that refuses pods after the first one is gone', () => {
  const cluster = after(`kubectl create quota first --hard=pods=0; sleep 5; ${workload('Deployment')}
    kubectl create quota second --hard=pods=0; sleep 1; kubectl delete quota first; sleep 90`);
  expect(cluster.why(WEB)).toMatchObject({ verdict: 'broken', text: expect.stringContaining('quota: second') });
});

test.each([
  [`patch deploy web -p '{"spec":{"template":{"metadata":{"labels":{"tier":"a"}}}}}'`, 'Undo the change'],
  ['rollout restart deploy/web', 'Roll back to revision 1'],
])('after a wrong image and kubectl %s, the remedy is %s', (command, label) => {
  const cluster = after(
    `${workload('Deployment')}; ${workload('Deployment', podSpec('nginx:nope'))}; kubectl ${command}; sleep 40`,
  );
  const why = cluster.why(WEB);
  expect([why?.verdict, why?.remedy?.label]).toEqual(['broken', label]);
});

test.each([
  ['nginx:1.27', 'deletes-data', false],
  ['nginx:nope', 'none', true],
])('deleting an old pod with %s and an emptyDir has the harm %s', (image, harm, hasButton) => {
  const versions = [image, 'nginx:1.28'].map((each) =>
    workload('DaemonSet', podSpec(each, SCRATCH), 'updateStrategy: {type: OnDelete}'),
  );
  const why = after(versions.join('; ')).why('daemonsets/default/web');
  expect([why?.repair?.harm, why?.remedy !== undefined]).toEqual([harm, hasButton]);
});

test('warns before the deletion of a blocking Job whose pod has an emptyDir', () => {
  const cronJob = (command: string): string => {
    const spec = `restartPolicy: OnFailure, ${SCRATCH}, containers: [{name: app, image: busybox, command: ["${command}"]}]`;
    const fields = `schedule: "* * * * *", concurrencyPolicy: Forbid, jobTemplate: {spec: {template: {spec: {${spec}}}}}`;
    return apply(`{apiVersion: batch/v1, kind: CronJob, metadata: {name: web}, spec: {${fields}}}`);
  };
  const why = after(`${cronJob('false')}; sleep 70; ${cronJob('true')}`).why('cronjobs/default/web');
  expect(why?.repair).toMatchObject({ harm: 'deletes-data', command: expect.stringContaining('delete job') });
});

test.each([
  ['set image rs/web app=nginx:1.28', 'waiting', true],
  ['set resources rs/web --limits=cpu=1', 'waiting', true],
  ['set resources rs/web --limits=cpu=1; kubectl delete pods --all', 'works', undefined],
  ['scale rs/web --replicas=2', 'works', undefined],
])('after kubectl %s, the judge and the picture agree on a ReplicaSet', (command, verdict, hasOldPods) => {
  const cluster = after(`${workload('ReplicaSet', podSpec('nginx:1.27', SCRATCH))}; kubectl ${command}; sleep 20`);
  const row = cluster.picture().loops.find(({ name }) => name === 'web');
  expect([cluster.why('replicasets/default/web')?.verdict, row?.hasOldPods]).toEqual([verdict, hasOldPods]);
});

test.each(['Node', 'PodDisruptionBudget', 'CronJob', 'Service', 'Ingress', 'PersistentVolumeClaim', 'Deployment'])(
  'does not take a custom kind %s for the built-in one',
  (kind) => {
    const versions = '[{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]';
    const spec = `group: example.com, scope: Namespaced, names: {kind: ${kind}, plural: things}, versions: ${versions}`;
    const definition = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: things.example.com}, spec: {${spec}}}`;
    const cluster = after(
      `${apply(definition)}; ${apply(`{apiVersion: example.com/v1, kind: ${kind}, metadata: {name: own}}`)}`,
    );
    expect(cluster.why('things.example.com/default/own')?.assumed).toEqual([expect.stringContaining('only stores')]);
  },
);
