// An operator and a webhook as users write them, with the official JavaScript client. Each Boat gets a ConfigMap and a status.
import { once } from 'node:events';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  CoordinationV1Api,
  CoreV1Api,
  CustomObjectsApi,
  type KubeConfig,
  type KubernetesObject,
  makeInformer,
  V1MicroTime,
} from '@kubernetes/client-node';

export interface Boat extends KubernetesObject {
  readonly spec: { readonly crew: number; readonly flag?: string };
  readonly status?: { readonly observedGeneration: number | undefined; readonly by: string };
}

export const BOATS = { group: 'harbor.example', version: 'v1', namespace: 'default', plural: 'boats' };
export const FINALIZER = 'harbor.example/moor';
const { namespace } = BOATS;
const RETRY_MS = 100;
const LEASE_MS = 2000;

export class BoatOperator {
  readonly #name: string;
  readonly #config: KubeConfig;
  readonly #due = new Set<string>();
  #isStopped = false;
  #ended: Promise<void> = Promise.resolve();
  /** The other holder's last renewal, and when this operator saw it. Like client-go, it does not compare clocks. */
  #seen = { version: '', atMs: 0 };

  constructor(name: string, config: KubeConfig) {
    this.#name = name;
    this.#config = config;
  }

  start(): this {
    this.#ended = this.#run();
    return this;
  }

  /** Does not release the Lease, like a crash. */
  stop(): Promise<void> {
    this.#isStopped = true;
    return this.#ended;
  }

  async #run(): Promise<void> {
    const api = this.#config.makeApiClient(CustomObjectsApi);
    const path = `/apis/harbor.example/v1/namespaces/${namespace}/boats`;
    const informer = makeInformer<Boat>(this.#config, path, () => api.listNamespacedCustomObject(BOATS));
    let isBroken = true;
    informer.on('change', (boat) => this.#due.add(boat.metadata?.name ?? ''));
    informer.on('error', () => (isBroken = true));
    for (; !this.#isStopped; await sleep(RETRY_MS)) {
      try {
        if (isBroken) {
          isBroken = false;
          await informer.start();
        }
        if (!(await this.#lead())) continue;
        for (const name of [...this.#due]) {
          this.#due.delete(name);
          await this.#reconcile(api, informer.get(name, namespace)).catch(() => this.#due.add(name));
        }
      } catch {
        // A conflict, or the cluster is away. The next pass tries again.
      }
    }
    await informer.stop();
  }

  async #lead(): Promise<boolean> {
    const api = this.#config.makeApiClient(CoordinationV1Api);
    const name = 'boat-operator';
    const spec = { holderIdentity: this.#name, renewTime: new V1MicroTime() };
    const [lease] = (await api.listNamespacedLease({ namespace, fieldSelector: `metadata.name=${name}` })).items;
    if (lease === undefined) return api.createNamespacedLease({ namespace, body: { metadata: { name }, spec } }).then(() => true);
    const version = lease.metadata?.resourceVersion ?? '';
    if (version !== this.#seen.version) this.#seen = { version, atMs: Date.now() };
    if (lease.spec?.holderIdentity !== this.#name && Date.now() - this.#seen.atMs < LEASE_MS) return false;
    return api.replaceNamespacedLease({ namespace, name, body: Object.assign(lease, { spec }) }).then(() => true);
  }

  async #reconcile(api: CustomObjectsApi, boat: Boat | undefined): Promise<void> {
    if (boat?.metadata === undefined) return;
    const { name = '', uid = '', generation, deletionTimestamp, finalizers = [] } = boat.metadata;
    const wanted = deletionTimestamp === undefined ? [FINALIZER] : [];
    if (finalizers.length !== wanted.length) {
      await api.replaceNamespacedCustomObject({
        ...BOATS,
        name,
        body: { ...boat, metadata: Object.assign({}, boat.metadata, { finalizers: wanted }) },
      });
    } else if (boat.status?.observedGeneration !== generation) {
      const core = this.#config.makeApiClient(CoreV1Api);
      const ownerReferences = [{ apiVersion: 'harbor.example/v1', kind: 'Boat', name, uid, controller: true }];
      const body = { metadata: { name, ownerReferences }, data: { crew: String(boat.spec.crew) } };
      await core.replaceNamespacedConfigMap({ namespace, name, body }).catch(() => core.createNamespacedConfigMap({ namespace, body }));
      const status = { observedGeneration: generation, by: this.#name };
      await api.replaceNamespacedCustomObjectStatus({ ...BOATS, name, body: { ...boat, status } });
    }
  }
}

/** Takes the flag of new Boats from a ConfigMap. The names `silent`, `garbled` and `flood` make it misbehave. */
export async function startBoatWebhook(config: KubeConfig, keys: { cert: string; key: string }, port = 0): Promise<[Server, number]> {
  const server = createServer(keys, (request, response) => {
    const answer = async (): Promise<void> => {
      const { request: asked, ...review } = (await json(request)) as { request: { uid: string; name: string } };
      if (asked.name === 'silent') return;
      if (asked.name === 'garbled') return void response.end('{"kind":');
      if (asked.name === 'flood') return void response.end(Buffer.alloc(100_000_000, ' '));
      const { data } = await config.makeApiClient(CoreV1Api).readNamespacedConfigMap({ namespace, name: 'harbor' });
      const patch = btoa(JSON.stringify([{ op: 'add', path: '/spec/flag', value: data?.['flag'] }]));
      response.end(JSON.stringify({ ...review, response: { uid: asked.uid, allowed: true, patchType: 'JSONPatch', patch } }));
    };
    response.setHeader('content-type', 'application/json');
    answer().catch(() => response.destroy());
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return [server, (server.address() as AddressInfo).port];
}
