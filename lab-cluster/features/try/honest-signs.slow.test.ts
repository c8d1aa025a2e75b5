// Tests that a try ticks only what has run, assumes only what matters, and counts a cause once.
import { expect, test } from 'vitest';
import { plainLine } from '../../base/text/wrapped-rows.ts';
import {
  flowIngress,
  flowManifest as manifest,
  flowService,
  flowWorkload as workload,
} from '../../manifests/project/needs/testing.ts';
import { screenLines } from './screen.ts';
import { triedFiles } from './testing.ts';

test('ticks a workload in a supplied Namespace, but no suspended CronJob and no program of the project', async () => {
  const pod = '{ restartPolicy: Never, containers: [{ name: main, image: busybox, command: ["false"] }] }';
  const report = await triedFiles({
    Dockerfile: ['FROM node:22\nCOPY . .\nRUN npm install\nCMD ["node", "server.js"]'],
    'server.js': ['require("express"); if (!process.env.TOKEN) process.exit(1);'],
    'build.sh': ['docker build -t acme/api:1 .'],
    'app.yaml': [
      workload('web, namespace: shop'),
      workload('api', { image: 'acme/api:1' }),
      manifest(
        'CronJob',
        'report',
        `spec: { suspend: true, schedule: "0 3 * * *", jobTemplate: { spec: { template: { spec: ${pod} } } } }`,
      ),
    ],
  });
  expect(report.workloads.map(({ result, state }) => `${result} ${state}`)).toEqual([
    'works 1/1 ready',
    'assumed 1/1 ready',
    'assumed not run',
  ]);
  expect(screenLines(report, { columns: 140, showsAll: false }).map(plainLine).slice(-3, -1)).toEqual([
    '≈ The wiring holds, if your cluster has what it needs: 2 of 3 workloads up, 1 not run.',
    "kubelab didn't run the code of Deployment api and CronJob report.",
  ]);
});

test('counts a predicted and observed failure once, also where the two have different lines', async () => {
  const script = (name: string, text: string): string =>
    workload(name, { image: 'busybox:1.36', container: `command: [sh, -c],\n  args: [\n  "${text}"]` });
  const all = [
    script('absent', 'java -jar app.jar'),
    script('replaced', 'exec curl http://localhost'),
    script('ends', 'echo done'),
    workload('password', { image: 'postgres:16' }),
    workload('read-only', { container: 'securityContext: {\n  readOnlyRootFilesystem: true }' }),
    workload('root', { pod: 'securityContext: { runAsNonRoot: true }' }),
    workload('probe', { container: 'livenessProbe: {\n  httpGet: { port: 81 } }' }),
  ];
  const { causes, workloads } = await triedFiles({ 'app.yaml': all });
  expect(causes.flatMap(({ type, objects }) => objects.map(({ name }) => `${type} ${name}`))).toEqual(
    workloads.map(({ name }) => `mistake ${name}`),
  );
});

test('counts a cause once where another object shows it, and does not guess that a failed call is why a probe fails', async () => {
  const busybox = (script: string, more = ''): string => `command: [sh, -c, "${script}"]${more}`;
  const { causes } = await triedFiles({
    'app.yaml': [
      workload('web'),
      manifest('Service', 'web', 'spec: { selector: { app: web }, ports: [{ port: 80 }] }'),
      workload('agent', {
        image: 'busybox:1.36',
        pod: 'hostNetwork: true',
        container: busybox(
          'wget -qO /tmp/a http://web 2>/dev/null && touch /tmp/up; sleep 9999',
          ', readinessProbe: { exec: { command: [cat, /tmp/up] } }',
        ),
      }),
      workload('login', { image: 'nginxinc/nginx-unprivileged' }),
      manifest('Service', 'login', 'spec: { selector: { app: login }, ports: [{ port: 80, targetPort: 8080 }] }'),
      manifest(
        'NetworkPolicy',
        'login',
        'spec: { podSelector: { matchLabels: { app: login } }, ingress: [{ ports: [{ port: 80 }] }] }',
      ),
      flowIngress('login', 'login', 'ingressClassName: nginx'),
    ],
  });
  expect(causes.map(({ name, objects }) => `${name}: ${objects.map(({ kind }) => kind).join()}`).toSorted()).toEqual([
    'broken: Deployment',
    'node-resolver: Deployment',
    'policy-has-service-port: NetworkPolicy,Ingress',
  ]);
});

test('advises to move the one Deployment that lacks its namespace', async () => {
  const { causes } = await triedFiles({
    'app.yaml': [
      manifest('Namespace', 'shop'),
      workload('api, namespace: shop'),
      workload('web'),
      flowService('web, namespace: shop', 'web'),
      flowIngress('shop, namespace: shop', 'web', 'ingressClassName: nginx'),
    ],
  });
  expect(causes).toMatchObject([{ type: 'mistake', advice: expect.stringMatching(/Deployment web.* shop/) }]);
});

test('fails a bare pod whose liveness probe ends it only after a minute', async () => {
  const probe = 'livenessProbe: { httpGet: { port: 80, path: /healthz }, initialDelaySeconds: 60 }';
  const report = await triedFiles({
    'app.yaml': [manifest('Pod', 'web', `spec: { containers: [{ name: main, image: nginx, ${probe} }] }`)],
  });
  expect(report).toMatchObject({ outcome: 'failed', causes: [{ text: expect.stringContaining('no page /healthz') }] });
});

test('waits to see whether a container ends again, and warns of one that needed several starts', async () => {
  const failing = (name: string, times: number, seconds: number): string =>
    workload(name, {
      image: 'busybox:1.36',
      container: `command: [sh, -c, 'echo >> /d/n; [ $(wc -l < /d/n) -gt ${times} ] && sleep 1d; sleep ${seconds}; false'],
        volumeMounts: [{ name: d, mountPath: /d }]`,
      pod: 'volumes: [{ name: d, emptyDir: {} }]',
    });
  const { causes } = await triedFiles({
    'app.yaml': [failing('once', 1, 20), failing('twice', 2, 1), failing('always', 99, 20)],
  });
  expect(causes.map(({ type, objects }) => `${type} ${objects.map(({ name }) => name).join()}`)).toEqual([
    'mistake always',
    'warning twice',
  ]);
});

test('ticks no caller of a Service that never answers, and counts that Service once', async () => {
  const { causes, workloads } = await triedFiles({
    'app.yaml': [
      manifest('Service', 'store', 'spec: { ports: [{ port: 80 }] }'),
      '{ apiVersion: v1, kind: Endpoints, metadata: { name: store }, subsets: [{ addresses: [{ ip: 10.244.1.250 }], ports: [{ port: 80 }] }] }',
      workload('strict', { image: 'busybox', container: 'command: [sh, -c, "nc -zvw 2 store 80 && sleep 1d"]' }),
      workload('patient', {
        image: 'busybox',
        container: 'command: [sh, -c, "while sleep 5; do nc -zvw 2 store 80; done"]',
      }),
    ],
  });
  expect(workloads.map(({ result }) => result)).toEqual(['broken', 'assumed']);
  expect(causes.filter(({ type }) => type === 'mistake')).toHaveLength(1);
});
