// Builds the Node that a kubelet reports: labels, capacity, addresses, conditions. Pure functions: the node agent sends
// the result.
// Models pkg/kubelet/nodestatus/setters.go and kubelet_node_status.go.
import type { KubeNode, NodeCondition, NodeStatus } from '../../../api/core/node/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Draft } from '../../../api/shared/object/object.ts';
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import type { CriImage } from '../runtime/cri.ts';
import type { Pressure } from './eviction/signals.ts';
import type { MachineIdentity } from './machine-identity.ts';
import type { KubeletOptions } from './options.ts';
import type { NodeResources } from './settings.ts';

export const networkNotReady =
  'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady ' +
  'message:Network plugin returns error: cni plugin not initialized';

const MAX_IMAGES = 50;

export interface NodeFacts {
  readonly options: KubeletOptions;
  readonly capacity: NodeResources;
  readonly allocatable: NodeResources;
  readonly address: string;
  readonly port: number;
  readonly identity: MachineIdentity;
  readonly runtimeVersion: string;
  readonly declaredFeatures: readonly string[];
  readonly images: readonly CriImage[];
  /** The reasons why the node is not ready. Empty if it is ready. */
  readonly problems: readonly string[];
  readonly pressures: readonly Pressure[];
  /** The current time in the API's format. */
  readonly now: string;
}

export function nodeDraft(facts: NodeFacts): Draft<KubeNode> {
  const { options } = facts;
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: options.nodeName,
      // The controller manager attaches volumes, not the kubelet.
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
      labels: {
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/hostname': options.nodeName,
        'kubernetes.io/os': 'linux',
        ...options.labels,
        ...options.registerLabels,
      },
    },
    spec: {
      ...(options.taints === undefined || options.taints.length === 0 ? {} : { taints: options.taints }),
      ...(options.providerId === undefined ? {} : { providerID: options.providerId }),
    },
    status: nodeStatus(facts, []),
  };
}

export function nodeStatus(facts: NodeFacts, previous: readonly NodeCondition[]): NodeStatus {
  const { options, address, identity, capacity, allocatable } = facts;
  return {
    addresses: [
      { type: 'InternalIP', address },
      { type: 'Hostname', address: options.nodeName },
    ],
    allocatable,
    capacity,
    conditions: nodeConditions(facts, previous),
    daemonEndpoints: { kubeletEndpoint: { Port: facts.port } },
    ...(facts.declaredFeatures.length > 0 && { declaredFeatures: facts.declaredFeatures }),
    images: facts.images.slice(0, MAX_IMAGES).map(({ name, ref, sizeBytes }) => ({ names: [ref, name], sizeBytes })),
    nodeInfo: {
      architecture: 'amd64',
      bootID: identity.bootId,
      containerRuntimeVersion: facts.runtimeVersion,
      kernelVersion: '6.8.0-lab',
      kubeProxyVersion: '',
      kubeletVersion: options.version ?? BASE_RELEASE.version,
      machineID: identity.machineId,
      operatingSystem: 'linux',
      osImage: 'Learning Lab Linux',
      systemUUID: identity.systemUuid,
    },
  };
}

interface PressureTexts {
  readonly type: Pressure;
  readonly yes: { readonly reason: string; readonly message: string };
  readonly no: { readonly reason: string; readonly message: string };
}

const PRESSURES: readonly PressureTexts[] = [
  {
    type: 'MemoryPressure',
    yes: { reason: 'HasInsufficientMemory', message: 'insufficient memory available' },
    no: { reason: 'HasSufficientMemory', message: 'sufficient memory available' },
  },
  {
    type: 'DiskPressure',
    yes: { reason: 'HasDiskPressure', message: 'disk pressure' },
    no: { reason: 'HasNoDiskPressure', message: 'no disk pressure' },
  },
  {
    type: 'PIDPressure',
    yes: { reason: 'HasInsufficientPID', message: 'insufficient PID available' },
    no: { reason: 'HasSufficientPID', message: 'sufficient PID available' },
  },
];

export function hasPressures({ conditions = [] }: NodeStatus, pressures: readonly Pressure[]): boolean {
  return PRESSURES.every(({ type }) => {
    const present = conditions.find((condition) => condition.type === type);
    return present === undefined || (present.status === 'True') === pressures.includes(type);
  });
}

