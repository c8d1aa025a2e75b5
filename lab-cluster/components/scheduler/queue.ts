// Keeps the pods that need a node in groups: ready to be scheduled (active), waiting after a failure (backoff), or
// waiting for a change of the cluster (unschedulable). It decides only their order, not their nodes.
// Models pkg/scheduler/backend/queue: scheduling_queue.go, active_queue.go and backoff_queue.go.
import { alongWith } from '../../base/sim/further-causes.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { Context, Micros, Sim, SpanId, Timer } from '../../base/sim/sim.ts';
import { QueueRecorder, type Turn } from '../client/queue-records.ts';
import { type ChangeDetail, type ClusterChange, definePlugin, type SchedulerPlugin } from './framework.ts';

export interface QueuedPod {
  pod: Pod;
  /** The cause of the next attempt: the pod's creation, or the change after which it may fit. */
  ctx: Context;
  attempts: number;
  /** The plugins that rejected the pod at the last attempt. */
  rejectedBy: ReadonlySet<SchedulerPlugin>;
  /** When the pod arrived, or when the last attempt failed. */
  sinceUs: Micros;
  /** The end of the waiting time after a failure. */
  readyUs: Micros;
  readonly order: number;
  /** The record of its latest stay in the queue. */
  turn: Turn | undefined;
}

/** How long a pod waits after its first failure, and at most. */
export interface BackOffTimes {
  readonly firstUs: Micros;
  readonly maxUs: Micros;
}

export const defaultBackOff: BackOffTimes = { firstUs: 1_000_000, maxUs: 10_000_000 };
/** Pods whose back-off ends in the same second are ordered by priority. */
const BACK_OFF_WINDOW_US = 1_000_000;
/** The time after which a pod is tried again without a relevant change. */
const FLUSH_US = 300_000_000;

const noPlugins: ReadonlySet<SchedulerPlugin> = new Set();
/**
 * Stands for the plugins of a pod that found no nodes at all. Simplified: upstream tries such pods again and again,
 * although only a new node can help.
 */
const needsNode: ReadonlySet<SchedulerPlugin> = new Set([definePlugin({ name: '', retriedAfter: ['node-added'] })]);

/** `failed`: the attempt ended with an error, so the whole back-off time must pass. */
type Place = 'active' | 'backoff' | 'failed' | 'unschedulable';

export class SchedulingQueue {
  /** For observers. Its keys are the UIDs of pods. */
  readonly records: QueueRecorder;
  readonly #sim: Sim;
  readonly #wake: () => void;
  readonly #backOff: BackOffTimes;
  /** Entries before `#activeFrom` were taken and are undefined. */
  readonly #active: (QueuedPod | undefined)[] = [];
  #activeFrom = 0;
  readonly #places = new Map<string, { readonly queued: QueuedPod; place: Place }>();
  /** In the order in which they are taken. */
  readonly #waiting: QueuedPod[] = [];
  /** The unschedulable pods, by the plugins that rejected them. */
  readonly #rejected = new Map<SchedulerPlugin, Map<string, QueuedPod>>();
  readonly #flushes = new Map<string, Timer>();
  /** The uids of pods whose victims are being deleted. */
  readonly #held = new Set<string>();
  #nextOrder = 0;

  /** Calls `wake` when a pod can be taken. */
  constructor(sim: Sim, wake: () => void, backOff: BackOffTimes = defaultBackOff) {
    this.records = new QueueRecorder(sim);
    this.#sim = sim;
    this.#wake = wake;
    this.#backOff = backOff;
  }

  get size(): number {
    return this.#places.size;
  }

