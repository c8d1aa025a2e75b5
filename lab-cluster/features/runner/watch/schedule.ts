// Reads what the simulation has scheduled for the containers of some workloads: probes, exits, and the ends of sleeps.
// All of that is background work, so a cluster is idle long before it happens.
import { isPodReady, lastingStatuses } from '../../../api/core/pod/readiness.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { slot } from '../../../base/sim/machine.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { ProbeKind, ProbeRecord } from '../../../components/node/pod-records.ts';
import type { ContainerRecord } from '../../../components/node/runtime/container-table.ts';
import { lifetimeUs } from '../../../components/node/runtime/program.ts';
import { mayEndAgain } from '../../../explain/judge/facts/pods/pod-restarted.ts';
import { restartsOf } from '../../../explain/judge/owned-pods.ts';
import { isLasting } from '../../../explain/view-model/problem-rows.ts';
import { lifetimeOf } from '../../../manifests/application/hazards/commands/lifetime.ts';
import { startLineOf } from '../../../manifests/application/hazards/reading/command-lines.ts';
import type { Sleep } from '../../../unix/system/running-process.ts';
import { storeKeyOf } from '../waiting.ts';
import type { MemoryWatch } from './memory-watch.ts';
import { type Pending, type PendingEvent, WATCH_LIMIT_SECONDS } from './pending.ts';
import { exitsOf, lateExitOf, probeResults, type WatchedContainer, watchedContainers } from './watched-containers.ts';

export interface WatchOptions {
  /** What a container would do later than this isn't waited for. It counts anew after a restart. Default: two hours. */
  readonly limitSeconds?: number;
  /** How long to follow a script that sleeps again and again, whatever that costs. Default: `LOOP_SECONDS`. */
  readonly loopSeconds?: number;
}

export interface Outlook {
  /** Something is worth waiting for. */
  readonly isBusy: boolean;
  /** What will stay open if the run ends now. */
  readonly pending: readonly Pending[];
}

/** `soon` is anything that is worth waiting for. */
type Upcoming = 'soon' | PendingEvent;

/** `endless`: the script never exits. `loop`: it sleeps in a loop that it may leave. */
type ScriptKind = 'endless' | 'loop' | 'other';

/** Simplified: what a loop does only after this time goes unnoticed, unless its memory grows. */
const LOOP_SECONDS: Readonly<Record<ScriptKind, number>> = { endless: 60, loop: 600, other: 600 };
/** A loop that sends many requests is followed for a shorter time. */
const MAX_LOOP_EVENTS = 15_000;
/** A script with more different sleeps than this computes their lengths. */
const MAX_SLEEP_LENGTHS = 8;
/** Authors mean a longer sleep, such as `sleep 999999`, to last for ever. */
const FOREVER_US = 7 * 86_400_000_000;
/** Enough for a script's next commands, or for the kubelet to report an exit and start the container again. */
const AFTERMATH_US = 15_000_000;
/** After so many exits, the judge can tell a crash loop from an accident. */
const MAX_EXITS = 2;
/** Memory that still grows after this time is a leak. */
const GROWTH_SECONDS = 1_800;

export class Schedule {
  readonly #cluster: Cluster;
  readonly #keys: readonly string[];
  readonly #memory: MemoryWatch;
  readonly #options: WatchOptions;
  readonly #sinceUs: Micros;
  readonly #sinceEvents: number;
  /**
   * By the id of a container: its first sleep of each length. A later one of the same length is another round of a
   * loop.
   */
  readonly #firstSleeps = new Map<string, Map<Micros, Sleep>>();

  constructor(cluster: Cluster, keys: readonly string[], memory: MemoryWatch, options: WatchOptions) {
    this.#cluster = cluster;
    this.#keys = keys;
    this.#memory = memory;
    this.#options = options;
    this.#sinceUs = cluster.nowUs;
    this.#sinceEvents = cluster.eventCount;
  }

