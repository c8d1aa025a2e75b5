// Tests an operator and a webhook on this computer with `kubelab serve --data`, through restarts of both sides.
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { Server } from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import {
  AdmissionregistrationV1Api,
  ApiextensionsV1Api,
  CoreV1Api,
  CustomObjectsApi,
  KubeConfig,
  PatchStrategy,
  setHeaderOptions,
  Watch,
} from '@kubernetes/client-node';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import {
  type Boat,
  BoatOperator,
  BOATS,
  FINALIZER,
  startBoatWebhook,
} from '../../../../testing/fixtures/boat-operator.ts';
import { parseArguments, type ServeArguments } from '../../../../cli/arguments.ts';
import { createAuthority, createSigned } from '../certificates.ts';
import { serve } from '../../../../cli/serve.ts';

const { namespace } = BOATS;
const data = mkdtempSync(path.join(tmpdir(), 'kubelab-operator-'));
const authority = createAuthority(Date.now());
const signed = createSigned(
  authority,
  { subject: { commonName: 'hook' }, use: 'server', altNames: ['127.0.0.1'] },
  Date.now(),
);
const keys = { cert: signed.certificate, key: signed.key };
const config = new KubeConfig();
let cluster: Awaited<ReturnType<typeof startCluster>>;
let operators: BoatOperator[] = [];
let webhook: Server;
let webhookPort = 0;

async function startCluster(port: string) {
  let end = (): void => {};
  let code = Promise.resolve(0);
  const line = await new Promise<string>((resolve, reject) => {
    const args = parseArguments(['serve', '--nodes', '1', '--port', port, '--data', data]) as ServeArguments;
    code = serve(
      args,
      { out: resolve, err: (problem) => reject(new Error(problem)) },
      { onEnd: (act) => ((end = act), () => {}) },
    );
  });
  const { server, kubeconfig } = JSON.parse(line) as { readonly server: string; readonly kubeconfig: string };
  return { port: new URL(server).port, kubeconfig, stop: (): Promise<number> => (end(), code) };
}

const boats = (): CustomObjectsApi => config.makeApiClient(CustomObjectsApi);
const core = (): CoreV1Api => config.makeApiClient(CoreV1Api);
const read = (name: string): Promise<Boat> => boats().getNamespacedCustomObject({ ...BOATS, name });
const create = (name: string): Promise<Boat> =>
  boats().createNamespacedCustomObject({
    ...BOATS,
    body: { apiVersion: 'harbor.example/v1', kind: 'Boat', metadata: { name }, spec: { crew: 1 } },
  });
const setCrew = (name: string, crew: number): Promise<Boat> =>
  boats().patchNamespacedCustomObject(
    { ...BOATS, name, body: { spec: { crew } } },
    setHeaderOptions('Content-Type', PatchStrategy.MergePatch),
  );
const eventually = <T>(check: () => Promise<T>): Promise<T> => vi.waitFor(check, { timeout: 500_000, interval: 50 });

/** Returns the name of the operator that did it. */
function reconciled(name: string, crew: number): Promise<string | undefined> {
  return eventually(async () => {
    const { metadata, status } = await read(name);
    expect([metadata?.finalizers, status?.observedGeneration]).toEqual([[FINALIZER], metadata?.generation]);
    expect((await core().readNamespacedConfigMap({ namespace, name })).data).toEqual({ crew: String(crew) });
    return status?.by;
  });
}

async function stopWebhook(): Promise<void> {
  webhook.close().closeAllConnections();
  await once(webhook, 'close');
}

