// Changes the resources of running containers. A pod keeps its present resources until its node can give it the new
// ones.
// Models pkg/kubelet/allocation/allocation_manager.go, and computePodResizeAction of pkg/kubelet/kuberuntime.
import { lastingContainers } from '../../../api/core/pod/lasting-containers.ts';
import { podRequests } from '../../../api/core/pod/pod-resources.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { ResourceRequirements } from '../../../api/shared/quantities/resource-list.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { containerStats } from '../runtime/container-stats.ts';
import type { ContainerResources, CriContainer } from '../runtime/cri.ts';
import { resourcesShort } from './admission.ts';
import { containerResources } from './container-config.ts';
import type { Kubelet, PodWorker } from './kubelet-state.ts';
import type { Resized } from './pass-facts.ts';
import { note } from './pass-notes.ts';
import { withPodLimits } from './pod-level-resources.ts';
import type { PendingResize } from './refusals.ts';

/** Returns the pod with the resources that the node gives it now. Records in the worker what is still pending. */
export function allocate(kubelet: Kubelet, worker: PodWorker, wanted: Pod, ctx: Context): Pod {
  const { pod: present, resize: before } = worker;
  const { release } = kubelet;
  worker.resize = undefined;
  if (wanted.spec === present.spec || !worker.admitted || hasSameResources(wanted, present, release)) return wanted;
  const pending = pendingOf(kubelet, worker, wanted);
  const isNew =
    pending?.reason !== before?.pending.reason || wanted.metadata.generation !== before?.wanted.metadata.generation;
  if (isNew && release.has('ResizeProgressEvents')) {
    const message = resizeMessage(pending?.reason ?? 'started', wanted, release, pending?.message);
    kubelet.recorder.event(
      ctx,
      wanted,
      pending === undefined ? 'Normal' : 'Warning',
      `Resize${pending?.reason ?? 'Started'}`,
      message,
    );
  }
  if (pending === undefined) {
    worker.resizing = { from: worker.resizing?.from ?? present };
    return wanted;
  }
  if (isNew) note(worker, 'pendingResizes', pending);
  worker.resize = { wanted, pending, sinceUs: before?.sinceUs ?? kubelet.sim.clock.nowUs };
  return withResources(wanted, resizableContainers(present, release), present.spec.resources);
}

function resizableContainers(pod: Pod, release: Release): readonly Container[] {
  const { containers, initContainers = [] } = pod.spec;
  return release.has('InPlacePodVerticalScalingInitContainers')
    ? containers.concat(initContainers)
    : lastingContainers(pod);
}

/** A new kubelet learns from the pod's status which resources its containers have. */
export function resumeResize(kubelet: Kubelet, worker: PodWorker, ctx: Context): void {
  const { pod } = worker;
  if (pod.status.conditions?.some(({ type }) => type.startsWith('PodResize')) !== true) return;
  const statuses = [...(pod.status.containerStatuses ?? []), ...(pod.status.initContainerStatuses ?? [])];
  worker.pod = withResources(
    pod,
    statuses.flatMap(({ name, resources }) =>
      resources === undefined ? [] : [{ name, resources: resources as ResourceRequirements }],
    ),
    pod.spec.resources && (pod.status.resources ?? pod.spec.resources),
  );
  worker.pod = allocate(kubelet, worker, pod, ctx);
}

/**
 * When a pod has ended or shrunk, others may get what they have waited for: first by priority, then Guaranteed pods,
 * then by the time that they have waited.
 */
export function retryResizes(kubelet: Kubelet, ctx: Context): void {
  const deferred = [...kubelet.workers.values()].filter(({ resize }) => resize?.pending.reason === 'Deferred');
  const rank = ({ pod }: PodWorker): number =>
    2 * (pod.spec.priority ?? 0) + Number(pod.status.qosClass === 'Guaranteed');
  for (const worker of deferred.sort(
    (a, b) => rank(b) - rank(a) || (a.resize?.sinceUs ?? 0) - (b.resize?.sinceUs ?? 0),
  )) {
    if (worker.resize === undefined) continue;
    worker.pod = allocate(kubelet, worker, worker.resize.wanted, ctx);
    if (worker.resize === undefined) kubelet.sync(worker, ctx);
  }
}

function pendingOf(kubelet: Kubelet, worker: PodWorker, wanted: Pod): PendingResize | undefined {
  const capacity = kubelet.allocatable;
  const requests = podRequests(wanted.spec);
  for (const [resource, unit] of [
    ['memory', 1000],
    ['cpu', 1],
  ] as const) {
    const requested = (requests[resource] ?? 0) / unit;
    const available = milliValue(capacity[resource]) / unit;
    if (requested > available)
      return {
        reason: 'Infeasible',
        message: `Node didn't have enough capacity: ${resource}, requested: ${requested}, capacity: ${available}`,
      };
  }
  const short = resourcesShort(kubelet, worker, wanted);
  return short && { reason: 'Deferred', message: short.message };
}

function hasSameResources(next: Pod, previous: Pod, release: Release): boolean {
  if (!deepEqual(next.spec.resources, previous.spec.resources)) return false;
  const before = resizableContainers(previous, release);
  return resizableContainers(next, release).every(({ resources }, index) =>
    deepEqual(resources, before[index]?.resources),
  );
}

function withResources(
  pod: Pod,
  sources: readonly Pick<Container, 'name' | 'resources'>[],
  ofPod: ResourceRequirements | undefined,
): Pod {
  const change = (container: Container): Container => {
    const { resources: _, ...rest } = container;
    const { resources } = sources.find(({ name }) => name === container.name) ?? container;
    return resources === undefined ? rest : { ...rest, resources };
  };
  const { containers, initContainers, resources: _, ...spec } = pod.spec;
  return {
    ...pod,
    spec: {
      ...spec,
      ...(ofPod && { resources: ofPod }),
      containers: containers.map(change),
      ...(initContainers && { initContainers: initContainers.map(change) }),
    },
  };
}

