// Finds what the cluster did by itself: autoscaling, restarts, changes of readiness, runs of CronJobs and evictions.
// It reads the stored writes when a user asks, and each only once. So it adds nothing to the cost of a write.
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Micros, SpanId } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
import { podChangeOf } from '../../components/node/kubelet/decisions.ts';
import type { TraceReader } from '../../explain/view-model/span-row.ts';
import type { StoredChange, StoreObserver } from './observe-store.ts';

const MAX_CAUSES = 3;
const AT_ONCE_US = 1_000_000;
const MAX_ENTRIES = 100;
/** One look reads only so many of the newest writes. */
const MAX_WRITES = 20_000;
const SCALED: ReadonlySet<string> = new Set(['deployments', 'statefulsets', 'replicasets', 'replicationcontrollers']);

interface Entry {
  /** The work of the component, the first time. */
  readonly root: SpanId;
  readonly title: string;
  readonly startUs: Micros;
  /** Equal for the same work on the pods of one workload. */
  readonly topic: string;
  times: number;
}

export class OwnWork {
  readonly #trace: TraceReader;
  readonly #store: StoreObserver;
  readonly #entries: Entry[] = [];
  /** The pods that were ready, and no longer are. */
  readonly #unready = new Set<string>();
  #revision = 0;

  constructor(trace: TraceReader, store: StoreObserver) {
    this.#trace = trace;
    this.#store = store;
  }

  /** Repeats share an entry until the user's next change. `changesUs` are the instants of those. */
  newestFirst(changesUs: readonly Micros[]): readonly Readonly<Entry>[] {
    for (const change of this.#store.changesSince(Math.max(this.#revision, this.#store.revision - MAX_WRITES))) {
      const found = this.#recognise(change);
      const work = found && this.#decisive(this.#workBehind(change.span));
      if (found === undefined || work === undefined || work.kind === 'input') continue;
      const same = this.#entries.findLast(({ topic }) => topic === found.topic);
      const isRepeat =
        same && this.#trace.get(same.root) && !changesUs.some((us) => us > same.startUs && us <= work.startUs);
      if (same && isRepeat) same.times++;
      else if (this.#entries.push({ ...found, root: work.id, startUs: work.startUs, times: 1 }) > MAX_ENTRIES)
        this.#entries.shift();
    }
    this.#revision = this.#store.revision;
    return this.#entries.toReversed();
  }

  /** The title of the entry with this root, if it has been listed. */
  titleOf(root: SpanId): string | undefined {
    return this.#entries.find((entry) => entry.root === root)?.title;
  }

  #recognise({ object, plural, revision, next, span }: StoredChange): Pick<Entry, 'title' | 'topic'> | undefined {
    if (next === undefined) return void this.#unready.delete(object);
    const before = (): KubeObject | undefined => this.#store.versionsAround(object, revision).before;
    const { name, ownerReferences } = next.metadata;
    const owner = ownerReferences?.[0];
    if (plural === 'pods') {
      const verb = this.#podChange(object, next as Pod, before() as Pod | undefined, span);
      return verb && { title: `${verb} Pod ${name}`, topic: `${verb} ${owner?.uid ?? object}` };
    }
    if (plural === 'jobs' && owner?.kind === 'CronJob' && before() === undefined)
      return { title: `run CronJob ${owner.name}`, topic: owner.uid };
    if (!SCALED.has(plural) || this.#workBehind(span)?.component !== 'horizontal-pod-autoscaler') return undefined;
    const { replicas } = (next as { readonly spec?: { readonly replicas?: number } }).spec ?? {};
    return { title: `autoscale ${next.kind} ${name} to ${replicas}`, topic: `${object} ${replicas}` };
  }

  #podChange(
    object: string,
    pod: Pod,
    before: Pod | undefined,
    commit: SpanId,
  ): 'evict' | 'restart' | 'unready' | 'ready' | undefined {
    if (before === undefined || isEvicted(before)) return undefined;
    if (isEvicted(pod)) return this.#followsInput(commit) ? undefined : 'evict';
    if (pod.metadata.deletionTimestamp !== undefined) return undefined;
    if (restartsOf(pod) > restartsOf(before)) return 'restart';
    if (holds(pod, 'Ready')) return this.#unready.delete(object) ? 'ready' : undefined;
    // A container that has ended is told by its restart.
    if (!holds(before, 'Ready') || pod.status?.containerStatuses?.some(({ state }) => state?.running === undefined))
      return undefined;
    // Pods also count as unready while their node is down or starting, although no probe has failed.
    const work = this.#decisive(this.#workBehind(commit));
    if (work?.kind !== 'sync' || podChangeOf(work.end) !== 'unready') return undefined;
    this.#unready.add(object);
    return 'unready';
  }

  /** What a user's action causes at once is part of that action. */
  #followsInput(commit: SpanId): boolean {
    let span = this.#trace.get(commit);
    const fromUs = (span?.startUs ?? 0) - AT_ONCE_US;
    for (; span !== undefined && span.startUs >= fromUs; span = this.#trace.get(span.cause))
      if (span.kind === 'input') return true;
    return false;
  }

  /** A kubelet reports a restart in the pass after the one that began it. */
  #decisive(work: SpanRecord | undefined): SpanRecord | undefined {
    if (work?.kind !== 'sync') return work;
    let span: SpanRecord | undefined = work;
    for (let left = MAX_CAUSES; span !== undefined && left > 0; left--, span = this.#trace.get(span.cause))
      if (span.object === work.object && podChangeOf(span.end) !== undefined) return span;
    return work;
  }

  #workBehind(commit: SpanId): SpanRecord | undefined {
    let span = this.#trace.get(commit);
    while (span?.kind === 'commit' || span?.kind === 'serve') span = this.#trace.get(span.cause);
    return span?.kind === 'request' ? (this.#trace.get(span.cause) ?? span) : undefined;
  }
}

function holds({ status }: Pod, condition: string): boolean {
  return status?.conditions?.some((each) => each.type === condition && each.status === 'True') === true;
}

function isEvicted(pod: Pod): boolean {
  return pod.status?.reason === 'Evicted' || holds(pod, 'DisruptionTarget');
}

function restartsOf({ status }: Pod): number {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].reduce(
    (sum, { restartCount }) => sum + restartCount,
    0,
  );
}
