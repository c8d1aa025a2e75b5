// Converts custom objects at the edge of storage. etcd and the watch cache hold each object in the version in which it
// was last written. Everything above them works in the version of the request. Models the storage codec of
// apiextensions-apiserver.
import {
  hasConversionWebhook,
  pruned,
  readAs,
  refreshed,
  renamed,
  storageApiVersion,
  versionNamed,
} from '../../../api/custom/versions.ts';
import type { CustomKind, Kind } from '../../../api/kind.ts';
import { plainFailure } from '../../../api/shared/errors/status-errors.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';

type Objects = readonly KubeObject[];

/** Gets only objects of other versions, and returns private ones. */
type CallWebhook = (ctx: Context, kind: Kind, objects: Objects, apiVersion: string) => Task<Result<Objects>>;

/** All methods need a custom kind. */
export class CustomVersions {
  readonly #callWebhook: CallWebhook;
  /** What webhooks have answered for stored objects. Upstream's watch cache keeps the same. */
  readonly #answers = new WeakMap<Kind, WeakMap<KubeObject, KubeObject>>();

  constructor(callWebhook: CallWebhook) {
    this.#callWebhook = callWebhook;
  }

  /** A stored object in the version of the kind. Undefined if that needs `read`. */
  atOnce(kind: Kind, stored: KubeObject): KubeObject | undefined {
    if (stored.apiVersion === kind.apiVersion) return readAs(kind, stored);
    if (hasConversionWebhook(kind)) return this.#answers.get(kind)?.get(stored);
    return versionNamed(specOf(kind), stored.apiVersion) && readAs(kind, stored);
  }

  /** Stored objects in the version of the kind. They need at most one call of a webhook. */
  *read(ctx: Context, kind: Kind, stored: Objects): Task<Result<Objects>> {
    const known = stored.map((object) => this.atOnce(kind, object));
    const missing = stored.filter((_, at) => known[at] === undefined);
    if (missing.length === 0) return { ok: true, value: known as Objects };
    const spec = specOf(kind);
    const converted = yield* this.convert(
      ctx,
      kind,
      missing.map((object) => refreshed(spec, object)),
      kind.apiVersion,
    );
    if (!converted.ok) return converted;
    const answers = this.#answers.get(kind) ?? new WeakMap<KubeObject, KubeObject>();
    this.#answers.set(kind, answers);
    for (const [at, object] of missing.entries()) answers.set(object, converted.value[at] as KubeObject);
    return { ok: true, value: stored.map((object, at) => known[at] ?? (answers.get(object) as KubeObject)) };
  }

  /** For reads that upstream answers from etcd, which call a webhook each time. */
  forget(kind: Kind, stored: KubeObject): void {
    this.#answers.get(kind)?.delete(stored);
  }

  *readOne(ctx: Context, kind: Kind, stored: KubeObject): Task<Result<KubeObject>> {
    const known = this.atOnce(kind, stored);
    return known === undefined ? first(yield* this.read(ctx, kind, [stored])) : { ok: true, value: known };
  }

  /** An object in the storage version. Simplified: it is stored with the defaults that upstream adds at each read. */
  *toStore(ctx: Context, kind: Kind, object: KubeObject): Task<Result<KubeObject>> {
    const spec = specOf(kind);
    const apiVersion = storageApiVersion(spec);
    if (object.apiVersion === apiVersion) return { ok: true, value: refreshed(spec, object) };
    const converted = first(yield* this.convert(ctx, kind, [object], apiVersion));
    return converted.ok ? { ok: true, value: refreshed(spec, converted.value) } : converted;
  }

  /** Converts by the strategy of the definition, and prunes. Does not change `objects`. */
  *convert(ctx: Context, kind: Kind, objects: Objects, apiVersion: string): Task<Result<Objects>> {
    const spec = specOf(kind);
    const others = objects.filter((object) => object.apiVersion !== apiVersion);
    const lost = others.find((object) => versionNamed(spec, object.apiVersion) === undefined);
    if (lost !== undefined)
      return {
        ok: false,
        status: plainFailure(`request to convert CR from an invalid group/version: ${lost.apiVersion}`),
      };
    if (others.length === 0 || !hasConversionWebhook(kind))
      return { ok: true, value: objects.map((object) => renamed(spec, object, apiVersion)) };
    const answer = yield* this.#callWebhook(ctx, kind, others, apiVersion);
    if (!answer.ok) return answer;
    let next = 0;
    return {
      ok: true,
      value: objects.map((object) =>
        object.apiVersion === apiVersion ? object : pruned(spec, answer.value[next++] as KubeObject),
      ),
    };
  }
}

function specOf({ custom }: Kind): CustomKind['spec'] {
  return (custom as CustomKind).spec;
}

function first(result: Result<Objects>): Result<KubeObject> {
  return result.ok ? { ok: true, value: result.value[0] as KubeObject } : result;
}
