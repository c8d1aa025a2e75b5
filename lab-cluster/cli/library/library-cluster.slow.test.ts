// Tests the promises of public-types.ts. scripts/lib/installations.mjs tests the installed package.
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { createAuthority, createSigned } from '../../host/node/https/certificates.ts';
import { definitionManifest } from '../../testing/fixtures/definitions.ts';
import { openKubeconfig } from '../kubeconfig-client.ts';
import { startCluster } from './library-cluster.ts';
import type { ClusterOptions } from './public-types.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
const map = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
const web = (image: string): string => `
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: "${image}" }] } }`;

async function started(options: ClusterOptions = {}) {
  const warnings: string[] = [];
  const cluster = await startCluster({ nodes: 2, onWarning: (message) => warnings.push(message), ...options });
  const client = openKubeconfig([cluster.kubeconfig]);
  onTestFinished(cluster.stop);
  onTestFinished(() => client.close());
  return { ...cluster, warnings, client };
}

test('a Deployment becomes ready, and a rollout that hangs rejects with its cause', async () => {
  const { apply, waitFor, warnings } = await started();
  expect(await apply(web('nginx:1.27'))).toMatchObject([{ spec: { replicas: 1 } }]);
  expect((await waitFor('deploy/web', 'ready')).status).toMatchObject({ readyReplicas: 1 });
  expect(await apply(web('nginx:1.27'))).toHaveLength(1);
  await apply(web('nginx:does-not-exist'));
  await expect(waitFor('deployment.apps/web', 'ready', { timeout: '1m' })).rejects.toThrow(
    /"ready" within 1m\.\n.*does-not-exist/s,
  );
  expect(warnings).toEqual([]);
});

test('a new cluster has its add-ons ready, and its date is not ahead', async () => {
  const { apply, waitFor } = await started();
  await waitFor('deployment/coredns', 'ready', { namespace: 'kube-system', timeout: '0s' });
  const [created] = await apply(map('a'));
  expect(Date.parse(String(created?.metadata['creationTimestamp']))).toBeLessThan(Date.now() + 1000);
});

test('warns of what a result assumes, and of what the API server warns', async () => {
  const { apply, waitFor, warnings } = await started();
  await apply(web('ghcr.io/acme/shop:1'));
  await waitFor('deployment/web', 'condition=Available');
  await apply({ ...map('old'), kind: 'Endpoints' });
  expect(warnings).toEqual([
    expect.stringMatching(/^deployment\/web rests on an assumption: .*shop/),
    expect.stringContaining('deprecated'),
  ]);
});

test('apply rejects with the words of the API server, and still applies the other objects', async () => {
  const { apply, waitFor } = await started();
  await expect(apply([map('A'), map('b')], { namespace: 'kube-public' })).rejects.toThrow(
    'metadata.name: Invalid value: "A"',
  );
  const options = { namespace: 'kube-public', timeout: '0s' };
  (await waitFor('cm/b', 'exists', options)).metadata.name = 'only a copy';
  expect((await waitFor('cm/b', 'exists', options)).metadata.name).toBe('b');
  expect(await waitFor('cm/b', 'deleted')).toBeUndefined();
});

test('a custom resource can follow its definition, and a stale condition does not count', async () => {
  const { apply, waitFor } = await started();
  const status = { conditions: [{ type: 'Ready', status: 'True', observedGeneration: 1 }] };
  const boat = { apiVersion: 'harbor.example/v1', kind: 'Boat', metadata: { name: 'ada' }, status };
  await apply(definitionManifest('Boat'));
  await apply(boat);
  await waitFor('boat/ada', 'ready', { timeout: '0s' });
  await apply({ ...boat, spec: { sails: 2 } });
  await expect(waitFor('boat.harbor.example/ada', 'condition=Ready', { timeout: '1s' })).rejects.toThrow(
    'did not meet',
  );
});

test('a fault takes effect in virtual time, also for calls that wait together, and can be repaired twice', async () => {
  const { fault, advance, waitFor } = await started();
  const outage = await fault('switch-off', 'node-1');
  const order: string[] = [];
  await Promise.all([
    advance('2m').then(() => order.push('2m')),
    waitFor('node/node-1', 'condition=Ready=Unknown').then(() => order.push('lost')),
    advance('10s').then(() => order.push('10s')),
  ]);
  expect(order).toEqual(['10s', 'lost', '2m']);
  await outage.repair();
  await outage.repair();
  await waitFor('node/node-1', 'ready');
});

