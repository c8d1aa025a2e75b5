// What an operator's process knows of the cluster. It finds kinds by discovery, and starts a watch when a rule first
// needs one.
import type { Kind } from '../../api/kind.ts';
import type { Result } from '../../api/shared/errors/status.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import type { Client } from '../client/client.ts';
import { discoverKinds } from '../client/discover-kinds.ts';
import { createInformer, type StartableInformer } from '../client/informer.ts';
import type { Context, Micros, Sim, Task } from '../../base/sim/sim.ts';
import type { KindName } from './operator-definition.ts';

/** The operator's own write replaces an older copy of the watch for this long. */
const OWN_WRITE_US = 5_000_000;

export class WatchedObjects {
  readonly #sim: Sim;
  readonly #client: Client;
  readonly #onChange: (kind: Kind, key: string, ctx: Context) => void;
  readonly #kinds = new Map<string, Kind>();
  /** By kind and namespace. Null: the service account may not list these objects. */
  readonly #informers = new Map<string, StartableInformer | null>();
  readonly #written = new Map<string, { readonly object: KubeObject; readonly atUs: Micros }>();

  constructor(sim: Sim, client: Client, onChange: (kind: Kind, key: string, ctx: Context) => void) {
    this.#sim = sim;
    this.#client = client;
    this.#onChange = onChange;
  }

  /** Undefined if the server does not have the kind. */
  *kind(ctx: Context, { apiVersion, kind }: KindName): Task<Result<Kind | undefined>> {
    const key = `${apiVersion}/${kind}`;
    if (!this.#kinds.has(key)) {
      const served = yield* discoverKinds(this.#client, ctx, apiVersion);
      if (!served.ok) return served;
      for (const one of served.value) this.#kinds.set(`${apiVersion}/${one.kind}`, one);
    }
    return { ok: true, value: this.#kinds.get(key) };
  }

  /** Watches all namespaces if that is allowed, otherwise the given one. Undefined if both are forbidden. */
  *watch(ctx: Context, kind: Kind, namespace: string): Task<Result<StartableInformer | undefined>> {
    for (const scope of kind.namespaced && namespace !== '' ? ['', namespace] : ['']) {
      const key = idOf(kind, scope);
      if (!this.#informers.has(key)) {
        const options = scope === '' ? {} : { namespace: scope };
        const listed = yield* this.#client.list(ctx, kind, { ...options, resourceVersion: '0' });
        if (!listed.ok && listed.status.code !== 403) return listed;
        // Another pass may have started the same watch meanwhile.
        if (!this.#informers.has(key)) this.#informers.set(key, listed.ok ? this.#start(kind, options) : null);
      }
      const informer = this.#informers.get(key);
      if (informer === null || informer === undefined) continue;
      yield* informer.waitForSync();
      return { ok: true, value: informer };
    }
    return { ok: true, value: undefined };
  }

  /** Asks again whether the forbidden kinds may be listed, because roles can change. */
  forgetRefusals(): void {
    for (const [key, informer] of this.#informers) if (informer === null) this.#informers.delete(key);
  }

  /** The watch's copy, or the operator's own write if that has not arrived yet. */
  newest(informer: StartableInformer, key: string): KubeObject | undefined {
    const own = this.#written.get(idOf(informer.kind, key));
    const seen = informer.get(key);
    return own !== undefined && this.#sim.clock.nowUs - own.atUs < OWN_WRITE_US && isNewer(own.object, seen)
      ? own.object
      : seen;
  }

  remember(kind: Kind, object: KubeObject): void {
    const { nowUs } = this.#sim.clock;
    for (const [key, { atUs }] of this.#written) if (nowUs - atUs >= OWN_WRITE_US) this.#written.delete(key);
    this.#written.set(idOf(kind, keyOf(object)), { object, atUs: nowUs });
  }

  #start(kind: Kind, options: { readonly namespace?: string }): StartableInformer {
    const informer = createInformer(this.#sim, this.#client, kind, options);
    const changed = (object: KubeObject, ctx: Context): void => {
      const id = idOf(kind, keyOf(object));
      const own = this.#written.get(id);
      if (own !== undefined && !isNewer(own.object, object)) this.#written.delete(id);
      if (informer.synced) this.#onChange(kind, keyOf(object), ctx);
    };
    informer.handle({ add: changed, update: (object, _, ctx) => changed(object, ctx), delete: changed });
    informer.start();
    return informer;
  }
}

/** Names an object by its key, or all objects of a kind by `*`. */
export function idOf(kind: Kind, key: string): string {
  return `${kind.apiVersion}/${kind.kind} ${key}`;
}

function isNewer(object: KubeObject, other: KubeObject | undefined): boolean {
  return Number(object.metadata.resourceVersion) > Number(other?.metadata.resourceVersion ?? 0);
}