  /** Call it regularly while the cluster runs. */
  look(): Outlook {
    this.#memory.look();
    let isBusy = false;
    const pending: Pending[] = [];
    for (const container of watchedContainers(this.#cluster, this.#keys)) {
      for (const event of this.#upcoming(container)) {
        if (event === 'soon') isBusy = true;
        else pending.push({ ...event, workload: container.workload, container: container.placed.container.name });
      }
    }
    return { isBusy, pending };
  }

  /** The judge already knows why the pod has failed, so nothing more is to be learned from it. */
  #hasFailed({ pod, workload }: WatchedContainer): boolean {
    if (isPodReady(pod) && restartsOf(pod) === 0) return false;
    return isLasting(this.#cluster.why(storeKeyOf(this.#cluster, workload)));
  }

  #upcoming(container: WatchedContainer): readonly Upcoming[] {
    const { running } = container;
    const exits = exitsOf(container).filter(({ atUs }) => atUs > this.#sinceUs);
    const hasJustExited = exits.some(({ atUs }) => this.#cluster.nowUs < atUs + AFTERMATH_US);
    if (hasJustExited && exits.length <= MAX_EXITS) return ['soon'];
    const lateExit = lateExitOf(container);
    if (lateExit !== undefined) return [{ type: 'restarts', afterUs: lateExit.ranUs }];
    if (running === undefined || exits.length >= MAX_EXITS) return [];
    if (this.#mayEndAgain(container, running)) return ['soon'];
    const upcoming = running.stopRequested === true ? (['soon'] as const) : this.#scheduled(container, running);
    return upcoming.length > 0 && this.#hasFailed(container) ? [] : upcoming;
  }

  #scheduled(container: WatchedContainer, running: ContainerRecord): readonly Upcoming[] {
    return [
      ...this.#exit(running),
      ...this.#script(container, running),
      ...(this.#cluster.nowUs < this.#lastWakeUp(running) + AFTERMATH_US ? (['soon'] as const) : []),
      ...this.#probe(container, running, 'liveness'),
      ...this.#probe(container, running, 'readiness'),
      ...this.#growth(container, running),
    ];
  }

  #mayEndAgain({ pod }: WatchedContainer, { name }: ContainerRecord): boolean {
    const status = lastingStatuses(pod).find((each) => each.name === name);
    return status?.lastState?.terminated !== undefined && mayEndAgain(status, this.#cluster.dateMs);
  }

  /** The exit of a program that an image file describes. */
  #exit(running: ContainerRecord): readonly Upcoming[] {
    const { endsAtUs, servesSinceUs = Infinity, program, startedAtUs } = running;
    const atUs = endsAtUs ?? servesSinceUs + (lifetimeUs(program) ?? Infinity);
    if (atUs < this.#cluster.nowUs || atUs - startedAtUs >= FOREVER_US) return [];
    return [this.#isInReach(running, atUs) ? 'soon' : { type: 'exit', afterUs: atUs - startedAtUs }];
  }

  #script(container: WatchedContainer, running: ContainerRecord): readonly Upcoming[] {
    // A server's own timers never end it, but a script may still run beside it.
    const sleeps = container.sleeps.filter(({ command }) => command === 'sleep' || running.servesSinceUs === undefined);
    const finite = sleeps.filter((sleep) => lengthOf(sleep) < FOREVER_US);
    if (finite.length === 0) return [];
    const kind = this.#scriptKind(container);
    const { livenessProbe, readinessProbe } = container.placed.container;
    const canFail = kind !== 'endless' || livenessProbe !== undefined || readinessProbe !== undefined;
    return finite.flatMap((sleep): readonly Upcoming[] => {
      if (!canFail || !this.#isFirst(running, sleep)) return this.#followsLoop(running, kind, sleep) ? ['soon'] : [];
      if (this.#isInReach(running, sleep.untilUs)) return ['soon'];
      return kind === 'other' ? [{ type: 'sleep', afterUs: lengthOf(sleep) }] : [];
    });
  }

  #scriptKind({ placed }: WatchedContainer): ScriptKind {
    if (lifetimeOf(placed, this.#cluster.parts.application.at().around)?.is === 'endless') return 'endless';
    const statements = startLineOf(placed)?.statements ?? [];
    return statements.some(({ loop, words }) => loop !== undefined && words[0] === 'sleep') ? 'loop' : 'other';
  }

  #isFirst({ id }: ContainerRecord, sleep: Sleep): boolean {
    const first = slot(this.#firstSleeps, id, () => new Map<Micros, Sleep>());
    if (!first.has(lengthOf(sleep)) && first.size < MAX_SLEEP_LENGTHS) first.set(lengthOf(sleep), sleep);
    return first.get(lengthOf(sleep)) === sleep;
  }

  #followsLoop(running: ContainerRecord, kind: ScriptKind, sleep: Sleep): boolean {
    const { loopSeconds } = this.#options;
    if (loopSeconds === undefined && this.#cluster.eventCount - this.#sinceEvents > MAX_LOOP_EVENTS) return false;
    return sleep.untilUs <= this.#beginOf(running) + (loopSeconds ?? LOOP_SECONDS[kind]) * 1e6;
  }

  /**
   * A probe must have run since the container's script last woke up, and a failing one must have reached its threshold.
   */
  #probe(container: WatchedContainer, running: ContainerRecord, probe: ProbeKind): readonly Upcoming[] {
    const nextUs = container.records.findLast((record) => record.kind === 'run')?.probePlan?.[probe];
    if (nextUs === undefined) return [];
    const newest = probeResults(container, probe).at(-1);
    if (newest === undefined && isForegone(container, running, probe)) return [];
    if (newest !== undefined && isUndecided(newest, probe)) {
      const { periodSeconds = 0 } = container.placed.container[`${probe}Probe`] ?? {};
      const decidedUs = newest.lastUs + (newest.threshold - newest.count) * periodSeconds * 1e6;
      return [
        this.#isInReach(running, decidedUs)
          ? 'soon'
          : { type: 'failing-probe', probe, afterUs: decidedUs - running.startedAtUs },
      ];
    }
    // A script may also have woken up just before the watch began.
    const changedUs = Math.max(this.#lastWakeUp(running), runsOwnCommand(container, running) ? this.#sinceUs : 0);
    if (newest !== undefined && newest.lastUs >= changedUs) return [];
    return [
      this.#isInReach(running, nextUs) ? 'soon' : { type: 'probe', probe, afterUs: nextUs - running.startedAtUs },
    ];
  }

  /** When the latest sleep that was waited for has ended, or -Infinity. The script may have changed anything then. */
  #lastWakeUp({ id }: ContainerRecord): Micros {
    const ends = [...(this.#firstSleeps.get(id)?.values() ?? [])].map(({ untilUs }) => untilUs);
    return Math.max(...ends.filter((atUs) => atUs <= this.#cluster.nowUs));
  }

  #growth({ pod }: WatchedContainer, running: ContainerRecord): readonly Upcoming[] {
    const growth = this.#memory.growthOf(pod.metadata.uid, running.name);
    if (growth === undefined) return [];
    const isEarly = this.#cluster.nowUs < this.#sinceUs + GROWTH_SECONDS * 1e6;
    return [isEarly && this.#isInReach(running, this.#cluster.nowUs) ? 'soon' : { type: 'memory-grows', ...growth }];
  }

  #isInReach(running: ContainerRecord, atUs: Micros): boolean {
    const { limitSeconds = WATCH_LIMIT_SECONDS } = this.#options;
    return atUs <= this.#beginOf(running) + limitSeconds * 1e6;
  }

  #beginOf({ startedAtUs }: ContainerRecord): Micros {
    return Math.max(this.#sinceUs, startedAtUs);
  }
}

function runsOwnCommand({ placed: { container } }: WatchedContainer, { isProcess }: ContainerRecord): boolean {
  return isProcess && (container.command ?? container.args) !== undefined;
}

function lengthOf({ fromUs, untilUs }: Sleep): Micros {
  return untilUs - fromUs;
}

/** A liveness probe that fails will get its container stopped. A readiness probe only counts up to its threshold. */
function isUndecided({ result, count, threshold }: ProbeRecord, probe: ProbeKind): boolean {
  return result === 'failed' && (probe === 'liveness' || count < threshold);
}

/** Nothing changes a computed program by itself. So a probe will pass if another one has passed with the same check. */
function isForegone(container: WatchedContainer, running: ContainerRecord, probe: ProbeKind): boolean {
  if (running.isProcess || running.fault !== undefined) return false;
  const spec = container.placed.container;
  const passed = (['startup', 'readiness'] as const).filter(
    (other) => probeResults(container, other).at(-1)?.result === 'passed',
  );
  return passed.some((other) => deepEqual(checkOf(spec, other), checkOf(spec, probe)));
}

function checkOf(container: Container, probe: ProbeKind): object {
  const { exec, httpGet, tcpSocket, grpc, timeoutSeconds } = container[`${probe}Probe`] ?? {};
  return { exec, httpGet, tcpSocket, grpc, timeoutSeconds };
}
