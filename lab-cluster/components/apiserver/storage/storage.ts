// Stores objects in etcd: creates, updates with retries, deletes, and reads at a revision. Each version of an object
// exists once, and is shared.
// Models apiserver/pkg/storage/etcd3/store.go.
import {
  alreadyExists,
  conflict,
  expired,
  notFoundStatus,
  plainFailure,
} from '../../../api/shared/errors/status-errors.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { kindOf } from '../../../api/registry.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import {
  type KeyValue,
  type TxnRequest,
  type TxnResult,
  COMPACTED,
  FUTURE_REVISION,
  holdsObject,
  prefixEnd,
} from '../../etcd/api.ts';
import { type Seal, sealed } from '../../etcd/seals.ts';
import { invariant } from '../../../base/sim/invariant.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import type { CustomVersions } from '../custom/versions.ts';
import type { EtcdAnswer, EtcdClient } from './etcd-client.ts';
import { NO_LEASE, ObjectLeases } from './object-leases.ts';
import { withReadDefaults } from './read-defaults.ts';
import { registryKey, registryPrefix } from './registry-key.ts';
import type { WatchCache } from './watch-cache.ts';
import type { Encryption } from './encryption.ts';

/** Sets metadata.resourceVersion when etcd commits a write. So there is only one object for each version. */
export function stampResourceVersion(value: unknown, revision: number): void {
  // Other values of the API server are texts, such as the marker of the compactor.
  if (typeof value === 'string') return;
  (value as { metadata: { resourceVersion: string } }).metadata.resourceVersion = String(revision);
}

/** The next state of an object, or its deletion. */
export interface NextState {
  readonly type: 'write' | 'delete';
  readonly object: KubeObject;
}

/** The result of one attempt to change an object. */
export type Attempt = NextState | { readonly type: 'fail'; readonly status: Status };

/** How one attempt to store a new state of an object ended. */
export type Stored =
  /** Written, or etcd does not answer. In both cases there is no further attempt. */
  | { readonly type: 'settled'; readonly result: Result<Written> }
  /** Rejected because of the state that the attempt began with, which may be outdated. */
  | { readonly type: 'refused'; readonly status: Status }
  /** Another request wrote the object in between. */
  | { readonly type: 'overtaken'; readonly by: KubeObject | undefined };

/** If `deleted` is true, `object` is the last state of the deleted object. */
export interface Written {
  readonly object: KubeObject;
  readonly revision: number;
  readonly deleted: boolean;
  /** False if nothing changed, so nothing was written. */
  readonly changed: boolean;
  /** The key of a new version, as etcd holds it. Others that keep this string need no memory for their own. */
  readonly key?: string;
}

export interface WriteOptions {
  readonly dryRun: boolean;
  /**
   * The state to begin with, if the caller has just written it. Otherwise the update begins with the state in the watch
   * cache.
   */
  readonly from?: KubeObject;
  readonly guard?: Guard | undefined;
}

/** Keys that a write also sets. It fails with `RACED` if another server has set one of them after `revision`. */
export interface Guard {
  readonly keys: readonly string[];
  readonly revision: number;
}

/** Another API server has allocated the same value at the same time. The handler runs the request again. */
export const RACED = plainFailure('another API server has allocated the same address or port; please try again');

export interface Page {
  readonly items: readonly KubeObject[];
  readonly revision: number;
  readonly remaining: number;
}

/**
 * Limits the retries of one update when others change the same object. Upstream has no limit, but here it reveals bugs.
 */
const ATTEMPT_LIMIT = 1000;

interface StorageParts {
  readonly etcd: EtcdClient;
  readonly cache: WatchCache;
  readonly versions: CustomVersions;
  readonly encryption: Encryption;
}

export class Storage {
  readonly #etcd: EtcdClient;
  readonly #cache: WatchCache;
  readonly #encryption: Encryption;
  readonly #leases: ObjectLeases;
  readonly #versions: CustomVersions;
  /** The stored form of custom objects that an update began with, if it is another. */
  readonly #storedForms = new WeakMap<KubeObject, KubeObject>();

  constructor(sim: Sim, { etcd, cache, versions, encryption }: StorageParts) {
    this.#encryption = encryption;
    this.#versions = versions;
    this.#etcd = etcd;
    this.#cache = cache;
    this.#leases = new ObjectLeases(sim, etcd);
  }

  /** Stores `draft` itself, so the caller must not change it afterwards. */
  create(ctx: Context, kind: Kind, draft: KubeObject, options: WriteOptions): Task<Result<Written>> {
    return kind.custom === undefined
      ? this.#create(ctx, kind, draft, options)
      : this.#createCustom(ctx, kind, draft, options);
  }

