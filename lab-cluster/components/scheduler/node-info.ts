// The facts about a node that scheduling needs: its resources, what its pods use, and the shapes of its pods. Objects
// are immutable.
// Models pkg/scheduler/framework/types.go NodeInfo.
import type { KubeNode, Taint } from '../../api/core/node/types.ts';
import { milliValue } from '../../api/shared/quantities/quantity.ts';
import type { MilliResources } from '../../api/core/pod/pod-resources.ts';
import type { Labels } from '../../api/shared/selectors/selector.ts';
import type { HostPort } from '../../api/core/pod/host-ports.ts';
import type { PodInfo, PodShape } from './pod-info.ts';

export const HOSTNAME = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';

export interface ShapeCount {
  readonly shape: PodShape;
  readonly count: number;
}

/** The node's pods, newest first. Snapshots share the older ones. */
export interface PodChain {
  readonly info: PodInfo;
  readonly older: PodChain | undefined;
}

export interface NodeInfo {
  readonly name: string;
  readonly node: KubeNode;
  readonly labels: Labels;
  /** The two labels by which pods are spread by default, because they are read for each pod and node. */
  readonly hostname: string | undefined;
  readonly zone: string | undefined;
  readonly taints: readonly Taint[];
  readonly unschedulable: boolean;
  readonly allocatableMilliCpu: number;
  readonly allocatableMemoryBytes: number;
  readonly allocatablePods: number;
  /** Thousandths, by resource name. */
  readonly allocatableOthers: MilliResources;
  readonly milliCpu: number;
  readonly memoryBytes: number;
  readonly scoredMilliCpu: number;
  readonly scoredMemoryBytes: number;
  readonly others: MilliResources;
  readonly podCount: number;
  readonly pods: PodChain | undefined;
  readonly shapes: readonly ShapeCount[];
  readonly hostPorts: readonly HostPort[];
  /** The node's pods with required anti-affinity. */
  readonly antiAffine: readonly PodInfo[];
  /** The node's pods that prefer or require to be near other pods, or prefer to be away from them. */
  readonly preferring: readonly PodInfo[];
  /** The size in bytes of each image on the node. */
  readonly images: ReadonlyMap<string, number>;
}

const nothing: MilliResources = {};

export function emptyNodeInfo(node: KubeNode): NodeInfo {
  // With a spread at the start, V8 would give each node a layout of its own.
  return Object.assign(nodeFacts(node), {
    milliCpu: 0,
    memoryBytes: 0,
    scoredMilliCpu: 0,
    scoredMemoryBytes: 0,
    others: nothing,
    podCount: 0,
    pods: undefined,
    shapes: [],
    hostPorts: [],
    antiAffine: [],
    preferring: [],
  });
}

/** Replaces the Node object and keeps the pods. */
export function withNode(info: NodeInfo, node: KubeNode): NodeInfo {
  const { metadata, spec, status } = info.node;
  const hasSameStatus = status.allocatable === node.status.allocatable && status.images === node.status.images;
  return hasSameStatus && spec === node.spec && metadata.labels === node.metadata.labels
    ? { ...info, node }
    : { ...info, ...nodeFacts(node) };
}

export function withPod(info: NodeInfo, pod: PodInfo): NodeInfo {
  return changed(info, pod, 1);
}

export function withoutPod(info: NodeInfo, pod: PodInfo): NodeInfo {
  return changed(info, pod, -1);
}

/** The value of a topology key on a node. */
export function domainOf(node: NodeInfo, topologyKey: string): string | undefined {
  if (topologyKey === HOSTNAME) return node.hostname;
  return topologyKey === ZONE ? node.zone : node.labels[topologyKey];
}

const zones = new Map<string, string>();
const MAX_ZONES = 1024;

/** Returns the same string for equal zones, which makes them faster keys of maps. */
function sharedZone(zone: string | undefined): string | undefined {
  if (zone === undefined) return undefined;
  const known = zones.get(zone);
  if (known === undefined && zones.size < MAX_ZONES) zones.set(zone, zone);
  return known ?? zone;
}

