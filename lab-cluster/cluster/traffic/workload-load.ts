// A load on a workload: requests with an assumed cost, which its ready pods share. It moves an autoscaler, whatever the
// image is.
// Simplified: only the CPU time of these requests is simulated. They do not pass the network, never fail, and slow
// nothing down.
import type { HorizontalPodAutoscaler } from '../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { podRequests } from '../../api/core/pod/pod-resources.ts';
import { isPodActive, isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { milliValue } from '../../api/shared/quantities/quantity.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { matchesSelector } from '../../api/shared/selectors/selector.ts';
import { slot } from '../../base/sim/machine.ts';
import type { Micros, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { assumeCpu } from '../../components/node/runtime/assumed-cpu.ts';
import { containerTable } from '../../components/node/runtime/container-table.ts';
import type { ClusterParts } from '../cluster-types.ts';
import type { Machines } from '../wiring/machines.ts';
import { outsideSenders } from './outside-sender.ts';
import type { TrafficOrder } from './traffic-types.ts';

const ASSUMED_CPU_MS = 5;
const MAX_CPU_MS = 1000;
const MAX_RATE = 100_000;
const MAX_PERIODS = 200;
const TICK_MS = 3000;
/** The first load is so many times what the present pods may use. */
const FIRST_EXCESS = 1.8;
const USUAL_TARGET_MILLI = 100;

export interface Load {
  /** `plural/namespace/name` of the workload. */
  readonly target: string;
  readonly perSecond: number;
  /** The assumed CPU time of one request. */
  readonly cpuMs: number;
}

interface LoadPeriod extends Load {
  readonly fromUs: Micros;
  untilUs?: Micros;
}

/** The newest loads on all workloads, oldest first. */
export function loadPeriods({ laptop }: Machines): LoadPeriod[] {
  return slot<LoadPeriod[]>(laptop.kernel, 'loads', () => []);
}

export function runningLoads(machines: Machines): readonly LoadPeriod[] {
  return loadPeriods(machines).filter(({ untilUs }) => untilUs === undefined);
}

/** Without `atUs`, the present load. */
export function loadOn(machines: Machines, workload: string, atUs = Number.MAX_VALUE): LoadPeriod | undefined {
  return loadPeriods(machines).find(
    ({ target, fromUs, untilUs = Infinity }) => target === workload && fromUs <= atUs && atUs < untilUs,
  );
}

/** The order that doubles the load. The first one is high enough to pass the target of the workload's autoscaler. */
export function moreLoad(parts: Pick<ClusterParts, 'store' | 'machines'>, target: string): TrafficOrder & Load {
  const running = loadOn(parts.machines, target);
  const cpuMs = running?.cpuMs ?? ASSUMED_CPU_MS;
  const perSecond =
    running === undefined ? Math.ceil((FIRST_EXCESS * allowedMilli(parts, target)) / cpuMs) : 2 * running.perSecond;
  return { action: 'start', target, perSecond: Math.min(MAX_RATE, perSecond), cpuMs };
}

export function autoscalerOf(
  { store }: Pick<ClusterParts, 'store'>,
  { kind, metadata }: KubeObject,
): HorizontalPodAutoscaler | undefined {
  return store
    .listAt<HorizontalPodAutoscaler>('horizontalpodautoscalers')
    .filter((each) => each.metadata.namespace === metadata.namespace)
    .find(({ spec: { scaleTargetRef } }) => scaleTargetRef.kind === kind && scaleTargetRef.name === metadata.name);
}

/** Returns a sentence if a field is wrong. Orders also come from files. */
export function loadOfOrder({ target, perSecond = 0, cpuMs = 0 }: TrafficOrder): Load | string {
  if (typeof target !== 'string' || !/^(?:deployments|statefulsets|daemonsets|replicasets)\//.test(target))
    return 'A load goes to a Deployment, a StatefulSet, a DaemonSet or a ReplicaSet.';
  if (!Number.isInteger(perSecond) || perSecond < 1 || perSecond > MAX_RATE)
    return `A load has 1 to ${MAX_RATE} requests a second.`;
  if (!Number.isInteger(cpuMs) || cpuMs < 1 || cpuMs > MAX_CPU_MS)
    return `A request costs 1 to ${MAX_CPU_MS} ms of CPU time.`;
  return { target, perSecond, cpuMs };
}

/** It replaces an earlier load on the same workload. */
export function startLoad(parts: ClusterParts, load: Load): void {
  stopLoad(parts, load.target);
  const periods = loadPeriods(parts.machines);
  const period = { ...load, fromUs: parts.kernel.nowUs };
  const oldestEnded = periods.findIndex(({ untilUs }) => untilUs !== undefined);
  if (periods.push(period) > MAX_PERIODS) periods.splice(oldestEnded, 1);
  const sim = parts.kubectl.sim.child(`load ${++outsideSenders(parts.machines).changes}`);
  sim.spawn(keepLoading(sim, parts, period));
}

export function stopLoad({ machines, kernel }: ClusterParts, target: string): void {
  const running = loadOn(machines, target);
  if (running === undefined) return;
  running.untilUs = kernel.nowUs;
  outsideSenders(machines).changes++;
}

/** All loads tick at the same instants, so one that replaces another counts no time twice. */
function* keepLoading(sim: Sim, parts: ClusterParts, load: LoadPeriod): Task<void> {
  yield* sleep(sim, TICK_MS - ((sim.clock.nowUs / 1000) % TICK_MS), true);
  while (load.untilUs === undefined) {
    const workload = parts.store.objectAt(load.target);
    if (workload === undefined && parts.store.revision > 0) return stopLoad(parts, load.target);
    const ready = activePods(parts, workload).filter(isPodReady);
    for (const pod of ready) loadPod(sim, parts, pod, (load.perSecond * load.cpuMs) / 1000 / ready.length);
    yield* sleep(sim, TICK_MS, true);
  }
}

/** The first container with a port does the work. */
function loadPod(sim: Sim, { machines }: ClusterParts, { spec, status }: Pod, cpus: number): void {
  const machine = machines.nodes.find(({ name }) => name === spec.nodeName);
  if (machine === undefined) return;
  const server = spec.containers.find(({ ports = [] }) => ports.length > 0) ?? spec.containers[0];
  const id = status.containerStatuses?.find(({ name }) => name === server?.name)?.containerID ?? '';
  const container = containerTable(machine).containers.get(id.slice(id.lastIndexOf('/') + 1));
  if (container?.state === 'running') assumeCpu(sim, machine, container, cpus, TICK_MS * 1000);
}

function activePods({ store }: Pick<ClusterParts, 'store'>, workload: KubeObject | undefined): readonly Pod[] {
  const selector = valueAt(workload, ['spec', 'selector']) as Parameters<typeof matchesSelector>[0];
  return store
    .listAt<Pod>('pods')
    .filter(
      ({ metadata }) =>
        metadata.namespace === workload?.metadata.namespace && matchesSelector(selector, metadata.labels),
    )
    .filter(isPodActive);
}

/** The millicores that the present pods use together at the autoscaler's target. */
function allowedMilli(parts: Pick<ClusterParts, 'store'>, key: string): number {
  const workload = parts.store.objectAt(key);
  const pods = activePods(parts, workload);
  if (workload === undefined || pods[0] === undefined) return USUAL_TARGET_MILLI;
  const sources = autoscalerOf(parts, workload)?.spec.metrics?.map(
    (metric) => metric.resource ?? metric.containerResource,
  );
  const { averageValue, averageUtilization = 100 } = sources?.find((source) => source?.name === 'cpu')?.target ?? {};
  const requested = podRequests(pods[0].spec)['cpu'] ?? 0;
  const eachMilli = averageValue === undefined ? (requested * averageUtilization) / 100 : milliValue(averageValue);
  return pods.length * (eachMilli || USUAL_TARGET_MILLI);
}
