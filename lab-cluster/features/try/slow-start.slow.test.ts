// Tests that a try waits for workloads that are slow, and still make progress.
import { expect, test } from 'vitest';
import { flowWorkload } from '../../manifests/project/needs/testing.ts';
import { triedFiles } from './testing.ts';

const probe = (seconds: number): string =>
  `readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: ${seconds} }`;
const RING = [
  '{ apiVersion: v1, kind: Service, metadata: { name: ring }, spec: { clusterIP: None, selector: { app: ring }, ports: [{ port: 80 }] } }',
  flowWorkload('ring', { kind: 'StatefulSet', spec: 'serviceName: ring, replicas: 4,', container: probe(180) }),
];
const SLOW_INIT = 'initContainers: [{ name: setup, image: "busybox:1.36", command: [sleep, "200"] }]';

test.each([
  ['pods that start one after another for 12 minutes', RING, 'works'],
  ['an init container that takes 200 s', [flowWorkload('web', { pod: SLOW_INIT })], 'works'],
  ['a first probe after two hours', [flowWorkload('web', { container: probe(7200) })], 'works'],
])('finds no mistake in %s', async (_, manifests, result) => {
  const { workloads, causes } = await triedFiles({ 'app.yaml': manifests });
  expect(causes.filter(({ type }) => type === 'mistake')).toEqual([]);
  expect(workloads).toMatchObject([{ result }]);
});