function nodeFacts(node: KubeNode) {
  const labels: Labels = node.metadata.labels ?? {};
  const allocatable = node.status.allocatable ?? {};
  const others: Record<string, number> = {};
  for (const name in allocatable) {
    if (name !== 'cpu' && name !== 'memory' && name !== 'pods') others[name] = milliValue(allocatable[name]);
  }
  const images = new Map<string, number>();
  for (const { names = [], sizeBytes = 0 } of node.status.images ?? [])
    for (const name of names) images.set(name, sizeBytes);
  return {
    name: node.metadata.name,
    node,
    labels,
    hostname: labels[HOSTNAME],
    zone: sharedZone(labels[ZONE]),
    taints: node.spec.taints ?? [],
    unschedulable: node.spec.unschedulable === true,
    allocatableMilliCpu: milliValue(allocatable['cpu']),
    allocatableMemoryBytes: milliValue(allocatable['memory']) / 1000,
    allocatablePods: milliValue(allocatable['pods']) / 1000,
    allocatableOthers: others,
    images,
  };
}

function changed(info: NodeInfo, pod: PodInfo, sign: 1 | -1): NodeInfo {
  return {
    name: info.name,
    node: info.node,
    labels: info.labels,
    hostname: info.hostname,
    zone: info.zone,
    taints: info.taints,
    unschedulable: info.unschedulable,
    allocatableMilliCpu: info.allocatableMilliCpu,
    allocatableMemoryBytes: info.allocatableMemoryBytes,
    allocatablePods: info.allocatablePods,
    allocatableOthers: info.allocatableOthers,
    images: info.images,
    milliCpu: info.milliCpu + sign * pod.milliCpu,
    memoryBytes: info.memoryBytes + sign * pod.memoryBytes,
    scoredMilliCpu: info.scoredMilliCpu + sign * pod.scoredMilliCpu,
    scoredMemoryBytes: info.scoredMemoryBytes + sign * pod.scoredMemoryBytes,
    others: pod.others === undefined ? info.others : sum(info.others, pod.others, sign),
    podCount: info.podCount + sign,
    pods: sign > 0 ? { info: pod, older: info.pods } : without(info.pods, pod),
    shapes: counted(info.shapes, pod.shape, sign),
    hostPorts: pod.hostPorts.length === 0 ? info.hostPorts : movedPorts(info.hostPorts, pod.hostPorts, sign),
    antiAffine: pod.requiredAntiAffinity.length === 0 ? info.antiAffine : movedPods(info.antiAffine, pod, sign),
    preferring: pod.hasPreferences ? movedPods(info.preferring, pod, sign) : info.preferring,
  };
}

function counted(shapes: readonly ShapeCount[], shape: PodShape, sign: 1 | -1): readonly ShapeCount[] {
  const at = shapes.findIndex((each) => each.shape === shape);
  const known = shapes[at];
  if (known === undefined) return sign > 0 ? [...shapes, { shape, count: 1 }] : shapes;
  const count = known.count + sign;
  return count === 0 ? shapes.toSpliced(at, 1) : shapes.with(at, { shape, count });
}

function without(pods: PodChain | undefined, pod: PodInfo): PodChain | undefined {
  const newer: PodInfo[] = [];
  let chain = pods;
  for (; chain !== undefined && chain.info !== pod; chain = chain.older) newer.push(chain.info);
  let rest = chain?.older;
  for (let i = newer.length - 1; i >= 0; i--) rest = { info: newer[i] as PodInfo, older: rest };
  return rest;
}

export function* podsOf({ pods }: NodeInfo): Iterable<PodInfo> {
  for (let chain = pods; chain !== undefined; chain = chain.older) yield chain.info;
}

function sum(one: MilliResources, other: MilliResources, sign: 1 | -1): MilliResources {
  const total: Record<string, number> = { ...one };
  for (const name in other) total[name] = (total[name] ?? 0) + sign * (other[name] ?? 0);
  return total;
}

function movedPorts(ports: readonly HostPort[], own: readonly HostPort[], sign: 1 | -1): readonly HostPort[] {
  return sign > 0 ? [...ports, ...own] : ports.filter((port) => !own.includes(port));
}

function movedPods(pods: readonly PodInfo[], pod: PodInfo, sign: 1 | -1): readonly PodInfo[] {
  return sign > 0 ? [...pods, pod] : pods.filter((each) => each !== pod);
}
