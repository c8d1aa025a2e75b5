// The reads of one pass of a rule. Expressions cannot wait, so a read of something unknown fails, and the pass loads it
// and tries again.
import type { Kind } from '../../api/kind.ts';
import type { Result } from '../../api/shared/errors/status.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { CelError } from '../../api/cel/values.ts';
import type { Client } from '../client/client.ts';
import type { Context, Task } from '../../base/sim/sim.ts';
import type { ClusterReads } from './functions.ts';
import type { KindName } from './operator-definition.ts';
import { idOf, type WatchedObjects } from './watched-objects.ts';

export interface ReadSources {
  readonly client: Client;
  readonly objects: WatchedObjects;
  /**
   * Gets the id of everything that was read, so that its change can start another pass. Absent: the pass uses no
   * watches.
   */
  readonly follow: ((id: string) => void) | undefined;
}

type Load = (kind: Kind) => Task<Result<unknown>> | boolean;

export class PassReads implements ClusterReads {
  /** A kind was missing. No watch reports when it appears. */
  missedKind = false;
  readonly #ctx: Context;
  readonly #sources: ReadSources;
  readonly #loaded = new Map<string, unknown>();
  #wanted: (() => Task<void>) | undefined;

  constructor(ctx: Context, sources: ReadSources) {
    this.#ctx = ctx;
    this.#sources = sources;
  }

  get(apiVersion: string, kind: string, namespace: string, name: string): unknown {
    return this.#read(['get', apiVersion, kind, namespace, name], null, (found) => this.object(found, namespace, name));
  }

  list(apiVersion: string, kind: string, namespace: string): unknown {
    return this.#read(['list', apiVersion, kind, namespace], [], (found) => this.#objects(found, namespace));
  }

  isNamespaced(apiVersion: string, kind: string): unknown {
    return this.#read(['scope', apiVersion, kind], true, ({ namespaced }) => namespaced);
  }

  /** Loads what the last evaluation lacked. Returns false if it lacked nothing. */
  *loadWanted(): Task<boolean> {
    const load = this.#wanted;
    this.#wanted = undefined;
    if (load !== undefined) yield* load();
    return load !== undefined;
  }

  /** Call this after a write. */
  forget(): void {
    this.#loaded.clear();
  }

  /** Null if the object does not exist. */
  *object(kind: Kind, namespace: string, name: string): Task<Result<KubeObject | null>> {
    const { client, objects, follow } = this.#sources;
    if (!isName(name) || (kind.namespaced && !isName(namespace))) return { ok: true, value: null };
    const key = kind.namespaced ? `${namespace}/${name}` : name;
    const watch = follow === undefined ? undefined : yield* objects.watch(this.#ctx, kind, namespace);
    if (watch?.ok === false) return watch;
    follow?.(idOf(kind, key));
    if (watch?.value !== undefined) return { ok: true, value: objects.newest(watch.value, key) ?? null };
    const found = yield* client.get(this.#ctx, kind, namespace, name);
    return !found.ok && found.status.code === 404 ? { ok: true, value: null } : found;
  }

  *#objects(kind: Kind, namespace: string): Task<Result<readonly KubeObject[]>> {
    const { client, objects, follow } = this.#sources;
    if (namespace !== '' && !isName(namespace)) return { ok: true, value: [] };
    const watch = follow === undefined ? undefined : yield* objects.watch(this.#ctx, kind, namespace);
    if (watch?.ok === false) return watch;
    follow?.(idOf(kind, '*'));
    const isInside = ({ metadata }: KubeObject): boolean =>
      namespace === '' || !kind.namespaced || metadata.namespace === namespace;
    if (watch?.value !== undefined) return { ok: true, value: [...watch.value.list()].filter(isInside) };
    const listed = yield* client.list(this.#ctx, kind, namespace === '' ? {} : { namespace });
    return listed.ok
      ? {
          ok: true,
          value: listed.value.items.map((item) => ({ ...item, apiVersion: kind.apiVersion, kind: kind.kind })),
        }
      : listed;
  }

  #read(words: readonly string[], withoutKind: unknown, load: Load): unknown {
    const key = JSON.stringify(words);
    if (this.#loaded.has(key)) return this.#loaded.get(key);
    const [, apiVersion = '', kind = ''] = words;
    this.#wanted ??= () => this.#load(key, { apiVersion, kind }, withoutKind, load);
    return new CelError('not loaded yet', true);
  }

  *#load(key: string, name: KindName, withoutKind: unknown, load: Load): Task<void> {
    const kind = yield* this.#sources.objects.kind(this.#ctx, name);
    if (kind.ok && kind.value === undefined) this.missedKind = true;
    const loading = kind.ok && kind.value !== undefined ? load(kind.value) : undefined;
    const result = !kind.ok
      ? kind
      : typeof loading === 'object'
        ? yield* loading
        : ({ ok: true, value: loading ?? withoutKind } as const);
    this.#loaded.set(key, result.ok ? result.value : new CelError(result.status.message ?? 'the request failed', true));
  }
}

/** Whether a text can be one segment of a path. */
export function isName(text: string): boolean {
  return /^(?!\.\.?$)[^/%?#]+$/.test(text);
}
