// Lists each node of a recorded decision with the pods whose requests the scheduler counted on it.
import { rivalsOn } from './filters.ts';
import type { CycleInput } from './framework.ts';
import { type NodeInfo, podsOf, withPod } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import { nodesOf } from './snapshot.ts';

export interface NodeLoad {
  readonly node: NodeInfo;
  readonly pods: readonly PodInfo[];
}

/** A pod that has evicted others counts on the node that it waits for, as it does in the filters. */
export function nodeLoads({ snapshot, pod }: CycleInput): readonly NodeLoad[] {
  return [...nodesOf(snapshot)].map((own) => {
    const node = rivalsOn(snapshot, own.name, pod).reduce(withPod, own);
    return { node, pods: [...podsOf(node)] };
  });
}