  *#createCustom(ctx: Context, kind: Kind, draft: KubeObject, options: WriteOptions): Task<Result<Written>> {
    const stored = yield* this.#versions.toStore(ctx, kind, draft);
    return stored.ok ? yield* this.#readBack(ctx, kind, yield* this.#create(ctx, kind, stored.value, options)) : stored;
  }

  *#readBack(ctx: Context, kind: Kind, written: Result<Written>): Task<Result<Written>> {
    if (!written.ok) return written;
    const read = yield* this.#versions.readOne(ctx, kind, written.value.object);
    if (!read.ok) return read;
    return read.value === written.value.object
      ? written
      : { ok: true, value: { ...written.value, object: read.value } };
  }

  *#create(ctx: Context, kind: Kind, draft: KubeObject, options: WriteOptions): Task<Result<Written>> {
    const { namespace, name } = draft.metadata;
    const key = registryKey(kind, namespace, name);
    if (options.dryRun) {
      if (this.#cache.get(kind, key) !== undefined) return { ok: false, status: alreadyExists(kind, name) };
      return { ok: true, value: { object: draft, revision: 0, deleted: false, changed: false } };
    }
    const lease = this.#leases.take(kind) ?? (yield* this.#leases.grant(ctx, kind));
    if (typeof lease !== 'number') return { ok: false, status: lease };
    const request: TxnRequest = {
      op: 'txn',
      compare: [{ key, target: 'modRevision', result: '=', value: 0 }],
      success: [{ type: 'put', key, value: sealed(draft, this.#encryption.sealFor(kind)), lease }],
    };
    const { guard } = options;
    const answer = yield* this.#etcd.txn(ctx, guard === undefined ? request : guarded(request, key, guard));
    if (!answer.ok) return answer;
    const { succeeded, found } = answer.value;
    if (!succeeded)
      return { ok: false, status: guard !== undefined && found.length === 0 ? RACED : alreadyExists(kind, name) };
    return { ok: true, value: this.#written(answer.value) };
  }

  /** Changes an object by a pure function of its present state. */
  update(
    ctx: Context,
    kind: Kind,
    namespace: string | undefined,
    name: string,
    attempt: (existing: KubeObject) => Attempt,
    options: WriteOptions,
  ): Task<Result<Written>> {
    const store = (existing: KubeObject): Task<Stored> => {
      const next = attempt(existing);
      return next.type === 'fail'
        ? finished({ type: 'refused', status: next.status })
        : this.replace(ctx, kind, existing, next, options);
    };
    return this.retry(ctx, kind, namespace, name, store, options.from);
  }

  /**
   * Tries to store a new state of an object, again and again until no other request comes in between. The first attempt
   * uses the state in the watch cache. If it is rejected, the state is read from etcd and checked again. `from` is the
   * state to begin with, if the caller has just written it.
   */
  *retry(
    ctx: Context,
    kind: Kind,
    namespace: string | undefined,
    name: string,
    attempt: (existing: KubeObject) => Task<Stored>,
    from?: KubeObject,
  ): Task<Result<Written>> {
    const key = registryKey(kind, namespace, name);
    let existing = from ?? this.#cache.get(kind, key);
    let isFresh = false;
    for (let count = 0; count < ATTEMPT_LIMIT; count++) {
      const stored: Stored =
        existing === undefined
          ? { type: 'refused', status: notFoundStatus(kind, name) }
          : yield* kind.custom === undefined ? attempt(existing) : this.#attemptCustom(ctx, kind, existing, attempt);
      if (stored.type === 'settled') return stored.result;
      if (stored.type === 'overtaken') {
        existing = stored.by;
      } else {
        if (isFresh) return { ok: false, status: stored.status };
        const read = yield* this.read(ctx, kind, key);
        if (!read.ok) return read;
        if (read.value === existing) return { ok: false, status: stored.status };
        existing = read.value;
      }
      isFresh = true;
    }
    invariant(false, () => `${ATTEMPT_LIMIT} attempts to update ${key}`);
  }

  *#attemptCustom(
    ctx: Context,
    kind: Kind,
    stored: KubeObject,
    attempt: (existing: KubeObject) => Task<Stored>,
  ): Task<Stored> {
    const read = yield* this.#versions.readOne(ctx, kind, stored);
    if (!read.ok) return { type: 'settled', result: read };
    if (read.value !== stored) this.#storedForms.set(read.value, stored);
    return yield* attempt(read.value);
  }

  /** Stores the next state of an object unless another request has written it since `existing`. */
  replace(ctx: Context, kind: Kind, existing: KubeObject, next: NextState, options: WriteOptions): Task<Stored> {
    const isConverted = kind.custom !== undefined && next.type === 'write';
    return isConverted
      ? this.#replaceCustom(ctx, kind, existing, next.object, options)
      : this.#replace(ctx, kind, existing, next, options);
  }

  /** Compares stored forms. So an update without changes moves an object to the present storage version. */
  *#replaceCustom(
    ctx: Context,
    kind: Kind,
    existing: KubeObject,
    object: KubeObject,
    options: WriteOptions,
  ): Task<Stored> {
    const next = yield* this.#versions.toStore(ctx, kind, object);
    if (!next.ok) return { type: 'settled', result: next };
    const stored = yield* this.#replace(
      ctx,
      kind,
      this.#storedForms.get(existing) ?? existing,
      { type: 'write', object: next.value },
      options,
    );
    return stored.type === 'settled'
      ? { type: 'settled', result: yield* this.#readBack(ctx, kind, stored.result) }
      : stored;
  }

  *#replace(
    ctx: Context,
    kind: Kind,
    existing: KubeObject,
    next: NextState,
    { dryRun, guard }: WriteOptions,
  ): Task<Stored> {
    const { object } = next;
    const isDeleted = next.type === 'delete';
    const isUnchanged = !isDeleted && sameButVersion(object, existing) && !this.#encryption.isStale(kind, existing);
    if (isUnchanged || dryRun) {
      const value = {
        object: isUnchanged ? existing : object,
        revision: revisionOf(existing),
        deleted: isDeleted,
        changed: false,
      };
      return { type: 'settled', result: { ok: true, value } };
    }
    const lease = isDeleted ? NO_LEASE : (this.#leases.take(kind) ?? (yield* this.#leases.grant(ctx, kind)));
    if (typeof lease !== 'number') return { type: 'settled', result: { ok: false, status: lease } };
    const key = registryKey(kind, existing.metadata.namespace, existing.metadata.name);
    const request: TxnRequest = {
      op: 'txn',
      compare: [{ key, target: 'modRevision', result: '=', value: revisionOf(existing) }],
      success: [isDeleted ? { type: 'delete', key } : put(key, object, lease, this.#encryption.sealFor(kind))],
      failure: [{ type: 'range', key }],
    };
    const answer = yield* this.#etcd.txn(ctx, guard === undefined ? request : guarded(request, key, guard));
    if (!answer.ok) return { type: 'settled', result: answer };
    const { succeeded, written, found, revision } = answer.value;
    if (!succeeded && guard !== undefined && found[0]?.modRevision === revisionOf(existing))
      return { type: 'settled', result: { ok: false, status: RACED } };
    if (!succeeded) return { type: 'overtaken', by: this.#decoded(kind, found[0]) };
    if (!isDeleted) return { type: 'settled', result: { ok: true, value: this.#written(answer.value) } };
    this.#cache.noteWritten(revision);
    const value = { object, revision: written[0]?.modRevision ?? 0, deleted: true, changed: true };
    return { type: 'settled', result: { ok: true, value } };
  }

  /**
   * Writes many objects in one revision, or none. `created` must not exist yet, and `replaced` must not have changed.
   */
  *writeMany(ctx: Context, created: readonly KubeObject[], replaced: readonly KubeObject[]): Task<Result<undefined>> {
    const keyed = (object: KubeObject): string => {
      const kind = kindOf(object.apiVersion, object.kind) as Kind;
      return registryKey(kind, object.metadata.namespace, object.metadata.name);
    };
    const compare = [
      ...created.map((object) => ({ key: keyed(object), target: 'modRevision', result: '=', value: 0 }) as const),
      ...replaced.map(
        (object) => ({ key: keyed(object), target: 'modRevision', result: '=', value: revisionOf(object) }) as const,
      ),
    ];
    const success = [...created, ...replaced].map((object) =>
      put(keyed(object), object, NO_LEASE, this.#encryption.sealFor(kindOf(object.apiVersion, object.kind) as Kind)),
    );
    const answer = yield* this.#etcd.txn(ctx, { op: 'txn', compare, success });
    if (!answer.ok) return answer;
    if (!answer.value.succeeded) return { ok: false, status: unwritten() };
    this.#cache.noteWritten(answer.value.revision);
    return { ok: true, value: undefined };
  }

  /** Returns one page of a collection, with the state of one revision. */
  *page(ctx: Context, kind: Kind, from: PageStart): Task<Result<Page>> {
    const prefix = registryPrefix(kind, from.namespace);
    const answer = yield* this.#etcd.range(ctx, {
      op: 'range',
      key: from.startKey === '' ? prefix : prefix + from.startKey,
      end: prefixEnd(prefix),
      limit: from.limit,
      ...(from.revision === 0 ? {} : { revision: from.revision }),
    });
    if (!answer.ok) return { ok: false, status: pageFailure(answer.status, from, this.#cache.revision) };
    const { items, count, revision } = answer.value;
    const objects = items
      .filter(holdsObject)
      .map((version) => withReadDefaults(kind, version, this.#cache.release).value as KubeObject);
    if (objects.length < items.length && count > items.length) {
      // Keys without objects have taken places of the page.
      const all = yield* this.page(ctx, kind, { ...from, limit: 0 });
      if (!all.ok) return all;
      const { items: rest } = all.value;
      return {
        ok: true,
        value: { ...all.value, items: rest.slice(0, from.limit), remaining: Math.max(0, rest.length - from.limit) },
      };
    }
    return {
      ok: true,
      value: {
        items: objects,
        revision: from.revision === 0 ? revision : from.revision,
        remaining: count - items.length,
      },
    };
  }

  /** Reads an object from etcd instead of the cache. */
  *read(ctx: Context, kind: Kind, key: string): Task<EtcdAnswer<KubeObject | undefined>> {
    const answer = yield* this.#etcd.range(ctx, { op: 'range', key });
    return answer.ok ? { ok: true, value: this.#decoded(kind, answer.value.items[0]) } : answer;
  }

  #decoded(kind: Kind, version: KeyValue | undefined): KubeObject | undefined {
    return objectOf(version && withReadDefaults(kind, version, this.#cache.release));
  }

  #written(result: TxnResult): Written {
    this.#cache.noteWritten(result.revision);
    const version = result.written[0] as KeyValue;
    return {
      object: version.value as KubeObject,
      revision: version.modRevision,
      deleted: false,
      changed: true,
      key: version.key,
    };
  }
}

export interface PageStart {
  readonly namespace: string | undefined;
  /** The key at which the page begins, without the collection's prefix. Empty for the first page. */
  readonly startKey: string;
  readonly limit: number;
  /** 0 for the newest revision. */
  readonly revision: number;
}

/** `key` is that of the object. It is also the value of the guard's keys, which so name their last holder. */
function guarded({ compare, success }: TxnRequest, key: string, { keys, revision }: Guard): TxnRequest {
  return {
    op: 'txn',
    compare: [
      ...compare,
      ...keys.map((each) => ({ key: each, target: 'modRevision', result: '<', value: revision + 1 }) as const),
    ],
    success: [...success, ...keys.map((each) => ({ type: 'put', key: each, value: key }) as const)],
    failure: [{ type: 'range', key }],
  };
}

function revisionOf(object: KubeObject): number {
  return Number(object.metadata.resourceVersion);
}

/** Copies the object for the store. The copy has its own metadata, because the commit sets its version. */
function put(
  key: string,
  draft: KubeObject,
  lease: number,
  seal: Seal | undefined,
): { type: 'put'; key: string; value: KubeObject; lease: number } {
  return {
    type: 'put',
    key,
    value: sealed({ ...draft, metadata: { ...draft.metadata, resourceVersion: '' } }, seal),
    lease,
  };
}

function objectOf(version: KeyValue | undefined): KubeObject | undefined {
  return version !== undefined && holdsObject(version) ? (version.value as KubeObject) : undefined;
}

/** Whether only the version differs, which clients cannot set. */
function sameButVersion(next: KubeObject, existing: KubeObject): boolean {
  if (next === existing) return true;
  const { metadata } = next;
  const { resourceVersion } = existing.metadata;
  const comparable =
    metadata.resourceVersion === resourceVersion ? next : { ...next, metadata: { ...metadata, resourceVersion } };
  return deepEqual(comparable, existing);
}

/** The error if another write has changed one of the objects. */
function unwritten(): Status {
  const message = 'the objects have been modified; please apply your changes to the latest version and try again';
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason: 'Conflict', code: 409 };
}

function pageFailure(status: Status, from: PageStart, current: number): Status {
  if (status.message === COMPACTED) return expired('The resourceVersion for the provided list is too old.');
  if (status.message === FUTURE_REVISION) return tooLargeVersion(from.revision, current);
  return status;
}

/** The error for a revision that does not exist yet. */
export function tooLargeVersion(requested: number, current: number): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: `Timeout: Too large resource version: ${requested}, current: ${current}`,
    reason: 'Timeout',
    details: {
      causes: [{ reason: 'ResourceVersionTooLarge', message: 'Too large resource version' }],
      retryAfterSeconds: 1,
    },
    code: 504,
  };
}

/** The error for an update that names an old version of the object. An empty version or 0 means any version. */
export function staleVersion(kind: Kind, next: KubeObject, existing: KubeObject): Status | undefined {
  const { resourceVersion: requested = '' }: { readonly resourceVersion?: string } = next.metadata;
  if (requested === existing.metadata.resourceVersion || isUnversioned(next)) return undefined;
  if (!/^\d+$/.test(requested)) return plainFailure(`strconv.ParseUint: parsing ${goQuote(requested)}: invalid syntax`);
  return conflict(kind, existing.metadata.name);
}

export function isUnversioned({ metadata }: KubeObject): boolean {
  return /^0*$/.test((metadata as { readonly resourceVersion?: string }).resourceVersion ?? '');
}
