// Keeps the newest state of one resource in memory, and sends changes to its watchers. It gets its data only from
// etcd's watch.
// Models apiserver/pkg/storage/cacher.
import type { Kind } from '../../../api/kind.ts';
import { expired } from '../../../api/shared/errors/status-errors.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { StreamFrame } from '../../../api/shared/requests/request.ts';
import { holdsObject, type KeyValue, prefixEnd } from '../../etcd/api.ts';
import { OrderedMap } from '../../etcd/ordered-map.ts';
import type { Context, Micros } from '../../../base/sim/sim.ts';
import { type Bucket, type Matches, indexValueOf } from './matcher.ts';
import { registryPrefix } from './registry-key.ts';
import { type Change, WatchWindow } from './watch-window.ts';

export interface FrameSink {
  /** `previous` is the stored object that the change replaced or deleted. */
  send(event: StreamFrame, ctx: Context, previous?: KubeObject): void;
  end(ctx: Context): void;
}

export interface WatchOptions {
  readonly bucket: Bucket;
  readonly matches: Matches;
  /** Sends changes after this revision. If it is undefined, the watch begins with the present objects as ADDED. */
  readonly after: number | undefined;
  readonly bookmarks: boolean;
  /** The watcher needs a bookmark only if the resource has changed since the last one. */
  readonly onlyResumes?: boolean;
  /** Whether a bookmark follows the present objects. */
  readonly announceInitialEnd: boolean;
}

interface Watcher extends WatchOptions {
  readonly sink: FrameSink;
}

