// The method Watch of etcd's API: many watches on one stream. A watch whose client reads too slowly is not buffered. It
// continues from the store's history later, or ends as compacted.
// Models server/etcdserver/api/v3rpc/watch.go and server/storage/mvcc/watchable_store.go.
import { type EtcdReply, isDeletion, type WatchFrame, type WatchRequest, type WatchResult } from '../etcd/api.ts';
import type { Stream, Task, Timer } from '../../base/sim/sim.ts';
import { CONFIRM_BYTES, MAX_REQUEST_BYTES, TOO_MANY_REQUESTS } from './call-types.ts';
import { errorOf, type MemberClient, type RpcError } from './member-client.ts';
import { type Bytes, EVENT_TYPES, type Int64, type Message } from './messages.ts';
import { keyValueOf, storedRange } from './stored-values.ts';
import { encode } from './wire.ts';

/** The id of a response that is for no single watch. */
const NO_WATCH = -1;
const MAX_WATCHES = 10_000;
const WINDOW_BYTES = 4 * CONFIRM_BYTES;
/** --watch-progress-notify-interval, as kubeadm sets it. */
const PROGRESS_US = 5_000_000;

interface Watch {
  readonly id: Int64;
  readonly options: Message<'WatchCreate'>;
  /** The client has all events before this revision. */
  nextRevision: number;
  /** Undefined while the watch waits for its client. */
  stream: Stream | undefined;
  isQuiet: boolean;
  /** What to do with the member's answers to questions about its progress, oldest first. */
  onProgress: ((revision: number) => void)[];
}

