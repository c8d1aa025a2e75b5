// The kubelet's check before it starts a pod: a pod that the scheduler did not place may not fit on the node.
// Models pkg/kubelet/lifecycle/predicate.go.
import { featuresNeededBy } from '../../../api/core/pod/declared-features.ts';
import { collide, type HostPort, hostPortsOf } from '../../../api/core/pod/host-ports.ts';
import { mayRunOn, toleratesAny } from '../../../api/core/pod/placement.ts';
import { podRequests } from '../../../api/core/pod/pod-resources.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import type { Context } from '../../../base/sim/sim.ts';
import { runtimeOf } from '../runtime/products/registry.ts';
import { declaredFeaturesOf } from './kubelet-features.ts';
import { type Kubelet, mustStop, type PodWorker } from './kubelet-state.ts';
import type { Refusal } from './refusals.ts';

const OTHER_LABELS = failed('NodeAffinity', "didn't match Pod's node affinity/selector");

export function checkAdmission(kubelet: Kubelet, worker: PodWorker): Refusal | undefined {
  const refusal =
    kubelet.refuse(worker.pod) ?? appArmorMissing(kubelet, worker.pod) ?? forbiddenSysctl(kubelet, worker.pod);
  return (
    refusal ??
    otherSystem(worker.pod) ??
    resourcesShort(kubelet, worker, worker.pod) ??
    misplaced(kubelet, worker) ??
    missingFeature(kubelet, worker.pod)
  );
}

/**
 * For a pod that the kubelet finds at its start: it must still match the node's labels, whatever IgnoredDuringExecution
 * says. Returns whether the pod must now stop. Simplified: upstream repeats the other checks too.
 */
export function rejectIfRelabelled({ node, recorder }: Kubelet, worker: PodWorker, ctx: Context): boolean {
  if (node === undefined || !worker.admitted || worker.isStatic || mustStop(worker)) return false;
  if (mayRunOn(worker.pod.spec, node.metadata)) return false;
  worker.rejected = OTHER_LABELS;
  recorder.event(ctx, worker.pod, 'Warning', OTHER_LABELS.reason, OTHER_LABELS.message);
  return true;
}

function failed(reason: string, why: string): Refusal {
  return { reason, message: `Predicate ${reason} failed: node(s) ${why}` };
}

function missingFeature({ release }: Kubelet, { spec }: Pod): Refusal | undefined {
  const missing = featuresNeededBy(spec).filter(
    (feature) => release.has('NodeDeclaredFeatures') && !declaredFeaturesOf(release).includes(feature),
  );
  if (missing.length === 0) return undefined;
  return {
    reason: 'PodFeatureUnsupported',
    message: `Pod requires node features that are not available: ${missing.join(', ')}`,
  };
}

function otherSystem({ metadata, spec }: Pod): Refusal | undefined {
  if ((metadata.labels?.['kubernetes.io/os'] ?? 'linux') !== 'linux') {
    const message = "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label";
    return { reason: 'PodOSSelectorNodeLabelDoesNotMatch', message };
  }
  if ((spec.os?.name ?? 'linux') === 'linux') return undefined;
  return { reason: 'PodOSNotSupported', message: "Failed to admit pod as the OS field doesn't match node OS" };
}

/** Simplified: checks only new pods that name their node themselves. Upstream also repeats the scheduler's checks. */
function misplaced({ node, workers }: Kubelet, worker: PodWorker): Refusal | undefined {
  const { pod } = worker;
  if (node === undefined || worker.isStatic || pod.status.conditions?.some(({ type }) => type === 'PodScheduled'))
    return undefined;
  if (!mayRunOn(pod.spec, node.metadata)) return OTHER_LABELS;
  const isUsedBy = (other: PodWorker, port: HostPort): boolean =>
    other.admitted && other.stage !== 'stopped' && hostPortsOf(other.pod).some((used) => collide(port, used));
  if (hostPortsOf(pod).some((port) => [...workers.values()].some((other) => isUsedBy(other, port))))
    return failed('NodePorts', "didn't have free ports for the requested pod ports");
  const evicts = node.spec.taints?.some(
    (taint) => taint.effect === 'NoExecute' && !toleratesAny(pod.spec.tolerations ?? [], taint),
  );
  return evicts === true ? failed('TaintToleration', "had taints that the pod didn't tolerate") : undefined;
}

