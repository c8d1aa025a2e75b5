// Reports a pod's status when it changes, and starts and stops the probes of its containers.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { restartPolicyOf } from '../../../api/core/pod/spec/restart-rules.ts';
import type { Context } from '../../../base/sim/sim.ts';
import type { ProbeKind } from '../pod-records.ts';
import type { CriContainer } from '../runtime/cri.ts';
import { runtimeOf } from '../runtime/products/registry.ts';
import { deadlineExceeded, isPastDeadline } from './active-deadline.ts';
import { ContainerProbes } from './container-probes.ts';
import { fieldPathOf, type Kubelet, type PodWorker } from './kubelet-state.ts';
import type { PodSummary } from './pass-facts.ts';
import { note, summaryOfStatus } from './pass-notes.ts';
import { killMessage } from './pod-actions.ts';
import { generatePodStatus } from './pod-status.ts';
import { settlesAtUs, withSavedRun } from './resumed-containers.ts';
import { setPodStatus } from './status-manager.ts';
import { statusPatch } from './status-patch.ts';
import { emptyMap, withEntry, withoutEntry } from './rare-map.ts';

/** Sends the status if it changed, and then returns its summary for the trace. */
export function reportStatus(
  kubelet: Kubelet,
  worker: PodWorker,
  ctx: Context,
  terminal = false,
): PodSummary | undefined {
  const previous = worker.wanted ?? worker.reported;
  const status = generatePodStatus({
    pod: worker.pod,
    release: kubelet.release,
    previous,
    runtime: kubelet.cache.get(worker.uid),
    waiting: worker.waiting,
    verdicts: {
      isStarted: (container) => isStarted(worker, container),
      isReady: (container) => isReady(worker, container),
    },
    terminal,
    evicted: worker.evicted?.message,
    rejected: worker.rejected,
    resize: worker.resize?.pending,
    resizing: worker.resizing,
    hostIp: kubelet.hostIp,
    runtimeName: runtimeOf(kubelet.sim.machine).name,
    now: kubelet.sim.clock,
    withSavedRun: (found, last) => withSavedRun(kubelet.sim.machine, worker.uid, found, last),
  });
  if (worker.gone) return undefined;
  if (isPastDeadline(worker.pod, previous, kubelet.sim.clock)) {
    kubelet.recorder.event(ctx, worker.pod, 'Normal', deadlineExceeded.reason, deadlineExceeded.message);
  }
  const patch = statusPatch(worker.mirrorUid ?? worker.uid, previous, status);
  if (patch === undefined) return undefined;
  setPodStatus(kubelet, worker, status, ctx, previous === worker.reported ? patch : undefined);
  return summaryOfStatus(status);
}

/**
 * Models OnPodSandboxReady. Simplified: only before a download. Other pods get the condition a moment later, with their
 * next status.
 */
export function reportSandboxReady(kubelet: Kubelet, worker: PodWorker, ctx: Context): void {
  const status = worker.wanted ?? worker.reported;
  const { conditions = [] } = status;
  const old = conditions.find(({ type }) => type === 'PodReadyToStartContainers');
  if (old?.status !== 'False') return;
  const { reason: _, message: __, ...rest } = old;
  const ready = { ...rest, status: 'True', lastTransitionTime: kubelet.sim.clock.timestamp } as const;
  setPodStatus(kubelet, worker, { ...status, conditions: conditions.with(conditions.indexOf(old), ready) }, ctx);
}

export function isStarted(worker: PodWorker, container: CriContainer): boolean {
  return worker.probes.get(container.id)?.isStarted ?? true;
}

function isReady(worker: PodWorker, container: CriContainer): boolean {
  return worker.probes.get(container.id)?.isReady ?? true;
}

