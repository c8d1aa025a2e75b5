// The caches of all resources, updated by one watch on etcd. After a restart they are filled only from etcd.
import { customResourceDefinitions } from '../../../api/apiextensions/custom-resource-definition/kind.ts';
import { type Catalog, catalogOf } from '../../../api/catalog.ts';
import { defineKind, type Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { type KeyValue, prefixEnd } from '../../etcd/api.ts';
import { sealOf } from '../../etcd/seals.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { Signal, sleep } from '../../../base/sim/task.ts';
import { type EtcdClient, etcdFailure } from './etcd-client.ts';
import { withReadDefaults } from './read-defaults.ts';
import { customPrefix, customResourceOfKey, REGISTRY, registryPrefix } from './registry-key.ts';
import { ResourceCache } from './resource-cache.ts';

const RECONNECT_MS = 250;
/**
 * While etcd is not reachable, this many reconnects are foreground work. Later ones are background work, so that the
 * cluster can become idle.
 */
const URGENT_RECONNECTS = 120;
/** How often and how long a read waits until the cache contains earlier writes. */
const FRESH_POLL_MS = 1;
const QUICK_POLLS = 20;
const SLOW_POLL_MS = 20;
const FRESH_POLLS = QUICK_POLLS + 149;
/**
 * With these, the cache sees every revision. Simplified: upstream watches only its own keys, and asks etcd for the
 * progress.
 */
const ALL_KEYS = { key: '\0', end: '\uffff' } as const;
const OWN_KEYS = { key: REGISTRY, end: prefixEnd(REGISTRY) } as const;
const BOOKMARK_PERIOD_US = 60_000_000;

export class WatchCache {
  /** Whether it has seen an encrypted value. */
  hasSeals = false;
  readonly release: Release;
  readonly #sim: Sim;
  readonly #etcd: EtcdClient;
  readonly #byPrefix = new Map<string, ResourceCache>();
  /** The same caches by kind, because every request needs one. All versions of a kind share a cache. */
  readonly #byKind = new Map<Kind, ResourceCache>();
  readonly #changed = new Signal();
  #catalog: Catalog | undefined;
  #revision = 0;
  /** The cache has seen every change after this revision. */
  #listedAt = 0;
  /** The newest revision that a write of this server has returned. */
  #written = 0;
  #connected = false;
  /**
   * Whether etcd went back to an older revision. As upstream, the cache keeps the newer objects until the server
   * restarts.
   */
  #isAhead = false;

  constructor(sim: Sim, etcd: EtcdClient, kinds: readonly Kind[]) {
    this.release = releaseOf(sim);
    this.#sim = sim;
    this.#etcd = etcd;
    for (const kind of kinds) this.#byPrefix.set(registryPrefix(kind), new ResourceCache(kind, 0));
    this.of(customResourceDefinitions).observe(({ object, revision }) => {
      this.#catalog = undefined;
      // As upstream, a watch cannot begin before its resource existed.
      if (object !== undefined && this.ofCustom(object.metadata.name) === undefined)
        this.#addCustom(object.metadata.name, revision);
    });
  }

  /** The kinds that the server serves now. */
  get catalog(): Catalog {
    return (this.#catalog ??= catalogOf(
      this.of(customResourceDefinitions).list(undefined, () => true),
      [],
      this.release,
    ));
  }

  /** The newest revision the cache has seen. */
  get revision(): number {
    return this.#revision;
  }

  /** Whether the watch on etcd is open. */
  get connected(): boolean {
    return this.#connected;
  }

  /** Whether only etcd knows the present state of an object, even if the cache contains all writes of this server. */
  get mayBeStale(): boolean {
    return this.#etcd.isReplicated || this.#isAhead;
  }

  of<T extends KubeObject>(kind: Kind<T>): ResourceCache<T> {
    let cache = this.#byKind.get(kind);
    if (cache === undefined && kind.custom !== undefined)
      cache = this.#byPrefix.get(registryPrefix(kind)) ?? this.#addCustom(kind.resource);
    if (cache === undefined)
      this.#byKind.set(kind, (cache = this.#byPrefix.get(registryPrefix(kind)) as ResourceCache));
    return cache as unknown as ResourceCache<T>;
  }

  /** Undefined if the resource has had neither a definition nor an object. */
  ofCustom(resource: string): ResourceCache | undefined {
    return this.#byPrefix.get(customPrefix(resource) ?? '');
  }

  get<T extends KubeObject>(kind: Kind<T>, key: string): T | undefined {
    return this.of(kind).get(key);
  }

  /** Records the revision of a write, because later reads must see it. */
  noteWritten(revision: number): void {
    if (revision > this.#written) this.#written = revision;
  }

  /** Whether the cache contains all earlier writes of this server. */
  get isFresh(): boolean {
    return this.#connected && this.#revision >= this.#written;
  }

  /**
   * Waits until the cache contains all earlier writes of every server. Models the consistent reads of the cacher.
   * Returns an error.
   */
  *catchUp(ctx: Context): Task<Status | undefined> {
    const newest = this.#etcd.isReplicated
      ? yield* this.#etcd.revision(ctx)
      : ({ ok: true, value: this.#written } as const);
    if (!newest.ok) return newest.status;
    return (yield* this.waitForRevision(newest.value, ctx)) ? undefined : etcdFailure('etcdserver: request timed out');
  }

  /** Waits until the cache contains all earlier writes of this server. Returns false if etcd does not answer. */
  *waitUntilFresh(ctx: Context): Task<boolean> {
    const goal = this.#written;
    return yield* this.waitForRevision(goal, ctx);
  }

  /** Waits until the cache has reached a revision. Returns false after 3 seconds. */
  *waitForRevision(goal: number, ctx: Context): Task<boolean> {
    for (let polls = 0; polls < FRESH_POLLS; polls++) {
      if (this.#connected && this.#revision >= goal) return true;
      yield* sleep(this.#sim, polls < QUICK_POLLS ? FRESH_POLL_MS : SLOW_POLL_MS, ctx.background);
    }
    return false;
  }

  /** Lists all objects and follows their changes, as long as this process runs. */
  *run(ctx: Context): Task<void> {
    let failures = 0;
    for (;;) {
      // Without a quorum, the cache moves from member to member for ever. Requests that need it keep the cluster busy
      // themselves.
      const isUrgent = failures < URGENT_RECONNECTS && (this.#revision === 0 || this.#etcd.addresses.length === 1);
      const cause = isUrgent ? ctx : { span: ctx.span, background: true };
      const synced = this.#revision === 0 ? yield* this.#list(cause) : true;
      if (synced && (yield* this.#follow(cause))) failures = 0;
      else failures++;
      // Another member may answer at once.
      const hasOthers = this.#etcd.addresses.length > failures + 1;
      if (!hasOthers)
        yield* sleep(this.#sim, RECONNECT_MS, failures >= URGENT_RECONNECTS || (!isUrgent && this.#etcd.isReplicated));
    }
  }

  /** With a bookmark, a watcher without events can resume from a recent revision. */
  *runBookmarks(ctx: Context): Task<void> {
    const background = { span: ctx.span, background: true };
    for (;;) {
      yield* sleep(this.#sim, BOOKMARK_PERIOD_US / 1000, true);
      if (!this.#connected) continue;
      for (const cache of this.#byPrefix.values()) cache.bookmark(this.#revision, background);
    }
  }

  *#list(ctx: Context): Task<boolean> {
    const answer = yield* this.#etcd.range(ctx, { op: 'range', key: REGISTRY, end: prefixEnd(REGISTRY) });
    if (!answer.ok) return false;
    const { items, revision } = answer.value;
    const perCache = new Map<ResourceCache, KeyValue[]>();
    for (const version of items) {
      const cache = this.#cacheOf(version.key);
      if (cache === undefined) continue;
      this.hasSeals ||= sealOf(version.value) !== undefined;
      if (!perCache.has(cache)) perCache.set(cache, []);
      perCache.get(cache)?.push(withReadDefaults(cache.kind, version, this.release));
    }
    for (const cache of this.#byPrefix.values()) cache.replace(perCache.get(cache) ?? [], revision, ctx);
    this.#revision = revision;
    this.#listedAt = revision;
    this.#written = Math.min(this.#written, revision);
    this.#isAhead = false;
    return true;
  }

  /** Follows changes until the stream breaks. Returns whether the stream was opened. */
  *#follow(ctx: Context): Task<boolean> {
    let wasOpen = false;
    let over = false;
    const closed = (): void => {
      over = true;
      this.#connected = false;
      this.#changed.wake();
    };
    const stream = this.#etcd.watch(
      ctx,
      { op: 'watch', ...(this.#etcd.isReplicated ? ALL_KEYS : OWN_KEYS), startRevision: this.#revision + 1 },
      {
        opened: (reply) => {
          wasOpen = reply.ok;
          this.#connected = reply.ok;
          // The missed changes were compacted, so the next round lists all objects again.
          if (!reply.ok && reply.error.reason === 'compacted') this.#revision = 0;
          if (reply.ok && reply.value.revision < this.#revision) this.#isAhead = true;
          this.#changed.wake();
        },
        frame: (frame) => this.#feed(frame.events, frame.revision),
        closed,
      },
    );
    // The member that failed a request may also miss changes.
    this.#etcd.onFailover = () => {
      if (over) return;
      stream.cancel();
      closed();
    };
    while (!over) yield* this.#changed.wait();
    return wasOpen;
  }

  #feed(events: readonly KeyValue[], revision: number): void {
    const nowUs = this.#sim.clock.nowUs;
    for (const version of events) {
      this.#revision = version.modRevision;
      this.hasSeals ||= sealOf(version.value) !== undefined;
      const cache = this.#cacheOf(version.key);
      cache?.apply(withReadDefaults(cache.kind, version, this.release), nowUs);
    }
    this.#revision = Math.max(this.#revision, revision);
  }

  #cacheOf(key: string): ResourceCache | undefined {
    const first = key.indexOf('/', REGISTRY.length);
    const cache = this.#byPrefix.get(key.slice(0, first + 1));
    if (cache !== undefined) return cache;
    const below = this.#byPrefix.get(key.slice(0, key.indexOf('/', first + 1) + 1));
    const resource = below === undefined ? customResourceOfKey(key) : undefined;
    return resource === undefined ? below : this.#addCustom(resource);
  }

  /**
   * The cache of a custom resource holds objects as they are stored. So it needs no definition, and outlives its
   * changes.
   */
  #addCustom(resource: string, since = this.#listedAt): ResourceCache {
    const dot = resource.indexOf('.');
    const names = {
      group: resource.slice(dot + 1),
      plural: resource.slice(0, dot),
      version: '',
      kind: '',
      singular: '',
    };
    const kind = defineKind({
      ...names,
      isCustom: true,
      namespaced: true,
      shortNames: [],
      categories: [],
      subresources: [],
      columns: [],
    });
    const cache = new ResourceCache(kind, since);
    this.#byPrefix.set(registryPrefix(kind), cache);
    return cache;
  }
}
