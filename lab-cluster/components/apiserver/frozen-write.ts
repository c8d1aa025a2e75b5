// Answers writes as dry runs outside simulated time. They pass the same stages and steps as real ones, on a copy of the
// server that has its own random numbers, and no trace, timers or network. So they change no history, and work while
// the cluster is paused.
import { serviceAccounts } from '../../api/core/service-account/kind.ts';
import type { Kind } from '../../api/kind.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse } from '../../api/shared/requests/request.ts';
import { createRng } from '../../base/sim/rng.ts';
import type { Context, Rng, Sim, Task } from '../../base/sim/sim.ts';
import { finished, Promised } from '../../base/sim/task.ts';
import { CustomVersions } from './custom/versions.ts';
import { encodeAnswer } from './encoding/encode-answer.ts';
import { answerNow } from './handler.ts';
import { createCall } from './pipeline.ts';
import { route } from './request/route.ts';
import type { Server } from './server-state.ts';
import { type Allocation, ServiceAllocator } from './services/allocator.ts';
import { registryKey } from './storage/registry-key.ts';
import { Storage } from './storage/storage.ts';
import type { WatchCache } from './storage/watch-cache.ts';
import { Siblings } from './write/siblings.ts';

export interface DryAnswer {
  /** Undefined if the server would have to wait, for example for a conversion webhook. */
  readonly response: ApiResponse | undefined;
  /** The webhooks that a real write would call. They may still change or reject the object. */
  readonly webhooks: readonly string[];
}

/** Admission sees the objects that earlier calls would have created, such as a namespace. */
export type DryRun = (request: ApiRequest) => DryAnswer;

type Lookup = (kind: Kind, key: string) => KubeObject | undefined;

/** `stored` reads etcd, because the cluster may be paused before a write has reached the server's cache. */
export function createDryRun(real: Server, stored: (key: string) => KubeObject | undefined): DryRun {
  const planned = new Map<string, KubeObject>();
  const webhooks = new Set<string>();
  const present: Lookup = (kind, key) => {
    const [cached, newest] = [real.cache.get(kind, key), stored(key)];
    return cached?.metadata.resourceVersion === newest?.metadata.resourceVersion ? cached : newest;
  };
  const server: Server = {
    ...frozenServer(real, present, (name) => void webhooks.add(name)),
    cache: frozenCache(real.cache, (kind, key) => present(kind, key) ?? planned.get(key) ?? defaultAccount(kind, key)),
  };
  return (given) => {
    webhooks.clear();
    const request = { ...given, query: { ...given.query, dryRun: 'All' } };
    const target = route(request, real.cache.catalog);
    const isStored = target.type === 'resource' && target.subresource === undefined && target.kind.computed !== true;
    if (!isStored || !['create', 'patch'].includes(target.verb) || real.remotes.serverOf(target) !== undefined)
      return { response: undefined, webhooks: [] };
    const step = answerNow(createCall(request, { span: 0, background: true }, target, real.release), server).next();
    const response = step.done === true ? encodeAnswer(request, step.value.response) : undefined;
    const created = response?.code === 201 ? (response.body as KubeObject) : undefined;
    if (created !== undefined)
      planned.set(registryKey(target.kind, created.metadata.namespace, created.metadata.name), created);
    return { response, webhooks: [...webhooks] };
  };
}

/** A real write of a pod waits until a controller has created it. */
function defaultAccount(kind: Kind, key: string): KubeObject | undefined {
  if (kind.resource !== serviceAccounts.resource || !key.endsWith('/default')) return undefined;
  return { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } } as KubeObject;
}

function frozenServer(real: Server, present: Lookup, skipWebhook: (name: string) => void): Server {
  const { nowUs, calendar, timestamp } = real.sim.clock;
  const rng = createRng(0, 'dry run');
  // Any other use of the simulation throws, and so cannot change the history.
  const sim = {
    rng,
    clock: { nowUs, calendar, timestamp },
    spawn: (task: Task<void>): void => void task.next(),
  } as Sim;
  const never = (): Task<never> => new Promised<never>().wait();
  const versions = new CustomVersions((_ctx, kind) => {
    skipWebhook(kind.resource);
    return never();
  });
  const storage = new Storage(sim, { ...real, cache: frozenCache(real.cache, present), versions });
  storage.read = (_ctx: Context, kind: Kind, key: string) => finished({ ok: true, value: present(kind, key) });
  const services = new FrozenAllocator(real, rng);
  return {
    ...real,
    sim,
    versions,
    storage,
    services,
    siblings: new Siblings(),
    hasPeers: false,
    ask: never,
    skipWebhook,
  };
}

function frozenCache(real: WatchCache, get: Lookup): WatchCache {
  const { release, catalog, revision, hasSeals } = real;
  const reads = { get, of: real.of.bind(real), ofCustom: real.ofCustom.bind(real) };
  return {
    ...reads,
    release,
    catalog,
    revision,
    hasSeals,
    isFresh: true,
    waitUntilFresh: (_ctx) => finished(true),
  } as WatchCache;
}

/**
 * Kubernetes' dry run accepts a node port outside the range, and an address that is taken. The real write would not.
 */
class FrozenAllocator extends ServiceAllocator {
  override readonly ranges: ServiceAllocator['ranges'];
  readonly #real: ServiceAllocator;

  constructor({ services, settings }: Server, rng: Rng) {
    super(rng, settings);
    this.#real = services;
    this.ranges = services.ranges;
  }

  override open(): Allocation {
    return super.open(false);
  }

  override isIpTaken(ip: string): boolean {
    return this.#real.isIpTaken(ip) || super.isIpTaken(ip);
  }

  override isPortTaken(port: number): boolean {
    return this.#real.isPortTaken(port) || super.isPortTaken(port);
  }
}