export class ResourceCache<T extends KubeObject = KubeObject> {
  readonly kind: Kind;
  readonly #objects = new OrderedMap<T>();
  #window: WatchWindow;
  readonly #everywhere = new Set<Watcher>();
  readonly #byBucket = {
    namespace: new Map<string, Set<Watcher>>(),
    name: new Map<string, Set<Watcher>>(),
    index: new Map<string, Set<Watcher>>(),
  };
  /** Since the last bookmarks. */
  #hasChanged = false;
  readonly #withBookmarks = new Set<Watcher>();
  readonly #observers: ((change: Change<T>) => void)[] = [];

  constructor(kind: Kind, revision: number) {
    this.kind = kind;
    this.#window = new WatchWindow(revision);
  }

  get size(): number {
    return this.#objects.size;
  }

  get(key: string): T | undefined {
    return this.#objects.get(key);
  }

  /** Returns objects in the order of their keys. */
  list(namespace: string | undefined, matches: (object: T) => boolean): T[] {
    const prefix = registryPrefix(this.kind, namespace);
    const found: T[] = [];
    this.#objects.forRange(prefix, prefixEnd(prefix), (object) => {
      if (matches(object)) found.push(object);
    });
    return found;
  }

  /** Faster than `list`, because it needs no order. */
  some(matches: (object: T) => boolean): boolean {
    for (const object of this.#objects.values()) if (matches(object)) return true;
    return false;
  }

  /** Returns the object of a bucket with only one name, without checking others. */
  named(bucket: string, matches: Matches): T[] {
    const object = this.#objects.get(`${registryPrefix(this.kind)}${bucket}`);
    return object !== undefined && matches(object) ? [object] : [];
  }

  /** Calls `observer` for every change, before the watchers. For indexes inside the server. */
  observe(observer: (change: Change<T>) => void): void {
    this.#observers.push(observer);
  }

  apply(version: KeyValue, nowUs: Micros): void {
    const previous = this.#objects.get(version.key);
    const deleted = !holdsObject(version);
    if (deleted && previous === undefined) return;
    const object = deleted ? undefined : (version.value as T);
    if (object === undefined) this.#objects.delete(version.key);
    else this.#objects.set(version.key, object);
    const change = createChange(version.modRevision, nowUs, object, previous, version.commit);
    this.#window.push(change);
    this.#hasChanged = true;
    for (const observer of this.#observers) observer(change);
    this.#dispatch(change);
    // The window keeps thousands of changes, and few are sent again.
    change.event = undefined;
  }

  /** Replaces everything by a new list, because changes were missed. All watches end, so that clients list again. */
  replace(versions: readonly KeyValue[], revision: number, ctx: Context): void {
    const isObserved = this.#observers.length > 0;
    const remaining = new Map(isObserved ? this.#objects.entries() : []);
    this.#objects.clear();
    this.#window = new WatchWindow(revision);
    for (const version of versions.filter(holdsObject)) {
      const object = version.value as T;
      this.#objects.set(version.key, object);
      if (!isObserved) continue;
      this.#notify(createChange(revision, 0, object, remaining.get(version.key), ctx));
      remaining.delete(version.key);
    }
    for (const previous of remaining.values()) this.#notify(createChange(revision, 0, undefined, previous, ctx));
    for (const watcher of this.#all()) watcher.sink.end(ctx);
    this.#everywhere.clear();
    this.#withBookmarks.clear();
    for (const buckets of Object.values(this.#byBucket)) buckets.clear();
  }

  /**
   * Opens a watch and returns a function that closes it. `ctx` is the cause of the events that are sent immediately.
   */
  watch(options: WatchOptions, sink: FrameSink, revision: number, ctx: Context): () => void {
    const watcher: Watcher = { sink, ...options };
    if (options.after === undefined) this.#sendPresent(watcher, revision, ctx);
    else {
      const missed = this.#window.after(options.after);
      if (missed === undefined) {
        const message = `too old resource version: ${options.after} (${this.#window.since})`;
        sink.send({ type: 'ERROR', object: expired(message) }, ctx);
        sink.end(ctx);
        return () => {};
      }
      for (const change of missed) deliver(watcher, change);
    }
    this.#bucket(watcher.bucket).add(watcher);
    if (watcher.bookmarks) this.#withBookmarks.add(watcher);
    return () => void this.#remove(watcher);
  }

  /** Returns a function that ends the watches that are open now. Undefined if there are none. */
  retireWatchers(): ((ctx: Context) => void) | undefined {
    const watchers = [...this.#all()];
    if (watchers.length === 0) return undefined;
    return (ctx) => {
      for (const watcher of watchers) if (this.#remove(watcher)) watcher.sink.end(ctx);
    };
  }

  /** Returns false if the watch was closed before. */
  #remove(watcher: Watcher): boolean {
    const { bucket } = watcher;
    const set = this.#bucket(bucket);
    const wasOpen = set.delete(watcher);
    this.#withBookmarks.delete(watcher);
    if (set.size === 0 && bucket.by !== 'all') this.#byBucket[bucket.by].delete(bucket.value);
    return wasOpen;
  }

  /** Sends the revision of the cache to all watchers that want bookmarks. */
  bookmark(revision: number, ctx: Context): void {
    const hasChanged = this.#hasChanged;
    this.#hasChanged = false;
    if (this.#withBookmarks.size === 0) return;
    const event = { type: 'BOOKMARK', object: this.bookmarkAt(revision) } as const;
    // A client that comes from another server may be ahead of this cache.
    for (const { sink, after = 0, onlyResumes } of this.#withBookmarks) {
      if (revision >= after && (hasChanged || onlyResumes !== true)) sink.send(event, ctx);
    }
  }

  #sendPresent(watcher: Watcher, revision: number, ctx: Context): void {
    const { bucket, matches } = watcher;
    const namespace = bucket.by === 'namespace' ? bucket.value : undefined;
    const present = bucket.by === 'name' ? this.named(bucket.value, matches) : this.list(namespace, matches);
    for (const object of present) watcher.sink.send({ type: 'ADDED', object }, ctx);
    if (!watcher.announceInitialEnd) return;
    const bookmark = this.bookmarkAt(revision);
    const metadata = { ...bookmark.metadata, annotations: { 'k8s.io/initial-events-end': 'true' } };
    watcher.sink.send({ type: 'BOOKMARK', object: { ...bookmark, metadata } }, ctx);
  }

  bookmarkAt(revision: number): KubeObject {
    const metadata = { resourceVersion: String(revision) } as KubeObject['metadata'];
    return { kind: this.kind.kind, apiVersion: this.kind.apiVersion, metadata };
  }

  #notify(change: Change<T>): void {
    for (const observer of this.#observers) observer(change);
  }

  /** Checks only watchers that the change can concern: by name, by namespace, or by the kind's index. */
  #dispatch(change: Change): void {
    for (const watcher of this.#everywhere) deliver(watcher, change);
    const object = (change.object ?? change.previous) as KubeObject;
    const { namespace, name } = object.metadata;
    const { namespace: byNamespace, name: byName, index: byIndex } = this.#byBucket;
    if (namespace !== undefined && byNamespace.size > 0) this.#deliverTo(byNamespace.get(namespace), change);
    if (byName.size > 0) this.#deliverTo(byName.get(namespace === undefined ? name : `${namespace}/${name}`), change);
    if (byIndex.size === 0) return;
    const value = indexValueOf(this.kind, change.object);
    const before = indexValueOf(this.kind, change.previous);
    if (value !== '') this.#deliverTo(byIndex.get(value), change);
    if (before !== '' && before !== value) this.#deliverTo(byIndex.get(before), change);
  }

  #deliverTo(watchers: Set<Watcher> | undefined, change: Change): void {
    if (watchers !== undefined) for (const watcher of watchers) deliver(watcher, change);
  }

  #bucket(bucket: Bucket): Set<Watcher> {
    if (bucket.by === 'all') return this.#everywhere;
    const buckets = this.#byBucket[bucket.by];
    const set = buckets.get(bucket.value) ?? new Set();
    buckets.set(bucket.value, set);
    return set;
  }

  *#all(): Iterable<Watcher> {
    yield* this.#everywhere;
    for (const buckets of Object.values(this.#byBucket)) for (const set of buckets.values()) yield* set;
  }
}

function createChange<T extends KubeObject>(
  revision: number,
  timeUs: Micros,
  object: T | undefined,
  previous: T | undefined,
  ctx: Context,
): Change<T> {
  return { revision, timeUs, object, previous, ctx, event: undefined };
}

/**
 * To a watcher with selectors, objects can also appear and disappear by an update. Models
 * cacheWatcher.convertToWatchEvent.
 */
function deliver(watcher: Watcher, change: Change): void {
  if (watcher.after !== undefined && change.revision <= watcher.after) return;
  const { object, previous } = change;
  const was = previous !== undefined && watcher.matches(previous);
  if (object !== undefined && watcher.matches(object)) {
    const type = was ? 'MODIFIED' : 'ADDED';
    if (change.event?.type !== type) change.event = { type, object };
  } else if (!was) return;
  else if (change.event?.type !== 'DELETED')
    change.event = { type: 'DELETED', object: lastState(previous, change.revision) };
  watcher.sink.send(change.event, change.ctx, previous);
}

/** The content of a deleted object in events: its last state, with the revision of the deletion. */
function lastState(previous: KubeObject, revision: number): KubeObject {
  return { ...previous, metadata: { ...previous.metadata, resourceVersion: String(revision) } };
}
