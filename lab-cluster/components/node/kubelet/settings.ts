// The fields of a KubeletConfiguration that have an effect, their defaults, and the resources that they leave for pods.
import type { Release } from '../../../api/shared/releases/release.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { remembered } from '../../../base/text/remembered.ts';
import { milliValue, subtractQuantities } from '../../../api/shared/quantities/quantity.ts';
import { parseDuration } from '../../../base/text/duration.ts';

export type Amounts = Readonly<Record<string, string>>;

export interface NodeTaint {
  readonly key: string;
  readonly value?: string;
  readonly effect: 'NoSchedule' | 'PreferNoSchedule' | 'NoExecute';
}

/** `startup/tables.ts` lists the other fields. */
export interface KubeletConfiguration {
  readonly enableServer: boolean;
  readonly address: string;
  readonly port: number;
  readonly readOnlyPort: number;
  readonly healthzPort: number;
  readonly authentication: {
    readonly anonymous: { readonly enabled: boolean };
    readonly x509: { readonly clientCAFile: string };
  };
  readonly authorization: { readonly mode: string };
  readonly containerRuntimeEndpoint: string;
  readonly failSwapOn: boolean;
  readonly registerNode: boolean;
  readonly registerWithTaints: readonly NodeTaint[];
  readonly providerID: string;
  readonly staticPodPath: string;
  readonly fileCheckFrequency: string;
  readonly staticPodURL: string;
  readonly staticPodURLHeader: Readonly<Record<string, readonly string[]>>;
  readonly httpCheckFrequency: string;
  readonly syncFrequency: string;
  readonly nodeStatusUpdateFrequency: string;
  readonly nodeStatusReportFrequency: string;
  readonly nodeLeaseDurationSeconds: number;
  readonly clusterDNS: readonly string[];
  readonly clusterDomain: string;
  readonly resolvConf: string;
  readonly maxPods: number;
  readonly podsPerCore: number;
  readonly kubeReserved: Amounts;
  readonly systemReserved: Amounts;
  readonly allowedUnsafeSysctls: readonly string[];
  readonly evictionHard: Amounts;
  readonly mergeDefaultEvictionSettings: boolean;
  readonly evictionSoft: Amounts;
  readonly evictionSoftGracePeriod: Amounts;
  readonly evictionMaxPodGracePeriod: number;
  readonly evictionMinimumReclaim: Amounts;
  readonly evictionPressureTransitionPeriod: string;
  readonly imageGCHighThresholdPercent: number;
  readonly imageGCLowThresholdPercent: number;
  readonly imageMinimumGCAge: string;
  readonly crashLoopBackOff: { readonly maxContainerRestartPeriod?: string | null };
}

export const defaultSettings: KubeletConfiguration = {
  enableServer: true,
  address: '0.0.0.0',
  port: 10_250,
  readOnlyPort: 0,
  healthzPort: 10_248,
  authentication: { anonymous: { enabled: false }, x509: { clientCAFile: '' } },
  authorization: { mode: 'Webhook' },
  containerRuntimeEndpoint: 'unix:///run/containerd/containerd.sock',
  failSwapOn: true,
  registerNode: true,
  registerWithTaints: [],
  providerID: '',
  staticPodPath: '',
  fileCheckFrequency: '20s',
  staticPodURL: '',
  staticPodURLHeader: {},
  httpCheckFrequency: '20s',
  syncFrequency: '1m0s',
  nodeStatusUpdateFrequency: '10s',
  nodeStatusReportFrequency: '5m0s',
  nodeLeaseDurationSeconds: 40,
  clusterDNS: [],
  clusterDomain: '',
  resolvConf: '/etc/resolv.conf',
  maxPods: 110,
  podsPerCore: 0,
  kubeReserved: {},
  systemReserved: {},
  allowedUnsafeSysctls: [],
  evictionHard: {
    'imagefs.available': '15%',
    'imagefs.inodesFree': '5%',
    'memory.available': '100Mi',
    'nodefs.available': '10%',
    'nodefs.inodesFree': '5%',
  },
  mergeDefaultEvictionSettings: false,
  evictionSoft: {},
  evictionSoftGracePeriod: {},
  evictionMaxPodGracePeriod: 0,
  evictionMinimumReclaim: {},
  evictionPressureTransitionPeriod: '5m0s',
  imageGCHighThresholdPercent: 85,
  imageGCLowThresholdPercent: 80,
  imageMinimumGCAge: '2m0s',
  crashLoopBackOff: {},
};