export class WatchStream {
  readonly #client: MemberClient;
  readonly #respond: (response: Bytes) => void;
  readonly #fail: (error: RpcError) => void;
  readonly #watches = new Map<Int64, Watch>();
  #nextId = 0;
  #unconfirmedBytes = 0;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(client: MemberClient, respond: (response: Bytes) => void, fail: (error: RpcError) => void) {
    this.#client = client;
    this.#respond = respond;
    this.#fail = fail;
  }

  *take({ create, cancel, progress }: Message<'WatchRequest'>): Task<void> {
    const { revision } = yield* this.#client.status();
    if (this.#isClosed) return;
    if (create !== undefined) this.#create(create, revision);
    else if (cancel !== undefined) this.#cancel(cancel.watch_id ?? 0, {});
    else if (progress !== undefined) this.#reportProgress(revision);
  }

  confirm(takenBytes: number): void {
    this.#unconfirmedBytes -= takenBytes;
    if (this.#unconfirmedBytes >= WINDOW_BYTES) return;
    for (const watch of this.#watches.values()) if (watch.stream === undefined) this.#open(watch);
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    for (const { stream } of this.#watches.values()) stream?.cancel();
    this.#watches.clear();
  }

  #create(options: Message<'WatchCreate'>, revision: number): void {
    const { watch_id: chosen = 0, start_revision: start = 0 } = options;
    const problem = this.#problemOf(options);
    if (problem !== undefined)
      return this.#send({ watch_id: NO_WATCH, created: true, canceled: true, cancel_reason: problem });
    if (chosen === 0) while (this.#watches.has(this.#nextId)) this.#nextId++;
    const id = chosen === 0 ? this.#nextId++ : chosen;
    const watch: Watch = {
      id,
      options,
      nextRevision: start > 0 ? start : revision + 1,
      stream: undefined,
      isQuiet: true,
      onProgress: [],
    };
    this.#watches.set(id, watch);
    this.#send({ watch_id: id, created: true });
    this.#open(watch);
    if (options.progress_notify === true) this.#timer ??= this.#notifyLater();
  }

  #problemOf(options: Message<'WatchCreate'>): string | undefined {
    const { key, end } = storedRange(options);
    const { watch_id: id = 0, start_revision: start = 0 } = options;
    if (start < 0) return 'etcdserver: mvcc: required revision has been compacted';
    if (end !== undefined && key >= end) return 'mvcc: watcher range is empty';
    if (id !== 0 && this.#watches.has(id)) return 'mvcc: duplicate watch ID provided on the WatchStream';
    return this.#watches.size >= MAX_WATCHES ? TOO_MANY_REQUESTS.message : undefined;
  }

  #open(watch: Watch): void {
    const { sim, address, ctx, requireLeader } = this.#client;
    const range = storedRange({ ...watch.options, key: watch.options.key ?? '\0' });
    const request: WatchRequest = {
      op: 'watch',
      ...range,
      startRevision: watch.nextRevision,
      isDetailed: true,
      requireLeader,
    };
    watch.onProgress = [];
    watch.stream = sim.net.stream<EtcdReply<WatchResult>, WatchFrame>(address, request, ctx, {
      reply: (reply) => {
        if (reply.ok) return;
        if (reply.error.reason !== 'compacted') return this.#fail(errorOf(reply.error));
        this.#cancel(watch.id, { compact_revision: reply.error.compactRevision });
      },
      frame: (frame) =>
        frame.events.length === 0 ? watch.onProgress.shift()?.(frame.revision) : this.#deliver(watch, frame),
      // The member has lost its leader, or has replaced its history. A new request finds out which.
      close: (fault) => (fault === undefined ? this.#open(watch) : this.#fail(this.#client.unreachable(fault))),
    });
  }

  /** A response ends only where a revision ends. */
  #deliver(watch: Watch, { events, previous, revision }: WatchFrame): void {
    const { filters = [], prev_kv: wantsPrevious = false } = watch.options;
    let batch: Message<'Event'>[] = [];
    let bytes = 0;
    for (const [at, version] of events.entries()) {
      if (this.#unconfirmedBytes >= WINDOW_BYTES) {
        watch.stream?.cancel();
        watch.stream = undefined;
        return;
      }
      const type = EVENT_TYPES.indexOf(isDeletion(version) ? 'DELETE' : 'PUT');
      // The filters NOPUT and NODELETE have the numbers of the types that they exclude.
      if (!filters.includes(type)) {
        const before = wantsPrevious ? previous?.[at] : undefined;
        const event = { type, kv: keyValueOf(version), prev_kv: before && keyValueOf(before) };
        batch.push(event);
        bytes += bytesOf(event);
      }
      const next = events[at + 1];
      if (next !== undefined && (next.modRevision === version.modRevision || bytes < CONFIRM_BYTES)) continue;
      watch.nextRevision = version.modRevision + 1;
      if (batch.length > 0) this.#sendEvents(watch, batch, revision);
      batch = [];
      bytes = 0;
    }
  }

  #sendEvents(watch: Watch, events: readonly Message<'Event'>[], revision: number): void {
    watch.isQuiet = false;
    let start = 0;
    let bytes = 0;
    for (const [at, event] of watch.options.fragment === true ? events.entries() : []) {
      if (at > start && bytes + bytesOf(event) > MAX_REQUEST_BYTES) {
        this.#send({ watch_id: watch.id, fragment: true, events: events.slice(start, at) }, revision);
        [start, bytes] = [at, 0];
      }
      bytes += bytesOf(event);
    }
    this.#send({ watch_id: watch.id, events: events.slice(start) }, revision);
  }

  #cancel(id: Int64, why: Message<'WatchResponse'>): void {
    const watch = this.#watches.get(id);
    if (watch === undefined) return;
    watch.stream?.cancel();
    this.#watches.delete(id);
    this.#send({ ...why, watch_id: id, canceled: true });
  }

  /** Reports a revision only when no watch of the stream has an earlier event left to send. */
  #reportProgress(revision: number): void {
    let missing = this.#watches.size;
    if (missing === 0) this.#send({ watch_id: NO_WATCH });
    for (const watch of this.#watches.values())
      this.#askProgress(watch, () => void (--missing === 0 && this.#send({ watch_id: NO_WATCH }, revision)));
  }

  #notifyLater(): Timer {
    return this.#client.sim.clock.after(PROGRESS_US, true, () => {
      this.#timer = this.#notifyLater();
      for (const watch of this.#watches.values()) {
        if (watch.options.progress_notify === true && watch.isQuiet && this.#unconfirmedBytes < WINDOW_BYTES)
          this.#askProgress(watch, (revision) => this.#send({ watch_id: watch.id }, revision));
        watch.isQuiet = true;
      }
    });
  }

  #askProgress(watch: Watch, take: (revision: number) => void): void {
    if (watch.stream === undefined) return;
    watch.onProgress.push(take);
    watch.stream.write('progress', { span: this.#client.ctx.span, background: true });
  }

  #send(response: Message<'WatchResponse'>, revision?: number): void {
    const bytes = encode('WatchResponse', { header: this.#client.header(revision), ...response });
    this.#unconfirmedBytes += bytes.length;
    this.#respond(bytes);
  }
}

function bytesOf({ kv, prev_kv: previous }: Message<'Event'>): number {
  return [kv, previous].reduce((sum, version) => sum + (version?.key?.length ?? 0) + (version?.value?.length ?? 0), 0);
}