/** The reasons of the events about pressures that began or ended. */
export function changedPressures(before: NodeStatus, after: NodeStatus): readonly string[] {
  const isUnder = ({ conditions = [] }: NodeStatus, type: Pressure): boolean =>
    conditions.some((condition) => condition.type === type && condition.status === 'True');
  return PRESSURES.filter(({ type }) => isUnder(before, type) !== isUnder(after, type)).map(
    ({ type, yes, no }) => `Node${(isUnder(after, type) ? yes : no).reason}`,
  );
}

function nodeConditions(
  { problems, pressures, now }: NodeFacts,
  previous: readonly NodeCondition[],
): readonly NodeCondition[] {
  const condition = (type: string, status: 'True' | 'False', reason: string, message: string): NodeCondition => {
    const old = previous.find((each) => each.type === type);
    const lastTransitionTime =
      old?.status === status && old.lastTransitionTime !== undefined ? old.lastTransitionTime : now;
    return { type, status, reason, message, lastHeartbeatTime: now, lastTransitionTime };
  };
  const ready = problems.length === 0;
  const message = problems.length === 1 ? (problems[0] ?? '') : `[${problems.join(', ')}]`;
  return [
    ...PRESSURES.map(({ type, yes, no }) => {
      const isUnder = pressures.includes(type);
      const { reason, message } = isUnder ? yes : no;
      return condition(type, isUnder ? 'True' : 'False', `Kubelet${reason}`, `kubelet has ${message}`);
    }),
    ready
      ? condition('Ready', 'True', 'KubeletReady', 'kubelet is posting ready status')
      : condition('Ready', 'False', 'KubeletNotReady', message),
  ];
}

/**
 * The changes that make the extended resources of the capacity allocatable. Clients add such a resource, for example
 * example.com/dongle, to the capacity only. Undefined: none is needed.
 */
export function extendedChanges({
  capacity = {},
  allocatable = {},
}: NodeStatus): Readonly<Record<string, string | null>> | undefined {
  let changes: Record<string, string | null> | undefined;
  for (const name of Object.keys(capacity).concat(Object.keys(allocatable))) {
    if (name.includes('/') && capacity[name] !== allocatable[name]) (changes ??= {})[name] = capacity[name] ?? null;
  }
  return changes;
}

/**
 * The patch for nodes/status. It always has the conditions, because they contain the heartbeat, and otherwise only
 * changed fields.
 */
export function nodeStatusPatch(next: NodeStatus, previous: NodeStatus, imagesChanged: boolean): object {
  const conditions = next.conditions ?? [];
  const sameRuntime = previous.nodeInfo?.containerRuntimeVersion === next.nodeInfo?.containerRuntimeVersion;
  const sameBoot = previous.nodeInfo?.bootID === next.nodeInfo?.bootID;
  const sameKubelet =
    previous.nodeInfo?.kubeletVersion === next.nodeInfo?.kubeletVersion &&
    deepEqual(previous.daemonEndpoints, next.daemonEndpoints);
  const extended = extendedChanges(previous);
  const sameCapacity = Object.keys(next.capacity ?? {}).every(
    (resource) =>
      previous.capacity?.[resource] === next.capacity?.[resource] &&
      previous.allocatable?.[resource] === next.allocatable?.[resource],
  );
  return {
    status: {
      '$setElementOrder/conditions': conditions.map(({ type }) => ({ type })),
      conditions,
      ...(!deepEqual(next.declaredFeatures, previous.declaredFeatures) && {
        declaredFeatures: next.declaredFeatures ?? null,
      }),
      ...(imagesChanged ? { images: next.images } : {}),
      ...(sameCapacity ? {} : { capacity: next.capacity }),
      ...(sameCapacity && extended === undefined
        ? {}
        : { allocatable: { ...(sameCapacity ? {} : next.allocatable), ...extended } }),
      ...(sameRuntime && sameBoot && sameKubelet
        ? {}
        : { nodeInfo: next.nodeInfo, addresses: next.addresses, daemonEndpoints: next.daemonEndpoints }),
    },
  };
}