/** Quantities, as in the status of a Node. */
export type NodeResources = Readonly<Record<'cpu' | 'ephemeral-storage' | 'memory' | 'pods', string>>;

/** What a machine has by default. */
export const machineResources = { cpu: '4', 'ephemeral-storage': '100Gi', memory: '8Gi' } as const;
type MachineResource = keyof typeof machineResources;
export type MachineSize = Partial<Pick<NodeResources, 'cpu' | 'memory'>>;

export function capacityOf({ maxPods, podsPerCore }: KubeletConfiguration, size?: MachineSize): NodeResources {
  const { cpu, memory } = { ...machineResources, ...size };
  const pods = podsPerCore > 0 ? Math.min(maxPods, podsPerCore * Number(cpu)) : maxPods;
  return { cpu, 'ephemeral-storage': machineResources['ephemeral-storage'], memory, pods: String(pods) };
}

/** In the units of the Node's status. */
export function asReported(resources: NodeResources, release: Release): NodeResources {
  if (!release.has('DecimalEphemeralCapacity')) return resources;
  return { ...resources, 'ephemeral-storage': String(milliValue(resources['ephemeral-storage']) / 1000) };
}

/**
 * What the machine has of a resource, without the amounts that are reserved for its own programs. It can be negative.
 */
export function unreserved(
  { kubeReserved, systemReserved }: KubeletConfiguration,
  resource: MachineResource,
  has: string = machineResources[resource],
): string {
  const reserved = [kubeReserved[resource], systemReserved[resource]].filter((amount) => amount !== undefined);
  return reserved.reduce<string>(subtractQuantities, has);
}

/**
 * What pods can request. Models GetNodeAllocatableReservation. Simplified: hard eviction thresholds are subtracted only
 * if the file sets them, so that a new node has round numbers.
 */
export function allocatableOf(settings: KubeletConfiguration, size?: MachineSize): NodeResources {
  const capacity = capacityOf(settings, size);
  if (last?.settings !== settings || !deepEqual(last.capacity, capacity))
    last = { settings, capacity, allocatable: computeAllocatable(settings, capacity) };
  return last.allocatable;
}

/** Most nodes have the same settings and size. */
let last:
  | { readonly settings: KubeletConfiguration; readonly capacity: NodeResources; readonly allocatable: NodeResources }
  | undefined;

function computeAllocatable(settings: KubeletConfiguration, capacity: NodeResources): NodeResources {
  const hard = settings.evictionHard === defaultSettings.evictionHard ? {} : settings.evictionHard;
  const left = (resource: MachineResource, threshold = '0'): string => {
    const amount = threshold.endsWith('%')
      ? String(shareOf(threshold, milliValue(capacity[resource]) / 1000))
      : threshold;
    const rest = subtractQuantities(unreserved(settings, resource, capacity[resource]), amount);
    return milliValue(rest) > 0 ? rest : '0';
  };
  const storage = left('ephemeral-storage', hard['nodefs.available']);
  return {
    ...capacity,
    cpu: left('cpu'),
    'ephemeral-storage': storage,
    memory: left('memory', hard['memory.available']),
  };
}

/** `10%` of an amount. As upstream, the threshold `100%` is switched off. */
export function shareOf(percentage: string, whole: number): number {
  return percentage === '100%' ? 0 : Math.floor((whole * Number(percentage.slice(0, -1))) / 100);
}

/** `1m30s` in microseconds. NaN if the text is no duration. Simplified: no setting may be negative. */
export const durationUs = remembered((text): number => {
  const nanos = parseDuration(text);
  return typeof nanos === 'string' || nanos < 0n ? Number.NaN : Math.round(Number(nanos) / 1000);
});

const MIN_MS = 1_000;
/** About a year, which keeps the times of events in whole numbers. */
const MAX_MS = 2 ** 35;

/**
 * The time between two rounds of a loop. Simplified: at least a second, because each round is an event of the
 * simulation.
 */
export function periodMs(text: string): number {
  return Math.min(Math.max(MIN_MS, Math.round(durationUs(text) / 1000)), MAX_MS);
}

/** The longest time that a container waits for its restart. */
export function maxRestartPeriodMs({ crashLoopBackOff }: KubeletConfiguration): number {
  return periodMs(crashLoopBackOff.maxContainerRestartPeriod ?? '5m0s');
}