/** Starts the probes of running containers and stops those of ended ones. */
export function updateProbes(kubelet: Kubelet, worker: PodWorker, ctx: Context): void {
  const { containers } = kubelet.cache.get(worker.uid);
  for (const [id, probes] of worker.probes) {
    if (containers.some((container) => container.id === id && container.state === 'running')) {
      probes.triggerReadiness();
      continue;
    }
    probes.stop();
    worker.probes = withoutEntry(worker.probes, id);
  }
  for (const container of containers) {
    if (container.state !== 'running' || worker.probes.has(container.id)) continue;
    const spec = specOf(worker, container.name);
    if (spec === undefined || (spec.livenessProbe ?? spec.readinessProbe ?? spec.startupProbe) === undefined) continue;
    worker.probes = withEntry(worker.probes, container.id, startProbes(kubelet, worker, container, spec, ctx));
  }
}

/**
 * For a pod that is being stopped: its containers no longer restart, but readiness still matters. Models
 * StopLivenessAndStartup.
 */
export function probeReadinessOnly(worker: PodWorker): void {
  for (const probes of worker.probes.values()) probes.keepReadiness();
}

export function stopProbes(worker: PodWorker): void {
  for (const probes of worker.probes.values()) probes.stop();
  worker.probes = emptyMap();
}

function startProbes(
  kubelet: Kubelet,
  worker: PodWorker,
  container: CriContainer,
  spec: Container,
  ctx: Context,
): ContainerProbes {
  const fieldPath = fieldPathOf(worker.pod, spec.name);
  const complain = (cause: Context, message: string, reason = 'Unhealthy'): void =>
    kubelet.recorder.event(cause, worker.pod, 'Warning', reason, message, { fieldPath });
  // Simplified: the cluster's own pods are probed as early as their delays allow, so that a cluster starts quickly.
  const hasTicks = worker.pod.metadata.namespace !== 'kube-system';
  return new ContainerProbes(kubelet.sim, kubelet.runtime, container, spec, ctx, {
    firstTickUs: hasTicks ? (worker.probesSinceUs ?? kubelet.sim.clock.nowUs) : undefined,
    settlesAtUs: settlesAtUs(kubelet.sim.machine, container),
    hasPassed: (kind) => hasPassedBefore(kubelet, worker, container, kind),
    failed: (kind, output, cause) => complain(cause, `${titles[kind]} probe failed: ${output}`),
    warned: (kind, output, cause) => complain(cause, `${titles[kind]} probe warning: ${output}`, 'ProbeWarning'),
    errored: (kind, error, cause) =>
      complain(cause, `${titles[kind]} probe errored and resulted in unknown state: ${error}`),
    changed: (verdict, cause) => {
      const { probe: kind, hasPassed: success } = verdict;
      note(worker, 'probes', verdict);
      if (!success && kind !== 'readiness') {
        const willRestart = restartPolicyOf(worker.pod.spec, spec) !== 'Never';
        const message = killMessage(worker.pod, { name: spec.name, why: `failed ${kind} probe`, willRestart });
        worker.unhealthy = withEntry(worker.unhealthy, container.id, message);
      }
      if (worker.stage === 'stopping') reportStatus(kubelet, worker, cause);
      else if (!(success && kind === 'liveness')) kubelet.sync(worker, cause);
    },
  });
}

const KUBELET_RESTART_GRACE_US = 10_000_000;

/** A restarted kubelet trusts what it reported about a container before. Models setReadyStateOnKubeletRestart. */
function hasPassedBefore(
  { release, startedAtUs }: Kubelet,
  { pod }: PodWorker,
  container: CriContainer,
  kind: ProbeKind,
): boolean {
  if (!release.has('ProbeResultsSurviveKubeletRestart') || release.has('ChangeContainerStatusOnKubeletRestart'))
    return false;
  if (container.startedAtUs >= startedAtUs - KUBELET_RESTART_GRACE_US) return false;
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
  const status = [...initContainerStatuses, ...containerStatuses].find(({ containerID }) =>
    containerID?.endsWith(container.id),
  );
  return status?.started === true && (kind === 'startup' || isPodReady(pod));
}

const titles: Readonly<Record<ProbeKind, string>> = {
  startup: 'Startup',
  readiness: 'Readiness',
  liveness: 'Liveness',
};

function specOf(worker: PodWorker, name: string): Container | undefined {
  const { containers, initContainers = [] } = worker.pod.spec;
  return (
    containers.find((container) => container.name === name) ??
    initContainers.find((container) => container.name === name)
  );
}
