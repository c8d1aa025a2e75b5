// Prefers nodes that would use similar shares of their CPU and memory.
// Models pkg/scheduler/framework/plugins/noderesources/balanced_allocation.go.
import { definePlugin, MAX_SCORE, SKIP } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import type { PodInfo } from '../pod-info.ts';

export const nodeResourcesBalancedAllocation = definePlugin<undefined, PodInfo>({
  name: 'NodeResourcesBalancedAllocation',
  isLocal: true,
  weight: 1,
  retriedAfter: [],
  // A pod without requests does not change the balance.
  beforeScore: ({ pod }) => (pod.milliCpu === 0 && pod.memoryBytes === 0 ? SKIP : { state: pod }),
  score(pod, node, { release }) {
    const after = balanceOf(node, pod.milliCpu, pod.memoryBytes);
    if (release?.has('BalanceChangeScored') !== true) return after;
    // A pod that leaves the balance as it is gets 75.
    return MAX_SCORE / 2 + Math.floor((MAX_SCORE / 2 + after - balanceOf(node, 0, 0)) / 2);
  },
});

function balanceOf(node: NodeInfo, moreMilliCpu: number, moreMemoryBytes: number): number {
  // A single resource is always in balance.
  if (node.allocatableMilliCpu === 0 || node.allocatableMemoryBytes === 0) return MAX_SCORE;
  const cpu = Math.min(1, (node.milliCpu + moreMilliCpu) / node.allocatableMilliCpu);
  const memory = Math.min(1, (node.memoryBytes + moreMemoryBytes) / node.allocatableMemoryBytes);
  return Math.floor((1 - Math.abs(cpu - memory) / 2) * MAX_SCORE);
}