beforeAll(async () => {
  cluster = await startCluster('0');
  config.loadFromFile(cluster.kubeconfig);
  const schema = { openAPIV3Schema: { type: 'object', x_kubernetes_preserve_unknown_fields: true } };
  const versions = [{ name: 'v1', served: true, storage: true, schema, subresources: { status: {} } }];
  const spec = { group: BOATS.group, scope: 'Namespaced', names: { plural: 'boats', kind: 'Boat' }, versions };
  await config
    .makeApiClient(ApiextensionsV1Api)
    .createCustomResourceDefinition({ body: { metadata: { name: 'boats.harbor.example' }, spec } });
  await core().createNamespacedConfigMap({ namespace, body: { metadata: { name: 'harbor' }, data: { flag: 'blue' } } });
  [webhook, webhookPort] = await startBoatWebhook(config, keys);
  const hook = {
    name: 'flag.harbor.example',
    clientConfig: { url: `https://127.0.0.1:${webhookPort}/`, caBundle: btoa(authority.certificate) },
    rules: [{ operations: ['CREATE'], apiGroups: [BOATS.group], apiVersions: ['v1'], resources: ['boats'] }],
    ...{ sideEffects: 'None', admissionReviewVersions: ['v1'], timeoutSeconds: 30 },
  };
  const matchConditions = [{ name: 'silent', expression: "request.name == 'silent'" }];
  const hasty = { ...hook, name: 'hasty.harbor.example', timeoutSeconds: 1, matchConditions };
  const admission = config.makeApiClient(AdmissionregistrationV1Api);
  await admission.createMutatingWebhookConfiguration({
    body: { metadata: { name: 'boats' }, webhooks: [hasty, hook] },
  });
  await eventually(() => boats().listNamespacedCustomObject(BOATS));
  operators = [new BoatOperator('first', config).start()];
});

afterAll(async () => {
  await Promise.all(operators.map((operator) => operator.stop()));
  await stopWebhook();
  await cluster.stop();
  rmSync(data, { recursive: true, force: true });
});

test('an operator and its webhook do their work through failures and restarts', async () => {
  // The webhook completes a new object, the operator reconciles it, and an outdated update conflicts.
  const created = await create('ada');
  expect(created.spec).toEqual({ crew: 1, flag: 'blue' });
  expect(await reconciled('ada', 1)).toBe('first');
  await expect(boats().replaceNamespacedCustomObject({ ...BOATS, name: 'ada', body: created })).rejects.toMatchObject({
    code: 409,
  });

  // A webhook that is silent, garbled or sends 100 MB fails only its own request.
  const failures = ['silent', 'garbled', 'flood'].map((name) =>
    create(name).catch(({ body }: { body: string }) => body),
  );
  expect((await create('bea')).spec.flag).toBe('blue');
  expect(await Promise.all(failures)).toEqual([
    expect.stringContaining('context deadline exceeded'),
    expect.stringContaining('failed to call webhook'),
    expect.stringContaining('larger than 8388608 bytes'),
  ]);
  await reconciled('bea', 1);

  // While the operator is away a finalizer holds the object, and its successor finishes the deletion.
  await operators[0]?.stop();
  await boats().deleteNamespacedCustomObject({ ...BOATS, name: 'bea' });
  await setCrew('ada', 2);
  expect((await read('bea')).metadata?.deletionTimestamp).toBeDefined();
  operators = [new BoatOperator('second', config).start()];
  expect(await reconciled('ada', 2)).toBe('second');
  await eventually(() =>
    expect(core().readNamespacedConfigMap({ namespace, name: 'bea' })).rejects.toMatchObject({ code: 404 }),
  );

  // Objects are refused while the webhook is away, and accepted after its restart.
  await stopWebhook();
  await expect(create('cleo')).rejects.toMatchObject({
    code: 500,
    body: expect.stringContaining('connection refused'),
  });
  [webhook] = await startBoatWebhook(config, keys, webhookPort);
  await create('cleo');
  await reconciled('cleo', 1);

  // After a restart of the cluster both go on, and a watch from before it gets 410.
  await cluster.stop();
  cluster = await startCluster(cluster.port);
  await eventually(() => boats().listNamespacedCustomObject(BOATS));
  expect((await create('dora')).spec.flag).toBe('blue');
  await setCrew('ada', 3);
  expect([await reconciled('dora', 1), await reconciled('ada', 3)]).toEqual(['second', 'second']);
  const first = await new Promise((resolve, reject) => {
    const watch = new Watch(config);
    watch
      .watch(
        '/apis/harbor.example/v1/boats',
        { resourceVersion: '2' },
        (type, object) => resolve([type, object]),
        reject,
      )
      .catch(reject);
  });
  expect(first).toMatchObject(['ERROR', { code: 410 }]);
});