/** Those that change nothing outside of the pod. Models pkg/kubelet/sysctl/safe_sysctls.go. */
const SAFE_SYSCTLS = new Set([
  ...['kernel.shm_rmid_forced', 'net.ipv4.ip_local_port_range', 'net.ipv4.tcp_syncookies', 'net.ipv4.ping_group_range'],
  ...['net.ipv4.ip_unprivileged_port_start', 'net.ipv4.ip_local_reserved_ports', 'net.ipv4.tcp_keepalive_time'],
  ...[
    'net.ipv4.tcp_fin_timeout',
    'net.ipv4.tcp_keepalive_intvl',
    'net.ipv4.tcp_keepalive_probes',
    'net.ipv4.tcp_rmem',
    'net.ipv4.tcp_wmem',
  ],
]);
const TCP_TUNING_SYSCTLS = ['net.ipv4.tcp_slow_start_after_idle', 'net.ipv4.tcp_notsent_lowat'];

function forbiddenSysctl({ settings, release }: Kubelet, { spec }: Pod): Refusal | undefined {
  const isAllowed = (name: string): boolean =>
    SAFE_SYSCTLS.has(name) ||
    (TCP_TUNING_SYSCTLS.includes(name) && release.has('TcpTuningSysctlsAreSafe')) ||
    settings.allowedUnsafeSysctls.some((pattern) =>
      pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern,
    );
  const forbidden = spec.securityContext?.sysctls?.find(({ name }) => !isAllowed(name.replaceAll('/', '.')));
  return forbidden && { reason: 'SysctlForbidden', message: `forbidden sysctl: "${forbidden.name}" not allowlisted` };
}

/** A node with SELinux has no AppArmor. Models pkg/security/apparmor/validate.go. */
function appArmorMissing({ sim }: Kubelet, { spec }: Pod): Refusal | undefined {
  if (runtimeOf(sim.machine).securityModule === 'AppArmor') return undefined;
  const contexts = [spec, ...(spec.initContainers ?? []), ...spec.containers].map(
    ({ securityContext }) => securityContext,
  );
  const needsIt = contexts.some((context) => (context?.appArmorProfile?.type ?? 'Unconfined') !== 'Unconfined');
  return needsIt
    ? { reason: 'AppArmor', message: 'Cannot enforce AppArmor: AppArmor is not enabled on the host' }
    : undefined;
}

/** Whether the other pods of the node leave too little for a version of the worker's pod. */
export function resourcesShort(kubelet: Kubelet, worker: PodWorker, pod: Pod): Refusal | undefined {
  const capacity = kubelet.allocatable;
  const requests = podRequests(pod.spec);
  const cpu = requests['cpu'] ?? 0;
  const memory = (requests['memory'] ?? 0) / 1000;
  const hasRequests = cpu > 0 || memory > 0;
  let pods = 0;
  let usedCpu = 0;
  let usedMemory = 0;
  for (const other of kubelet.workers.values()) {
    if (other === worker || !other.admitted || other.stage === 'stopped') continue;
    pods += 1;
    if (!hasRequests) continue;
    const used = podRequests(other.pod.spec);
    usedCpu += used['cpu'] ?? 0;
    usedMemory += used['memory'] ?? 0;
  }
  const maxPods = Number(capacity.pods);
  if (pods >= maxPods) return outOf('pods', 1, pods, maxPods);
  if (cpu > 0 && usedCpu + cpu > milliValue(capacity.cpu)) return outOf('cpu', cpu, usedCpu, milliValue(capacity.cpu));
  const free = milliValue(capacity.memory) / 1000;
  return memory > 0 && usedMemory / 1000 + memory > free ? outOf('memory', memory, usedMemory / 1000, free) : undefined;
}

function outOf(resource: string, requested: number, used: number, limit: number): Refusal {
  const message = `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${limit}`;
  return { reason: `OutOf${resource}`, message };
}
