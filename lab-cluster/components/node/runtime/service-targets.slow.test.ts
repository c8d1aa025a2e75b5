// Tests that an unknown image without a declared port answers where its Services send, and nowhere else.
import { beforeAll, expect, test } from 'vitest';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { startScenario } from '../../../testing/fixtures/request-scenarios.ts';

let cluster: Cluster;
let shell: ScriptRunner;

beforeAll(() => {
  const setup = `kubectl run caller --image=nginx:1.27
kubectl run billing --image=ghcr.io/example-team/billing:3
kubectl run declared --image=ghcr.io/example-team/billing:3 --port=7000
kubectl run told --image=ghcr.io/example-team/billing:3 --env=PORT=7100
sleep 30
kubectl expose pod billing --port=80 --target-port=7310
kubectl expose pod billing --name=peers --port=7320 --cluster-ip=None
kubectl expose pod declared --port=80 --target-port=7310
kubectl expose pod told --port=80 --target-port=7100
kubectl expose pod told --name=mistold --port=80 --target-port=7310`;
  ({ cluster, shell } = startScenario({ setup }));
});

test.each([
  ['billing', true],
  ['peers:7320', true],
  ['peers:7330', false],
  ['declared', false],
  ['told', true],
  ['mistold', false],
])('a request to %s gets an answer: %s', (address, isAnswered) => {
  expect(
    shell.run(`kubectl exec caller -- curl -s http://${address}/`).stdout.includes('kubelab simulates this image'),
  ).toBe(isAnswered);
});

test('the Service is only assumed to work', () => {
  const { verdict, text } = cluster.why('services/default/billing') ?? {};
  expect([verdict, text]).toEqual(['assumed', expect.stringContaining('kubelab answers wherever its Services send')]);
});
