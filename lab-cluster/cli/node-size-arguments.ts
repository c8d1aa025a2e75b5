// Reads the flags that choose the size of the nodes.
import { type Values, wholeNumber } from '../features/cluster-commands/command-line.ts';
import {
  isNodeCpus,
  isNodeMemoryGi,
  MAX_NODE_CPUS,
  MAX_NODE_MEMORY_GI,
  memoryGiIn,
  type NodeSize,
  nodeSizeIn,
} from '../index.ts';

export const NODE_SIZE_FLAGS = ['--node-cpus', '--node-memory'] as const;

/** Returns a sentence about the error, if a value is wrong. */
export function nodeSizeArguments(values: Values): NodeSize | string {
  const [cpus, memory] = NODE_SIZE_FLAGS.map((flag) => values.get(flag));
  const [nodeCpus, nodeMemoryGi] = [wholeNumber(cpus ?? ''), memoryGiIn(memory ?? '')];
  if (cpus !== undefined && !isNodeCpus(nodeCpus))
    return `--node-cpus takes a whole number from 1 to ${MAX_NODE_CPUS}, not "${cpus}"`;
  if (memory !== undefined && !isNodeMemoryGi(nodeMemoryGi))
    return `--node-memory takes 1Gi to ${MAX_NODE_MEMORY_GI}Gi, with a unit as in 4Gi or 1500Mi, not "${memory}"`;
  return nodeSizeIn({ nodeCpus, nodeMemoryGi });
}
