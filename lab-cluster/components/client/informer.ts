// An informer: it lists a resource once, watches it, lists it again when the watch is lost, and calls handlers for
// every change.
// Models staging/src/k8s.io/client-go/tools/cache/reflector.go and shared_informer.go.
import { listFailed, listRead } from './informer-decisions.ts';
import { afterRepair } from '../../base/sim/last-changes.ts';
import { pathOf, type Kind } from '../../api/kind.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import type { WatchEvent } from '../../api/shared/requests/request.ts';
import { isUnused, onFirstUse } from '../../api/unused-kinds.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { finished, Promised, sleep } from '../../base/sim/task.ts';
import type { Client } from './client.ts';
import { InformerStore } from './informer-store.ts';
import type { Informer, InformerHandlers } from './informer-types.ts';
import { listQuery, nameOf } from './rest-client.ts';

export interface InformerOptions {
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  /**
   * True for resources that change only by heartbeats (leases). Their events do not keep the cluster from being idle.
   */
  readonly background?: boolean;
  /** Gets the message of each list that the API server rejects with 403, for the program's log. */
  readonly onForbidden?: (message: string) => void;
}

/** An informer for the code that starts it. All others get the interface Informer. */
export interface StartableInformer<T extends KubeObject = KubeObject> extends Informer<T> {
  /** Starts to list and watch. A second call does nothing. The default cause is the start of the process. */
  start(cause?: Context): void;
  /** Ends the watch for good. */
  stop(): void;
  /** Removes all objects, as if they were deleted. */
  clear(ctx: Context): void;
  /** Uses another version of the same resource from the next request on. */
  moveTo(kind: Kind<T>): void;
  waitForSync(): Task<void>;
}

export function createInformer<T extends KubeObject>(
  sim: Sim,
  client: Client,
  kind: Kind<T>,
  options: InformerOptions = {},
): StartableInformer<T> {
  return new ListingInformer(sim, client, kind, options);
}

/**
 * How a watch ended. After `resume` it continues from the last revision. After the other two, the informer waits and
 * lists again.
 */
type WatchEnd = 'resume' | 'relist' | 'unreachable';

const WATCH_QUERY = { watch: 'true', allowWatchBookmarks: 'true' } as const;
const VERBS = { ADDED: 'added', MODIFIED: 'modified', DELETED: 'deleted' } as const;

const backoffFirstMs = 800;
const backoffMostMs = 30_000;
/**
 * After this many failed attempts (about three minutes), retries become background work, so that the cluster can be
 * idle.
 */
const attemptsInForeground = 9;
/** A watch that lasted this long resets the count of failures. */
const heldUs = 120_000_000;
/** If the server closes a watch sooner than this, it counts as a failure. */
const tooSoonUs = 1_000_000;

/** The cause of reopening a watch that the server closed after its normal duration. */
const routine: Context = { span: 0, background: true };

class ListingInformer<T extends KubeObject> implements StartableInformer<T> {
  kind: Kind<T>;
  readonly #sim: Sim;
  readonly #client: Client;
  readonly #options: InformerOptions;
  readonly #store = new InformerStore<T>();
  readonly #handlers: InformerHandlers<T>[] = [];
  readonly #firstSync = new Promised<void>();
  #started = false;
  #isStopped = false;
  #watchEnd: Promised<WatchEnd> | undefined;
  /** Newest revision seen. Empty before the first list. */
  #revision = '';
  #lastListed: Context;
  /** The cause of the next list: first the start of this process, later the step that broke the watch. */
  #why: Context;
  #lostBy: Context | undefined = undefined;

  constructor(sim: Sim, client: Client, kind: Kind<T>, options: InformerOptions) {
    this.#sim = sim;
    this.#client = client;
    this.kind = kind;
    this.#options = options;
    this.#why = sim.startedBy;
    this.#lastListed = { span: sim.startedBy.span, background: true };
  }

  get lostBy(): Context | undefined {
    return this.#lostBy;
  }

  get synced(): boolean {
    return this.#firstSync.settled || isUnused(this.#sim, this.kind);
  }

  get size(): number {
    return this.#store.size;
  }

  get(key: string): T | undefined {
    return this.#store.get(key);
  }

  list(): Iterable<T> {
    return this.#store.list();
  }

  byIndex(index: string, value: string): readonly T[] {
    return this.#store.byIndex(index, value);
  }

  addIndex(name: string, values: (object: T) => readonly string[]): void {
    this.#store.addIndex(name, values);
  }

