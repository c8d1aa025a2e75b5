// Shows active faults in the picture's data: nodes name their fault, and pods say when their machine is off or their
// node is lost.
import type { FaultMark, NodeRow, PodRow } from '../picture-types.ts';
import type { DrawnRows } from './drawn-rows.ts';

/** Returns the same picture if all nodes are ready and no fault is shown. */
export function withFaults<Rows extends DrawnRows>(picture: Rows, faults: readonly FaultMark[]): Rows {
  const nodes = picture.nodes.map((node) => markedNode(node, faults));
  const lost = new Map(nodes.filter(isLost).map(({ name }) => [name, isOff(name, faults)]));
  if (lost.size === 0 && nodes.every((node, index) => node === picture.nodes[index])) {
    return picture;
  }
  const podsByNode = new Map(picture.podsByNode);
  for (const [node, off] of lost) {
    podsByNode.set(node, podsByNode.get(node)?.map((pod) => lostPod(pod, off)) ?? []);
  }
  // A part of the cluster whose pod is lost is not starting.
  const hit = new Set([...lost.keys()].flatMap((node) => podsByNode.get(node)?.map(({ workload }) => workload) ?? []));
  const loops = picture.loops.map((loop) => (hit.has(loop.key) ? { ...loop, lost: 'node' } : loop));
  return { ...picture, nodes, podsByNode, loops };
}

/** A node without a network plugin is not ready either, but its kubelet answers and its pods run. */
function isLost({ ready, lacksNetwork }: NodeRow): boolean {
  return ready === 'Unknown' || (ready === 'False' && lacksNetwork !== true);
}

function isOff(machine: string, faults: readonly FaultMark[]): boolean {
  return faults.some(({ fault, machines }) => fault === 'switch-off' && machines.includes(machine));
}

/** The Node object of a machine that is off says Ready for 50 s more. */
function markedNode(node: NodeRow, faults: readonly FaultMark[]): NodeRow {
  if (isOff(node.name, faults)) {
    return { ...node, ready: 'Unknown', state: `off, ${node.state}` };
  }
  const own = faults.findLast(
    ({ machines, processes }) =>
      machines.includes(node.name) || processes.some((name) => name.endsWith(`/${node.name}`)),
  );
  return own === undefined ? node : { ...node, state: `${node.state}, ${own.badge}` };
}

function lostPod(pod: PodRow, off: boolean): PodRow {
  if (pod.health === 'ended' || (pod.ready && !off)) {
    return pod;
  }
  const containers = off ? pod.containers.map((dot) => ({ ...dot, state: 'ended' as const })) : pod.containers;
  return { ...pod, ready: false, containers, lost: off ? 'machine' : 'node' };
}
