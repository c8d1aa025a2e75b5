// Tests that the judge's assumptions follow what the runtime has recorded, also after a reload.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { PROCESS_RECORDS } from '../../../cluster/saved/saved-records.ts';
import type { SavedState } from '../../../cluster/saved/saved-state.ts';
import { apply, workload } from '../../../testing/fixtures/flow-scenarios.ts';
import { finishReload, resumed } from '../../../testing/fixtures/reload.ts';
import { nginx, service, startScenario } from '../../../testing/fixtures/request-scenarios.ts';

const OPTIONS = { seed: 1, workers: 1, kubernetes: '1.37' };
const DEMANDS = [
  'args: [--fast], ports: [{containerPort: 81}, {containerPort: 53, protocol: UDP}], resources: {limits: {memory: 64Mi}}',
  'livenessProbe: {httpGet: {port: 81, path: /live, scheme: HTTPS}}, securityContext: {runAsNonRoot: true, readOnlyRootFilesystem: true}',
].join(', ');
const READS_VARIABLE = `apiVersion: batch/v1
kind: Job
metadata: {name: reads-variable}
spec:
  template:
    spec:
      restartPolicy: Never
      volumes: [{name: v, emptyDir: {}}]
      initContainers: [{name: setup, image: "ghcr.io/acme/setup:1", volumeMounts: [{name: v, mountPath: /v}]}]
      containers:
        - {name: main, image: busybox, command: ["true"], env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: env, key: K}}}]}`;
const CHECKS_NGINX = `echo 'server { client_max_body_size 1m; }' > /etc/nginx/conf.d/a.conf; nginx & sleep 2`;
const clusters = new Map<string, Cluster>();

function job(name: string, container: string): string {
  const spec = `{template: {spec: {restartPolicy: Never, containers: [{name: main, ${container}}]}}}`;
  return `apiVersion: batch/v1\nkind: Job\nmetadata: {name: ${name}}\nspec: ${spec}`;
}

function caller(name: string, host: string): string {
  return job(name, `image: busybox, command: [wget, -qO-, "http://${host}/"]`);
}

beforeAll(() => {
  const servers = apply(
    workload('Deployment', 'api', 'image: "ghcr.io/acme/api:1", ports: [{containerPort: 8080}]'),
    workload('Deployment', 'silent', 'image: "ghcr.io/acme/api:1"'),
    workload('Deployment', 'demanding', `image: "ghcr.io/acme/api:1", ${DEMANDS}`),
    workload('Deployment', 'shell', 'image: "ghcr.io/acme/api:1", command: [sh, -c, "exec ./server"]'),
    workload('Deployment', 'cache', 'image: memcached, args: [-m, "64"]'),
    workload('Deployment', 'scripted', 'image: redis, command: [sh, -c, "redis-server --cluster-enabled yes"]'),
    workload('Deployment', 'checked', 'image: redis, args: [--maxmemory, 256mb]'),
    workload('Deployment', 'metrics', 'image: prom/prometheus, args: [--web.password=secret]'),
    workload('Deployment', 'described', 'image: luksa/kubia'),
    workload('Deployment', 'other-tag', 'image: "luksa/kubia:v5"'),
    workload('Deployment', 'tag-in-shell', 'image: "luksa/kiada:9.9", command: [sh, -c, "node app.js"]'),
    workload('Deployment', 'demo-option', 'image: "luksa/kiada:0.1", args: [--colour=red]'),
    nginx('web', 80, 'return 200 "Hello";'),
    service('api', 'port: 80, targetPort: 8080'),
    service('cache', 'port: 11211'),
    service('web', 'port: 80'),
  );
  const jobs = apply(
    caller('calls-placeholder', 'api'),
    caller('calls-nginx', 'web'),
    job('unknown', 'image: "ghcr.io/acme/task:1"'),
    READS_VARIABLE,
    job('checks-nginx', `image: nginx, command: [sh, -c, ${JSON.stringify(CHECKS_NGINX)}]`),
    job('starts-script', 'image: eclipse-temurin, command: [sh, -c, "java -jar migrate.jar"]'),
    job('foreign', 'image: eclipse-temurin, command: [/app/migrate]'),
  );
  const { cluster } = startScenario({ options: OPTIONS, setup: `${servers}\nsleep 90\n${jobs}\nsleep 60` });
  clusters.set('before', cluster);
  clusters.set('after', reloaded(reloaded(cluster)));
});

