// The row of a node in the picture: its status, and the sum of its pods' requests.
import { printedNodeStatus } from '../../api/core/node/kind.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import { podRequests } from '../../api/core/pod/pod-resources.ts';
import { isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { milliValue } from '../../api/shared/quantities/quantity.ts';
import type { NodeRow } from './picture-types.ts';

/** The sum of the requests of all pods on a node. */
export interface NodeLoad {
  cpuMilli: number;
  memoryBytes: number;
  pods: number;
}

export function emptyLoad(): NodeLoad {
  return { cpuMilli: 0, memoryBytes: 0, pods: 0 };
}

/** Adds the requests of a pod. Finished pods do not count. */
export function addLoad(load: NodeLoad, pod: Pod): void {
  if (isPodTerminal(pod)) return;
  const requests = podRequests(pod.spec);
  load.cpuMilli += requests.cpu ?? 0;
  load.memoryBytes += (requests.memory ?? 0) / 1000;
  load.pods++;
}

const rows = new WeakMap<KubeNode, NodeRow>();

/** Returns the same row as long as the node and its load do not change. */
export function nodeRow(node: KubeNode, load: NodeLoad): NodeRow {
  const known = rows.get(node);
  if (
    known !== undefined &&
    known.cpuMilli.requested === load.cpuMilli &&
    known.memoryBytes.requested === load.memoryBytes &&
    known.pods.count === load.pods
  ) {
    return known;
  }
  const row = makeRow(node, load);
  rows.set(node, row);
  return row;
}

function makeRow(node: KubeNode, load: NodeLoad): NodeRow {
  const { metadata, spec, status } = node;
  const allocatable = status.allocatable ?? {};
  const pressures = (status.conditions ?? []).filter(
    (each) => each.status === 'True' && each.type.endsWith('Pressure'),
  );
  return {
    uid: metadata.uid,
    ...(spec.unschedulable === true && { unschedulable: true }),
    name: metadata.name,
    ready: status.conditions?.find(({ type }) => type === 'Ready')?.status ?? 'Unknown',
    ...(lacksNetwork(node) && { lacksNetwork: true }),
    state: [
      printedNodeStatus(node).replace(',SchedulingDisabled', ', cordoned'),
      ...pressures.map(({ type }) => type),
    ].join(', '),
    cpuMilli: { requested: load.cpuMilli, allocatable: milliValue(allocatable.cpu) },
    memoryBytes: { requested: load.memoryBytes, allocatable: milliValue(allocatable.memory) / 1000 },
    pods: { count: load.pods, allocatable: milliValue(allocatable.pods) / 1000 },
    address: status.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '',
    podCidr: spec.podCIDR ?? '',
    runtime: runtimeProcess(status.nodeInfo?.containerRuntimeVersion),
  };
}

export function lacksNetwork({ status }: KubeNode): boolean {
  const ready = status.conditions?.find(({ type }) => type === 'Ready');
  return ready?.status === 'False' && ready.message?.includes('NetworkPluginNotReady') === true;
}

/** The process of a runtime whose version is `cri-o://1.34.0`. */
function runtimeProcess(version = ''): string {
  const [name = ''] = version.split('://');
  return { 'cri-o': 'crio', docker: 'cri-dockerd' }[name] ?? 'containerd';
}