test('in real time, waitFor sees what a client writes to its cluster alone', async () => {
  const [one, other] = await Promise.all([started(), started({ preset: 'kubeadm' })]);
  const waiting = one.waitFor('configmap/late', ({ metadata }) => metadata.uid !== '', {
    realTime: true,
    timeout: '1h',
  });
  await one.client.send(MAPS, map('late'));
  expect(await waiting).toMatchObject(map('late'));
  await expect(other.waitFor('configmap/late', 'exists', { realTime: true, timeout: '20ms' })).rejects.toThrow(
    'There is no configmaps/',
  );
});

test('while the API server is down, clients and apply fail', async () => {
  const { fault, apply, advance, client } = await started();
  const { repair } = await fault('kill', 'kube-apiserver');
  await expect(client.send(MAPS)).rejects.toThrow(/127\.0\.0\.1/);
  await expect(apply(map('a'))).rejects.toThrow('refused');
  await repair();
  await advance('10s');
  expect((await client.send(MAPS)).code).toBe(200);
});

test('a webhook in the same process answers during apply', async () => {
  const { apply } = await started();
  const authority = createAuthority(Date.now());
  const { certificate, key } = createSigned(
    authority,
    { subject: { commonName: 'hook' }, use: 'server', altNames: ['127.0.0.1'] },
    Date.now(),
  );
  const server = https.createServer({ cert: certificate, key }, (request, answer) => {
    void (json(request) as Promise<{ request: { uid: string } }>).then((review) => {
      const response = { uid: review.request.uid, allowed: false, status: { message: 'not today' } };
      answer.setHeader('content-type', 'application/json').end(JSON.stringify({ ...review, response }));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const clientConfig = {
    url: `https://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    caBundle: btoa(authority.certificate),
  };
  const rules = [{ apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'], operations: ['CREATE'] }];
  const webhooks = [
    { name: 'maps.harbor.example', clientConfig, rules, sideEffects: 'None', admissionReviewVersions: ['v1'] },
  ];
  await apply({
    ...map('maps'),
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    webhooks,
  });
  await expect(apply(map('a'))).rejects.toThrow('denied the request: not today');
});

test('stop removes the keys, and rejects pending and later calls', async () => {
  const { apply, waitFor, advance, fault, stop, kubeconfig } = await started();
  const calls = () => Promise.allSettled([apply(map('a')), waitFor('pod/none', 'exists'), advance('24h')]);
  const pending = calls();
  await stop();
  const rejected = { reason: { message: expect.stringContaining('stop() was called') } };
  expect([...(await pending), ...(await calls())]).toMatchObject(Array.from({ length: 6 }, () => rejected));
  await expect(fault('switch-off', 'node-1')).rejects.toThrow('stop() was called');
  expect(existsSync(kubeconfig)).toBe(false);
});

test('a wrong argument names its rule, and the cluster goes on', async () => {
  const { apply, waitFor, advance, fault } = await started();
  const cases: readonly (readonly [() => Promise<unknown>, string])[] = [
    [() => startCluster({ nodes: 0 }), 'startCluster: nodes must be a whole number from 1 to 5000, not 0'],
    [() => startCluster({ workers: 1 } as never), 'has no option "workers"'],
    [() => startCluster({ preset: 'bare' }), 'preset must be one of managed'],
    [() => startCluster({ images: 'no-such-folder' }), 'images: no-such-folder cannot be read'],
    [() => apply('deploy/app.yaml'), 'must be the text of a YAML or JSON file'],
    [() => apply('a: ['), 'error parsing'],
    [() => apply([]), 'no objects'],
    [() => advance(30 as never), 'must be a duration'],
    [() => advance('25h'), 'must be a duration'],
    [() => waitFor('web', 'ready'), 'must be KIND/NAME'],
    [() => waitFor('boat/ada', 'deleted'), 'a resource type "boat"'],
    [() => waitFor('node/node-1', 'running' as never), 'the condition must be'],
    [() => waitFor('node/node-1', (() => Promise.resolve(false)) as never), 'not a promise'],
    [() => fault('flood'), 'flood'],
    [() => fault('switch-off', 'node-9'), 'node-9'],
  ];
  for (const [call, problem] of cases) await expect(call()).rejects.toThrow(problem);
  expect(await apply(map('a'))).toHaveLength(1);
});