function reloaded(cluster: Cluster, state?: SavedState): Cluster {
  const next = finishReload(resumed(cluster, OPTIONS, state));
  next.runUntil(next.nowUs + 20_000_000);
  return next;
}

test.each([
  ['has no records', {}],
  ['has damaged records', { [PROCESS_RECORDS]: '{"a' }],
])('a Job is only assumed to have worked if the saved state %s', (_, records) => {
  const cluster = clusters.get('before') as Cluster;
  const state = cluster.save() as SavedState;
  const { [PROCESS_RECORDS]: _saved, ...files } = state.files;
  const opened = reloaded(cluster, { ...state, files: { ...files, ...records } });
  expect(opened.why('jobs/default/checks-nginx')?.assumed).toEqual([
    expect.stringContaining('no longer knows whether it ran all of its code'),
  ]);
});

describe.each(['before', 'after'])('%s a reload', (moment) => {
  const assumed = (plural: string, name: string): readonly string[] | undefined =>
    clusters.get(moment)?.why(`${plural}/default/${name}`)?.assumed;

  test.each([
    ['deployments', 'api', 'starts and listens on port 8080'],
    ['services', 'api', 'starts and listens on port 8080'],
    ['deployments', 'silent', 'it declares no port, so kubelab answers wherever its Services send'],
    [
      'deployments',
      'demanding',
      'starts with this command line, listens on port 81, speaks HTTPS, passes its probes at /live, is up within the 30 s',
    ],
    [
      'deployments',
      'demanding',
      'needs at most 64Mi of memory, writes nothing to its read-only root file system and has a numeric user',
    ],
    ['deployments', 'shell', 'has sh and the programs that it starts'],
    ['deployments', 'cache', 'ignores the option -m'],
    ['services', 'cache', 'ignores the option -m'],
    ['deployments', 'scripted', 'ignores the option --cluster-enabled'],
    ['deployments', 'metrics', 'ignores the option --web.password,'],
    ['deployments', 'other-tag', 'knows only other tags of luksa/kubia:v5'],
    ['deployments', 'tag-in-shell', 'knows only other tags of luksa/kiada:9.9'],
    ['deployments', 'demo-option', 'ignores the option --colour'],
    ['jobs', 'unknown', 'starts and exits successfully'],
    ['jobs', 'foreign', 'does not know the program that container main starts in eclipse-temurin'],
    ['jobs', 'checks-nginx', 'ignores the directive client_max_body_size'],
    ['jobs', 'starts-script', 'does not know the program that container main starts in eclipse-temurin'],
    ['jobs', 'calls-placeholder', 'the program behind Service api, and has made up its answers'],
  ])('%s/%s assumes: %s', (plural, name, text) => {
    expect(assumed(plural, name)).toEqual([expect.stringContaining(text)]);
  });

  test('a Job with a made-up variable rests on the image that should have written it', () => {
    expect(assumed('jobs', 'reads-variable')).toContainEqual(expect.stringContaining('ghcr.io/acme/setup:1'));
    expect(assumed('jobs', 'reads-variable')).toContainEqual(expect.stringContaining('made up a value for A'));
  });

  test.each([
    ['deployments', 'checked'],
    ['deployments', 'described'],
    ['jobs', 'calls-nginx'],
  ])('%s/%s assumes nothing', (plural, name) => {
    expect(assumed(plural, name)).toEqual([]);
  });
});