  /** Adds or updates a pod without a node. */
  put(pod: Pod, ctx: Context): void {
    const { uid } = pod.metadata;
    const known = this.#places.get(uid);
    if (known === undefined) {
      const { nowUs } = this.#sim.clock;
      this.#activate({
        pod,
        ctx,
        attempts: 0,
        rejectedBy: noPlugins,
        sinceUs: nowUs,
        readyUs: 0,
        order: this.#nextOrder++,
        turn: undefined,
      });
      return;
    }
    const changed =
      pod.metadata.generation !== known.queued.pod.metadata.generation ||
      !deepEqual(pod.metadata.labels, known.queued.pod.metadata.labels);
    known.queued.pod = pod;
    if (changed) this.#retry(known.queued, ctx);
  }

  remove(podUid: string): void {
    this.#held.delete(podUid);
    const known = this.#places.get(podUid);
    if (known === undefined) return;
    this.#leave(known.queued, known.place);
    this.#places.delete(podUid);
    this.records.close(podUid, this.#sim.clock.nowUs, known.queued.ctx);
  }

  /**
   * Removes and returns the next pod, or undefined if there is none. Pods in back-off are taken early if no other pod
   * is waiting.
   */
  take(): QueuedPod | undefined {
    const { nowUs } = this.#sim.clock;
    while ((this.#waiting[0]?.readyUs ?? Infinity) <= nowUs) this.#insert(this.#waiting.shift() as QueuedPod);
    while (this.#activeFrom < this.#active.length) {
      const queued = this.#active[this.#activeFrom] as QueuedPod;
      this.#active[this.#activeFrom++] = undefined;
      if (this.#activeFrom > 1024 && this.#activeFrom * 2 > this.#active.length) this.#compact();
      const known = this.#places.get(queued.pod.metadata.uid);
      if (known?.queued !== queued || known.place !== 'active') continue;
      return this.#taken(queued);
    }
    const early = this.#waiting.shift();
    return early === undefined ? undefined : this.#taken(early);
  }

  /** For a pod that fits no node. It waits for a change that is relevant to the plugins that rejected it. */
  putUnschedulable(queued: QueuedPod, rejectedBy: ReadonlySet<SchedulerPlugin>): void {
    const { uid } = queued.pod.metadata;
    this.#fail(queued, 'unschedulable');
    queued.rejectedBy = rejectedBy.size === 0 ? needsNode : rejectedBy;
    for (const plugin of queued.rejectedBy) {
      const pods = this.#rejected.get(plugin) ?? new Map<string, QueuedPod>();
      pods.set(uid, queued);
      this.#rejected.set(plugin, pods);
    }
    const flush = this.#sim.clock.after(FLUSH_US, true, () =>
      this.#retry(queued, { span: queued.ctx.span, background: true }),
    );
    this.#flushes.set(uid, flush);
  }

  /** For a failure after the decision, like a rejected binding. The pod waits for its back-off time. */
  putFailed(queued: QueuedPod): void {
    const { uid } = queued.pod.metadata;
    this.#fail(queued, 'failed');
    this.#sim.clock.after(queued.readyUs - this.#sim.clock.nowUs, queued.ctx.background, () => {
      const known = this.#places.get(uid);
      if (known?.queued === queued && known.place === 'failed') this.#activate(queued);
    });
  }

  /**
   * Keeps an unschedulable pod from being tried while its victims are being deleted. Models the PreEnqueue of
   * DefaultPreemption.
   */
  hold(podUid: string): void {
    this.#held.add(podUid);
  }

  release(podUid: string): void {
    this.#held.delete(podUid);
  }

  /** Tries an unschedulable pod again without a change of the cluster. */
  retry(podUid: string, ctx: Context): void {
    const known = this.#places.get(podUid);
    if (known !== undefined) this.#retry(known.queued, ctx);
  }

  /**
   * Must be called when the cluster changes. Moves pods that were rejected by plugins for which the change is relevant.
   */
  change(change: ClusterChange, ctx: Context, objects: Omit<ChangeDetail, 'change'> = {}): void {
    const detail: ChangeDetail = { change, ...objects };
    const isTaint = changesTaints(detail);
    for (const [plugin, pods] of this.#rejected) {
      if (pods.size === 0 || !plugin.retriedAfter.includes(change)) continue;
      const always = plugin.mayHelp === undefined || (isTaint && plugin.judgesTaints !== true);
      for (const queued of [...pods.values()])
        if (always || plugin.mayHelp?.(queued.pod, detail)) this.#retry(queued, ctx);
    }
  }

  #retry(queued: QueuedPod, ctx: Context): void {
    const { uid } = queued.pod.metadata;
    if (this.#places.get(uid)?.place !== 'unschedulable' || this.#held.has(uid)) return;
    this.#leave(queued, 'unschedulable');
    // The event that first queued the pod stays a cause of each retry.
    queued.ctx = alongWith(ctx, queued.ctx.causes?.[0] ?? queued.ctx.span);
    if (queued.readyUs <= this.#sim.clock.nowUs) return this.#activate(queued);
    this.#recordQueued(queued);
    this.#places.set(uid, { queued, place: 'backoff' });
    insertSorted(this.#waiting, 0, queued, isReadyBefore);
    this.#wake();
  }

  #turnOf(queued: QueuedPod, cause?: SpanId): Turn {
    const { uid, namespace, name } = queued.pod.metadata;
    const turn = this.records.turnOf(uid, cause);
    turn.object ??= `pods/${namespace}/${name}`;
    return turn;
  }

  #recordQueued(queued: QueuedPod): void {
    this.#turnOf(queued, queued.ctx.span).queuedUs ??= this.#sim.clock.nowUs;
  }

  #activate(queued: QueuedPod): void {
    this.#recordQueued(queued);
    this.#insert(queued);
    this.#wake();
  }

  #insert(queued: QueuedPod): void {
    this.#places.set(queued.pod.metadata.uid, { queued, place: 'active' });
    insertSorted(this.#active, this.#activeFrom, queued, isMoreUrgent);
  }

  #fail(queued: QueuedPod, place: Place): void {
    queued.sinceUs = this.#sim.clock.nowUs;
    queued.readyUs = queued.sinceUs + backOffUs(queued.attempts, this.#backOff);
    this.#places.set(queued.pod.metadata.uid, { queued, place });
    const { sinceUs, readyUs, attempts: failures } = queued;
    this.#turnOf(queued).wait =
      place === 'unschedulable'
        ? { reason: place, sinceUs, dueUs: sinceUs + FLUSH_US, failures }
        : { reason: 'back-off', sinceUs, dueUs: readyUs, failures };
  }

  #taken(queued: QueuedPod): QueuedPod {
    this.#places.delete(queued.pod.metadata.uid);
    queued.attempts += 1;
    queued.turn = this.records.close(queued.pod.metadata.uid, this.#sim.clock.nowUs, queued.ctx);
    return queued;
  }

  #leave(queued: QueuedPod, place: Place): void {
    const { uid } = queued.pod.metadata;
    if (place === 'backoff') this.#waiting.splice(this.#waiting.indexOf(queued), 1);
    if (place !== 'unschedulable') return;
    for (const plugin of queued.rejectedBy) this.#rejected.get(plugin)?.delete(uid);
    this.#flushes.get(uid)?.cancel();
    this.#flushes.delete(uid);
  }

  #compact(): void {
    this.#active.splice(0, this.#activeFrom);
    this.#activeFrom = 0;
  }
}

