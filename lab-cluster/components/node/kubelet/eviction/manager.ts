// Ends pods when their node runs out of memory, disk space or process numbers, and reports the pressure in the node's
// conditions.
// Models pkg/kubelet/eviction/eviction_manager.go.
import { lastChange } from '../../../../base/sim/last-changes.ts';
import { alongWith } from '../../../../base/sim/further-causes.ts';
import { nodeReference } from '../../node-reference.ts';
import { qosClassOfPod } from '../../../../api/core/pod/pod-resources.ts';
import { toleratesAny } from '../../../../api/core/pod/placement.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { Context, Micros, Task } from '../../../../base/sim/sim.ts';
import { sleep } from '../../../../base/sim/task.ts';
import { nodeDiskBytes } from '../../disk-use.ts';
import { systemsOf } from '../../runtime/container-systems.ts';
import type { Eviction, Refusal } from '../refusals.ts';
import type { Kubelet, PodWorker } from '../kubelet-state.ts';
import { durationUs, unreserved } from '../settings.ts';
import { ImageCollector } from './image-collector.ts';
import { observe, useOfPods, volumeBytes } from './node-use.ts';
import { crossed, type Observations, type Pressure, pressureOf, type Threshold, thresholdsOf } from './signals.ts';
import { evictionMessage, isCritical, storageLimitProblem, victimsOf } from './victims.ts';

const MONITOR_MS = 10_000;
const IMAGE_COLLECTION_US = 300_000_000;
/** How long the manager waits for the end of an evicted pod before it looks again. */
const CLEANUP_SECONDS = 30;
/** `immediateEvictionGracePeriodSeconds`. */
const IMMEDIATE_MS = 1_000;
const MEMORY_TAINT = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' } as const;

export class EvictionManager {
  readonly #kubelet: Kubelet;
  readonly #thresholds: readonly Threshold[];
  readonly #transitionUs: Micros;
  readonly #images: ImageCollector;
  /** When each threshold was last crossed. The condition stays for the transition period, so that it does not flap. */
  readonly #crossedUs = new Map<Pressure, Micros>();
  /** Since when each threshold is crossed without a break. */
  #sinceUs: ReadonlyMap<Threshold, Micros> = new Map();
  readonly #memory: string;
  #imagesCheckedUs: Micros;
  /** What the node was like at the last check. */
  #checked = { syncCount: -1, diskBytes: 0 };

  constructor(kubelet: Kubelet, onImagesRemoved: () => void) {
    const { settings } = kubelet;
    this.#memory = unreserved(settings, 'memory', kubelet.options.capacity?.memory);
    this.#kubelet = kubelet;
    this.#thresholds = thresholdsOf(settings);
    this.#transitionUs = durationUs(settings.evictionPressureTransitionPeriod);
    this.#images = new ImageCollector(kubelet, onImagesRemoved);
    this.#imagesCheckedUs = kubelet.sim.clock.nowUs;
  }

