// What crictl prints of one container, pod or image. Simplified: the runtimes say more.
import { namespaceOfPod } from '../../../../unix/sockets/pod-addresses.ts';
import { pidOf } from '../../kernel/pids.ts';
import { logPathOf } from '../../log-files.ts';
import { type ContainerRecord, containerTable } from '../../runtime/container-table.ts';
import type { CriImage, CriSandbox } from '../../runtime/cri.ts';
import { cgroupsPathOf } from '../../runtime/isolation/control-group.ts';
import { seccompProfileOf } from '../../runtime/isolation/seccomp.ts';
import { runtimeOf } from '../../runtime/products/registry.ts';
import type { Call } from '../node-tool.ts';
import { containerIsolation } from '../../runtime/isolation/container-isolation.ts';

type Labels = Readonly<Record<string, string>>;

export function sandboxLabels({ config }: CriSandbox): Labels {
  return {
    'io.kubernetes.pod.name': config.podName,
    'io.kubernetes.pod.namespace': config.namespace,
    'io.kubernetes.pod.uid': config.podUid,
  };
}

export function containerLabels({ machine }: Call, { name, sandboxId }: ContainerRecord): Labels {
  const sandbox = containerTable(machine).sandboxes.get(sandboxId);
  return { 'io.kubernetes.container.name': name, ...(sandbox && sandboxLabels(sandbox)) };
}

export function containerStatus(call: Call, container: ContainerRecord): object {
  const time = (us: number): string => (us === 0 ? '0001-01-01T00:00:00Z' : call.sim.clock.calendar.timestamp(us));
  const {
    id,
    name,
    attempt,
    state,
    createdAtUs,
    startedAtUs,
    finishedAtUs,
    exitCode,
    image,
    imageRef,
    reason,
    message,
  } = container;
  const sandbox = containerTable(call.machine).sandboxes.get(container.sandboxId);
  return {
    id,
    metadata: { attempt, name },
    state: `CONTAINER_${state.toUpperCase()}`,
    createdAt: time(createdAtUs),
    startedAt: time(startedAtUs),
    finishedAt: time(finishedAtUs),
    exitCode,
    image: { image },
    imageRef,
    reason,
    message,
    labels: containerLabels(call, container),
    mounts: container.config.mounts.map(({ path, isReadOnly = false }) => ({
      containerPath: path,
      readonly: isReadOnly,
    })),
    logPath: sandbox && logPathOf(sandbox, container),
  };
}

export function containerInfo(call: Call, container: ContainerRecord): object {
  const { id, state, sandboxId, argv: args, config } = container;
  const { memoryLimitBytes, cpuShares, env, security } = config;
  const usualProfile =
    security?.appArmor?.type === 'Unconfined' || security?.isPrivileged === true
      ? undefined
      : runtimeOf(call.machine).appArmorProfile;
  const apparmorProfile = security?.appArmor?.type === 'Localhost' ? security.appArmor.profile : usualProfile;
  const fences = fencesOf(call, container);
  return {
    sandboxID: sandboxId,
    pid: state === 'running' ? pidOf(call.machine, id) : 0,
    runtimeType: runtimeTypeOf(call, containerTable(call.machine).sandboxes.get(sandboxId)),
    args,
    resources: { memoryLimitBytes, cpuShares },
    runtimeSpec: {
      process: { args, env: env.map(({ name, value }) => `${name}=${value}`), apparmorProfile, ...fences?.process },
      linux: { seccomp: seccompOf(call, container), ...fences?.linux },
    },
  };
}

/** A container joins the namespaces of its pod through the pause process. Those of the node are not listed. */
function fencesOf({ machine }: Call, container: ContainerRecord): Record<'process' | 'linux', object> | undefined {
  const { id, config } = container;
  const sandbox = containerTable(machine).sandboxes.get(container.sandboxId);
  if (sandbox === undefined) return undefined;
  const { owners, capabilities } = containerIsolation(runtimeOf(machine), sandbox, config, id);
  const names = capabilities.map((name) => `CAP_${name}`);
  const namespaces = Object.entries(owners).flatMap(([name, owner]) => {
    const type = name === 'net' ? 'network' : name === 'mnt' ? 'mount' : name;
    const holder = owner === 'pod' ? sandbox.id : owner === 'other container' ? config.targetId : undefined;
    return owner === 'node' ? [] : [{ type, path: holder && `/proc/${pidOf(machine, holder)}/ns/${name}` }];
  });
  return {
    process: {
      capabilities: { bounding: names, effective: names, permitted: names },
      noNewPrivileges: config.hasNoNewPrivileges,
    },
    linux: { cgroupsPath: cgroupsPathOf(runtimeOf(machine), sandbox.config, id), namespaces },
  };
}

export function sandboxStatus({ sim }: Call, sandbox: CriSandbox): object {
  const { id, state, ip, createdAtUs, config } = sandbox;
  return {
    id,
    metadata: { attempt: config.attempt, name: config.podName, namespace: config.namespace, uid: config.podUid },
    state: `SANDBOX_${state.toUpperCase()}`,
    createdAt: sim.clock.calendar.timestamp(createdAtUs),
    network: { additionalIps: [], ip: state === 'ready' && !config.hostNetwork ? ip : '' },
    labels: sandboxLabels(sandbox),
    runtimeHandler: config.handler ?? '',
  };
}

export function sandboxInfo(call: Call, sandbox: CriSandbox): object {
  const { id, state, config } = sandbox;
  const namespaces = config.hostNetwork
    ? []
    : [{ type: 'network', path: `/var/run/netns/${namespaceOfPod(config.podUid)}` }];
  const pid = state === 'ready' ? pidOf(call.machine, id) : 0;
  return {
    pid,
    runtimeType: runtimeTypeOf(call, sandbox),
    runtimeSpec: {
      process: { args: ['/pause'] },
      linux: { cgroupsPath: cgroupsPathOf(runtimeOf(call.machine), config, id), namespaces },
    },
  };
}

export function imageStatus({ name, ref, sizeBytes }: CriImage): {
  readonly id: string;
  readonly [field: string]: unknown;
} {
  return { id: ref.replace(/^.*@/, ''), repoTags: [name], repoDigests: [ref], size: String(sizeBytes) };
}

function runtimeTypeOf({ machine }: Call, sandbox: CriSandbox | undefined): string | undefined {
  const handler = sandbox?.config.handler || 'runc';
  return runtimeOf(machine).name === 'containerd'
    ? `io.containerd.${handler}.${handler === 'runsc' ? 'v1' : 'v2'}`
    : undefined;
}

/** Simplified: the profile of the runtime comes without its list of allowed calls. */
function seccompOf({ machine }: Call, { config: { security } }: ContainerRecord): object | undefined {
  if (security?.seccomp?.type === 'RuntimeDefault' && security.isPrivileged !== true)
    return { defaultAction: 'SCMP_ACT_ERRNO', architectures: ['SCMP_ARCH_X86_64', 'SCMP_ARCH_X86', 'SCMP_ARCH_X32'] };
  const profile = seccompProfileOf(machine, security);
  return typeof profile === 'object' ? profile : undefined;
}
