// Reads the inside of a box at one moment, for the cluster view and the command.
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import type { Box } from '../../pictures/inside/box.ts';
import type { Cluster } from '../cluster-types.ts';
import { observeLoop, observeNode } from './observe-machines.ts';
import { namedBox } from './box-names.ts';
import { podBox } from './observe-pod.ts';
import { workloadBox } from './observe-workload.ts';

/** Undefined if the cluster has no record of the box at that moment. Without `timeUs`, the moment is now. */
type BoxReader = (cluster: Cluster, address: BoxAddress, timeUs?: number) => Box | undefined;

const readers: Partial<Record<BoxAddress['kind'], BoxReader>> = {
  pod: podBox,
  workload: workloadBox,
  controller: observeLoop,
  scheduler: observeLoop,
  node: observeNode,
};

export const boxOf: BoxReader = (cluster, address, timeUs) => {
  const named = namedBox(cluster, address, timeUs);
  return named && readers[named.kind]?.(cluster, named, timeUs);
};