function changesTaints({ change, node }: ChangeDetail): boolean {
  if (change !== 'node-changed' || node?.before === undefined || node.after === undefined) return false;
  const { before, after } = node;
  return (
    (before.spec.unschedulable ?? false) !== (after.spec.unschedulable ?? false) ||
    !deepEqual(before.spec.taints, after.spec.taints)
  );
}

/** Inserts from the end, because the place is almost always there. */
function insertSorted(
  list: (QueuedPod | undefined)[],
  from: number,
  queued: QueuedPod,
  isBefore: (one: QueuedPod, other: QueuedPod) => boolean,
): void {
  let at = list.length;
  while (at > from && isBefore(queued, list[at - 1] as QueuedPod)) at -= 1;
  if (at === list.length) list.push(queued);
  else list.splice(at, 0, queued);
}

/** By priority, then by the time of arrival or of the last failure. Models the plugin PrioritySort. */
function isMoreUrgent(one: QueuedPod, other: QueuedPod): boolean {
  const difference = priorityOf(one) - priorityOf(other);
  if (difference !== 0) return difference > 0;
  return one.sinceUs === other.sinceUs ? one.order < other.order : one.sinceUs < other.sinceUs;
}

function isReadyBefore(one: QueuedPod, other: QueuedPod): boolean {
  const [window, otherWindow] = [one, other].map(({ readyUs }) => Math.floor(readyUs / BACK_OFF_WINDOW_US)) as [
    number,
    number,
  ];
  return window === otherWindow ? isMoreUrgent(one, other) : window < otherWindow;
}

function priorityOf(queued: QueuedPod): number {
  return queued.pod.spec.priority ?? 0;
}

/** Doubled with each further failure. */
function backOffUs(attempts: number, { firstUs, maxUs }: BackOffTimes): Micros {
  return Math.min(firstUs * 2 ** Math.max(0, attempts - 1), maxUs);
}