/** What a running container must get. `restarts`: it can get it only when it starts again. */
export function resizeOf(container: Container, running: CriContainer): { readonly restarts: boolean } | undefined {
  if (running.config === undefined) return undefined;
  const next = containerResources(container);
  const { cpuShares, cpuLimit, memoryLimitBytes, memoryRequestBytes } = running.config;
  const cpuChanges = next.cpuShares !== cpuShares || next.cpuLimit !== cpuLimit;
  const memoryChanges = next.memoryLimitBytes !== memoryLimitBytes || next.memoryRequestBytes !== memoryRequestBytes;
  if (!cpuChanges && !memoryChanges) return undefined;
  const mustRestart = (resource: string): boolean =>
    container.resizePolicy?.some(
      ({ resourceName, restartPolicy }) => resourceName === resource && restartPolicy === 'RestartContainer',
    ) === true;
  return { restarts: (cpuChanges && mustRestart('cpu')) || (memoryChanges && mustRestart('memory')) };
}

/**
 * Gives running containers their new resources, if they need no restart for that. Nothing changes while one of them
 * uses more memory than its new limit.
 */
export function* resizeContainers(kubelet: Kubelet, worker: PodWorker, ctx: Context): Task<void> {
  const { from = worker.pod, error: lastError } = worker.resizing ?? {};
  const error = memoryError(kubelet, worker);
  worker.resizing = error === undefined ? { from } : { from, error };
  if (error !== undefined) {
    const message = resizeMessage('error', worker.pod, kubelet.release, error);
    if (lastError === undefined && kubelet.release.has('ResizeProgressEvents'))
      kubelet.recorder.event(ctx, worker.pod, 'Warning', 'ResizeError', message);
    return;
  }
  let isComplete = true;
  for (const running of kubelet.cache.get(worker.uid).containers) {
    const container = resizedContainer(worker.pod, running, kubelet.release);
    const change = container && running.state === 'running' ? resizeOf(container, running) : undefined;
    if (change === undefined || container === undefined) continue;
    if (change.restarts) {
      isComplete = false;
      continue;
    }
    const resources = containerResources(container);
    const updated = yield* kubelet.runtime.call(ctx, 'UpdateContainerResources', {
      containerId: running.id,
      resources,
    });
    if (updated.ok && running.config) noteResize(worker, running.name, running.config, resources);
    if (updated.ok) kubelet.cache.replaceContainer(updated.value);
    else isComplete = false;
  }
  if (!isComplete) return;
  worker.resizing = undefined;
  kubelet.recorder.event(
    ctx,
    worker.pod,
    'Normal',
    'ResizeCompleted',
    resizeMessage('completed', worker.pod, kubelet.release),
  );
  kubelet.lifecycle.mark(worker.uid, ctx);
  retryResizes(kubelet, ctx);
}

function resizedContainer(pod: Pod, running: CriContainer, release: Release): Container | undefined {
  const own = resizableContainers(pod, release).find(({ name }) => name === running.name);
  return own && withPodLimits(own, pod.spec);
}

/** Models validateMemoryResizeAction. Simplified: it checks each container, but not the sum of the pod. */
function memoryError({ cache, release, sim }: Kubelet, { pod, uid }: PodWorker): string | undefined {
  const stats = containerStats(sim.machine);
  const errors = cache.get(uid).containers.flatMap((running) => {
    const container = resizedContainer(pod, running, release);
    const used = stats.find(({ containerId }) => containerId === running.id)?.memoryBytes;
    if (container === undefined || used === undefined || resizeOf(container, running)?.restarts !== false) return [];
    const { memoryLimitBytes: limit = Infinity } = containerResources(container);
    const isLowered = limit < (running.config?.memoryLimitBytes ?? Infinity);
    if (!isLowered || used < limit) return [];
    return `attempting to set container "${running.name}" memory limit (${limit}) below current usage (${used})`;
  });
  if (errors.length === 0) return undefined;
  return `cannot decrease memory limits: ${errors.length === 1 ? errors[0] : `[${errors.join(', ')}]`}`;
}

const AMOUNTS: readonly (readonly [
  Resized['resource'],
  Resized['bound'],
  (resources: ContainerResources) => number,
])[] = [
  ['cpu', 'request', ({ cpuShares }) => (cpuShares > 2 ? Math.ceil((cpuShares * 1000) / 1024) : 0)],
  ['cpu', 'limit', ({ cpuLimit = 0 }) => Math.round(cpuLimit * 1000)],
  ['memory', 'request', ({ memoryRequestBytes = 0 }) => Math.round(memoryRequestBytes * 1000)],
  ['memory', 'limit', ({ memoryLimitBytes = 0 }) => Math.round(memoryLimitBytes * 1000)],
];

function noteResize(worker: PodWorker, name: string, before: ContainerResources, after: ContainerResources): void {
  for (const [resource, bound, milliOf] of AMOUNTS) {
    const [from, to] = [milliOf(before), milliOf(after)];
    if (from !== to) note(worker, 'resized', { name, resource, bound, from, to });
  }
}

function resizeMessage(
  state: string,
  { metadata: { generation }, spec }: Pod,
  release: Release,
  error?: string,
): string {
  const summary = ({ name, resources = {} }: Container): object => ({ name, resources });
  const containers = spec.containers.map(summary);
  const initContainers = spec.initContainers?.map(summary);
  const facts = release.has('ResizeProgressEvents')
    ? { initContainers, containers, generation, error }
    : { containers };
  return `Pod resize ${state}: ${JSON.stringify(facts)}`;
}
