// Chooses nodes on which an application has room, so that no finding comes from a cluster that is too small.
import { MAX_NODE_CPUS, MAX_NODE_MEMORY_GI } from '../../../components/node/node-size.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Demand, demandOf } from '../../../manifests/project/needs/room.ts';

export interface Size {
  readonly workers: number;
  readonly nodeCpus: number;
  readonly nodeMemoryGi: number;
}

const MAX_PODS = 300;
const MAX_OBJECTS = 2000;
const MAX_WORKERS = 60;
/** The scenario `scale` adds at most so many pods to a workload. */
export const MAX_ADDED_PODS = 5;
/** Two in each zone, so that a disk can move to another node. */
const MIN_WORKERS = 6;
const PODS_PER_NODE = 30;

/** `versions`: the objects of each version. Returns a sentence if the application is too large. */
export function sizeFor(versions: readonly (readonly KubeObject[])[]): Size | string {
  const objects = Math.max(...versions.map(({ length }) => length));
  if (objects > MAX_OBJECTS)
    return `the application has ${objects} objects, and a rehearsal takes at most ${MAX_OBJECTS}`;
  const all = versions.map((version) => version.flatMap((object) => demandOf(object, version) ?? []));
  const total = (amount: (demand: Demand) => number): number =>
    Math.max(...all.map((demands) => demands.reduce((sum, each) => sum + amount(each), 0)));
  const most = (amount: (demand: Demand) => number): number => Math.max(0, ...all.flat().map(amount));
  const pods = total(({ replicas }) => replicas);
  if (pods > MAX_PODS)
    return `the application has ${pods} pods, and a rehearsal takes at most ${MAX_PODS}. Lower its replicas`;
  const needed = Math.max(
    MIN_WORKERS,
    pods / PODS_PER_NODE,
    most((each) => (each.needsOwnNode ? peakOf(each) : 0)),
  );
  if (needed > MAX_WORKERS)
    return `the application needs ${needed} nodes, and a rehearsal has at most ${MAX_WORKERS}. Lower its replicas`;
  const workers = Math.ceil(needed / 3) * 3;
  // Two zones hold all pods during an update. One node holds all replicas of any one workload, and the add-ons.
  const perNode = (resource: 'cpu' | 'memoryGi'): number => {
    const share = total((each) => each[resource] * (each.isOnEachNode ? 2 : (peakOf(each) * 3) / workers));
    return 2 ** Math.ceil(Math.log2(share + most((each) => each[resource] * each.replicas) + 1));
  };
  return {
    workers,
    nodeCpus: Math.min(MAX_NODE_CPUS, Math.max(4, perNode('cpu'))),
    nodeMemoryGi: Math.min(MAX_NODE_MEMORY_GI, Math.max(8, perNode('memoryGi'))),
  };
}

function peakOf({ replicas, isScaled }: Demand): number {
  return replicas + (isScaled ? MAX_ADDED_PODS : 2);
}