  handle(handlers: InformerHandlers<T>): void {
    this.#handlers.push(handlers);
    for (const object of this.#store.list()) handlers.add?.(object, this.#lastListed);
  }

  start(cause?: Context): void {
    if (this.#started) return;
    this.#started = true;
    const begin = (why = this.#why): void => {
      this.#why = why;
      this.#sim.spawn(this.#run());
    };
    if (isUnused(this.#sim, this.kind)) onFirstUse(this.#sim, this.kind, begin);
    else begin(cause);
  }

  stop(): void {
    this.#isStopped = true;
    this.#watchEnd?.settle('unreachable');
  }

  clear(ctx: Context): void {
    this.#replace([], ctx);
  }

  moveTo(kind: Kind<T>): void {
    this.kind = kind;
  }

  waitForSync(): Task<void> {
    return isUnused(this.#sim, this.kind) ? finished(undefined) : this.#firstSync.wait();
  }

  *#run(): Task<void> {
    const { clock, rng } = this.#sim;
    let failures = 0;
    while (!this.#isStopped) {
      if (yield* this.#listAll(failures)) {
        const beganUs = clock.nowUs;
        let end: WatchEnd = 'resume';
        while (end === 'resume' && !this.#isStopped) {
          const openedUs = clock.nowUs;
          end = yield* this.#watch();
          if (end === 'resume' && clock.nowUs - openedUs < tooSoonUs) end = 'unreachable';
        }
        if (clock.nowUs - beganUs > heldUs) failures = 0;
      }
      if (this.#isStopped) return;
      const backoffMs = Math.min(backoffFirstMs * 2 ** failures, backoffMostMs);
      yield* sleep(this.#sim, backoffMs * (1 + rng.unit()), failures >= attemptsInForeground);
      failures += 1;
    }
  }

  /** Lists all objects. Returns false if that failed. */
  *#listAll(failures: number): Task<boolean> {
    const { trace } = this.#sim;
    const { kind } = this;
    const cause = { span: this.#why.span, background: failures >= attemptsInForeground };
    const span = trace.start('watch', failures > 0 ? afterRepair(this.#sim, cause) : cause, {
      object: kind.collection,
      verb: 'list',
    });
    // The first list may come from the server's cache. Later lists must not be older than what the informer has already
    // seen.
    const listed = yield* this.#client.list(
      span,
      kind,
      this.#revision === '' ? { resourceVersion: '0', ...this.#options } : this.#options,
    );
    if (!listed.ok) {
      const { message, reason, code } = listed.status;
      trace.end(span, { ...listFailed({ message: message ?? reason }), code });
      if (code === 403) this.#options.onForbidden?.(message ?? '');
      // An older API server, or one with the gate off, lacks the kind. That must not block the whole process.
      if (code === 404 && kind.needs !== undefined) this.#firstSync.settle();
      return false;
    }
    this.#revision = listed.value.metadata.resourceVersion;
    this.#lostBy = undefined;
    // The changes in a list count as foreground, even if the list itself was a background retry.
    this.#lastListed = { span: span.span, background: this.#options.background === true };
    this.#replace(listed.value.items, afterRepair(this.#sim, this.#lastListed));
    const revision = Number(this.#revision);
    const { rule, facts } = listRead({ count: listed.value.items.length, plural: kind.plural, revision });
    trace.end(span, { rule, facts, revision });
    this.#firstSync.settle();
    return true;
  }

  /** Watches from the last revision until the watch ends. */
  *#watch(): Task<WatchEnd> {
    const ended = (this.#watchEnd = new Promised<WatchEnd>());
    const { kind } = this;
    const query = Object.assign(listQuery({ resourceVersion: this.#revision, ...this.#options }), WATCH_QUERY);
    // Simplified: upstream's informers get a bookmark each minute. Here these would be a fifth of all events of an idle
    // cluster.
    const request = { method: 'GET', path: pathOf(kind, this.#options.namespace), query, onlyResumes: true } as const;
    const stream = this.#client.transport.watch(request, routine, {
      opened(response) {
        if (response.code !== 200) ended.settle(response.code === 410 ? 'relist' : 'unreachable');
      },
      event: (event, ctx) => {
        if (ended.settled) return;
        if (event.type === 'ERROR') ended.settle(event.object.code === 410 ? 'relist' : 'unreachable');
        else this.#deliver(event as WatchEvent<T>, ctx);
      },
      closed: (fault, cause) => {
        if (!ended.settled) this.#lostBy = cause;
        ended.settle(fault === undefined ? 'resume' : 'unreachable');
      },
    });
    const end = yield* ended.wait();
    stream.cancel();
    this.#why = this.#lostBy ?? routine;
    return end;
  }

  #deliver(event: WatchEvent<T>, cause: Context): void {
    if (event.type === 'ERROR') return;
    this.#revision = event.object.metadata.resourceVersion;
    if (event.type === 'BOOKMARK') return;
    const { namespace, name } = event.object.metadata;
    const { trace } = this.#sim;
    const from =
      this.#options.background === true && !cause.background ? { span: cause.span, background: true } : cause;
    const span = trace.start('watch', afterRepair(this.#sim, from), {
      object: nameOf(this.kind, namespace, name),
      verb: VERBS[event.type],
    });
    if (event.type === 'DELETED') this.#remove(keyOf(event.object), event.object, span);
    else this.#put(event.object, span);
    trace.end(span, { revision: Number(this.#revision) });
  }

  #replace(items: readonly T[], ctx: Context): void {
    const known = [...this.#store.list()].map(keyOf);
    // The first list of a large cluster is a good part of its start, and has nothing to compare.
    if (known.length === 0) return items.forEach((listed) => this.#put(withType(this.kind, listed), ctx));
    const present = new Set<string>();
    for (const listed of items) {
      const item = withType(this.kind, listed);
      const key = keyOf(item);
      present.add(key);
      if (this.#store.get(key)?.metadata.resourceVersion !== item.metadata.resourceVersion) this.#put(item, ctx);
    }
    for (const key of known) if (!present.has(key)) this.#remove(key, undefined, ctx);
  }

  #put(object: T, ctx: Context): void {
    const previous = this.#store.put(object);
    for (const handler of this.#handlers) {
      if (previous === undefined) handler.add?.(object, ctx);
      else handler.update?.(object, previous, ctx);
    }
  }

  #remove(key: string, last: T | undefined, ctx: Context): void {
    const previous = this.#store.remove(key);
    if (previous === undefined) return;
    for (const handler of this.#handlers) handler.delete?.(last ?? previous, ctx);
  }
}

/** Objects in a list may lack apiVersion and kind. This adds them, because readers of an informer rely on them. */
function withType<T extends KubeObject>(kind: Kind<T>, object: T): T {
  return object.kind === kind.kind ? object : { ...object, apiVersion: kind.apiVersion, kind: kind.kind };
}