  get pressures(): readonly Pressure[] {
    if (this.#crossedUs.size === 0) return [];
    const { nowUs } = this.#kubelet.sim.clock;
    return [...this.#crossedUs]
      .filter(([, atUs]) => atUs === nowUs || nowUs - atUs < this.#transitionUs)
      .map(([pressure]) => pressure);
  }

  *run(start: Context): Task<void> {
    const { sim } = this.#kubelet;
    const ctx: Context = { span: start.span, background: true };
    for (;;) {
      yield* sleep(sim, MONITOR_MS, true);
      if (sim.clock.nowUs - this.#imagesCheckedUs >= IMAGE_COLLECTION_US) yield* this.#collectImages(ctx);
      if (this.#isUnchanged()) continue;
      for (let victim = yield* this.#check(ctx); victim !== undefined; victim = yield* this.#check(ctx)) {
        for (let second = 0; second < CLEANUP_SECONDS && victim.stage !== 'stopped'; second++)
          yield* sleep(sim, 1000, true);
      }
    }
  }

  /** Whether a new pod may start while the node is under pressure. Models Admit. */
  refuse(pod: Pod): Refusal | undefined {
    const { pressures } = this;
    if (pressures.length === 0 || isCritical(pod)) return undefined;
    const isMemoryOnly = pressures.every((pressure) => pressure === 'MemoryPressure');
    const mayUseMemory = qosClassOfPod(pod) !== 'BestEffort' || toleratesAny(pod.spec.tolerations ?? [], MEMORY_TAINT);
    if (isMemoryOnly && mayUseMemory) return undefined;
    return { reason: 'Evicted', message: `The node had condition: [${pressures.join(' ')}]. ` };
  }

  *#collectImages(ctx: Context): Task<void> {
    this.#imagesCheckedUs = this.#kubelet.sim.clock.nowUs;
    const problem = yield* this.#images.collect(ctx);
    if (problem !== undefined) this.#recordNodeEvent(ctx, 'FreeDiskSpaceFailed', problem);
  }

  /**
   * Servers without processes use the same all the time. So a node with only those needs no check that visits each pod.
   */
  #isUnchanged(): boolean {
    const { sim, syncCount } = this.#kubelet;
    const [last, diskBytes] = [this.#checked, nodeDiskBytes(sim.machine)];
    if (last.syncCount === syncCount && last.diskBytes === diskBytes)
      return this.#sinceUs.size + systemsOf(sim.machine).size === 0;
    this.#checked = { syncCount, diskBytes };
    return false;
  }

  #observe(): Observations {
    return observe(this.#kubelet.sim.machine, this.#memory);
  }

  /** Evicts at most one pod, and returns it. */
  *#check(ctx: Context): Task<PodWorker | undefined> {
    const greedy = this.#evictGreedy(ctx);
    if (greedy !== undefined) return greedy;
    let seen = this.#observe();
    const { nowUs } = this.#kubelet.sim.clock;
    const fresh = crossed(this.#thresholds, seen, false);
    if (fresh.length + this.#sinceUs.size === 0) return undefined;
    // A threshold stays crossed until the minimum is reclaimed.
    const unresolved = crossed([...this.#sinceUs.keys()], seen, true);
    const all = this.#thresholds.filter((each) => fresh.includes(each) || unresolved.includes(each));
    this.#sinceUs = new Map(all.map((each) => [each, this.#sinceUs.get(each) ?? nowUs]));
    for (const { resource } of all) this.#crossedUs.set(pressureOf[resource], nowUs);
    const threshold = all.find((each) => nowUs - (this.#sinceUs.get(each) ?? nowUs) >= (each.graceUs ?? 0));
    if (threshold === undefined) return undefined;
    const { resource } = threshold;
    this.#recordNodeEvent(ctx, 'EvictionThresholdMet', `Attempting to reclaim ${resource}`);
    if (resource === 'ephemeral-storage') {
      yield* this.#images.remove(ctx, Number.POSITIVE_INFINITY, 0);
      seen = this.#observe();
      if (crossed([threshold], seen, true).length === 0) return undefined;
    }
    const active = [...this.#kubelet.workers.values()].filter(isActive);
    const [victim] = victimsOf(resource, useOfPods(this.#kubelet.sim.machine, active));
    const worker = active.find(({ pod }) => pod === victim?.pod);
    if (victim === undefined || worker === undefined) return undefined;
    const { sim } = this.#kubelet;
    const cause =
      resource === 'ephemeral-storage' ? alongWith(ctx, lastChange(sim, 'changed disk', sim.machine.name)) : ctx;
    return this.#evict(
      worker,
      { message: evictionMessage(victim, threshold, seen), resource, graceMs: this.#graceMs(threshold, worker.pod) },
      cause,
    );
  }

  /** Only a soft threshold leaves the pod time to end. */
  #graceMs({ graceUs }: Threshold, { spec: { terminationGracePeriodSeconds: own = 30 } }: Pod): number {
    if (graceUs === undefined) return IMMEDIATE_MS;
    const most = this.#kubelet.settings.evictionMaxPodGracePeriod;
    return Math.max(IMMEDIATE_MS, (most < 0 ? own : Math.min(own, most)) * 1000);
  }

  /** A pod with more files than its limits allow is evicted even if the disk has space. */
  #evictGreedy(ctx: Context): PodWorker | undefined {
    const { machine } = this.#kubelet.sim;
    const limited: PodWorker[] = [];
    for (const worker of this.#kubelet.workers.values())
      if (worker.hasStorageLimit && isActive(worker)) limited.push(worker);
    if (limited.length === 0) return undefined;
    for (const [index, use] of useOfPods(machine, limited).entries()) {
      const worker = limited[index];
      const problem =
        worker && storageLimitProblem(use, (volume) => volumeBytes(machine, worker.uid, volume), this.#kubelet.release);
      if (worker !== undefined && problem !== undefined && !isCritical(use.pod))
        return this.#evict(
          worker,
          { message: problem, resource: undefined, graceMs: IMMEDIATE_MS },
          alongWith(ctx, lastChange(this.#kubelet.sim, 'written file', worker.uid)),
        );
    }
    return undefined;
  }

  #evict(worker: PodWorker, eviction: Eviction, cause: Context): PodWorker {
    // Without a command or a fault behind it, the eviction continues the pod's own history.
    const ctx: Context = { ...(cause.causes ? cause : alongWith(cause, worker.wantedCtx.span)), background: false };
    this.#kubelet.recorder.event(ctx, worker.pod, 'Warning', 'Evicted', eviction.message);
    worker.evicted = eviction;
    this.#kubelet.sync(worker, ctx);
    return worker;
  }

  #recordNodeEvent(ctx: Context, reason: string, message: string): void {
    const { release, options, node, recorder } = this.#kubelet;
    recorder.event(ctx, nodeReference(release, options.nodeName, node?.metadata.uid), 'Warning', reason, message);
  }
}

function isActive({ stage, admitted, evicted }: PodWorker): boolean {
  return stage === 'active' && admitted && evicted === undefined;
}
