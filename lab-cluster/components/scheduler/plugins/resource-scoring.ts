// Scores a node by the share of its resources that would be in use: the less the better, the more the better, or by a
// curve.
// Models least_allocated.go, most_allocated.go and requested_to_capacity_ratio.go of
// pkg/scheduler/framework/plugins/noderesources.
import { MAX_SCORE } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import type { PodInfo } from '../pod-info.ts';

export interface ScoringStrategy {
  readonly type?: 'LeastAllocated' | 'MostAllocated' | 'RequestedToCapacityRatio';
  /** The default is `cpu` and `memory`, both with weight 1. */
  readonly resources?: readonly { readonly name: string; readonly weight?: number }[];
  /** The points of the curve: a utilization from 0 to 100 with its score from 0 to 10. */
  readonly requestedToCapacityRatio?: { readonly shape?: readonly ShapePoint[] };
}

interface ShapePoint {
  readonly utilization: number;
  readonly score: number;
}

type Rate = (requested: number, allocatable: number) => number;

/** The configuration has scores up to 10, plugins up to 100. */
const SHAPE_FACTOR = 10;

export function createResourceScorer(strategy: ScoringStrategy = {}): (pod: PodInfo, node: NodeInfo) => number {
  const rate = rateOf(strategy);
  if (strategy.resources === undefined && strategy.type !== 'RequestedToCapacityRatio')
    return (pod, node) => scoreCpuAndMemory(rate, pod, node);
  const resources = (strategy.resources ?? [{ name: 'cpu' }, { name: 'memory' }]).map(({ name, weight = 1 }) => ({
    name,
    weight,
  }));
  const isRatio = strategy.type === 'RequestedToCapacityRatio';
  return (pod, node) => {
    let sum = 0;
    let weights = 0;
    for (const { name, weight } of resources) {
      const { requested, allocatable } = useOf(name, pod, node);
      if (allocatable === 0) continue;
      const score = rate(requested, allocatable);
      // A resource at the curve's lowest point does not count at all.
      if (isRatio && score === 0) continue;
      sum += score * weight;
      weights += weight;
    }
    if (weights === 0) return 0;
    return isRatio ? Math.round(sum / weights) : Math.floor(sum / weights);
  };
}

/** The default resources, without a loop: this runs for each pod and node. */
function scoreCpuAndMemory(rate: Rate, pod: PodInfo, node: NodeInfo): number {
  const { allocatableMilliCpu, allocatableMemoryBytes } = node;
  const count = (allocatableMilliCpu > 0 ? 1 : 0) + (allocatableMemoryBytes > 0 ? 1 : 0);
  if (count === 0) return 0;
  const cpu = allocatableMilliCpu === 0 ? 0 : rate(node.scoredMilliCpu + pod.scoredMilliCpu, allocatableMilliCpu);
  const memory =
    allocatableMemoryBytes === 0 ? 0 : rate(node.scoredMemoryBytes + pod.scoredMemoryBytes, allocatableMemoryBytes);
  return Math.floor((cpu + memory) / count);
}

function useOf(
  name: string,
  pod: PodInfo,
  node: NodeInfo,
): { readonly requested: number; readonly allocatable: number } {
  if (name === 'cpu')
    return { requested: node.scoredMilliCpu + pod.scoredMilliCpu, allocatable: node.allocatableMilliCpu };
  if (name === 'memory')
    return { requested: node.scoredMemoryBytes + pod.scoredMemoryBytes, allocatable: node.allocatableMemoryBytes };
  const asked = pod.others?.[name] ?? 0;
  // An extended resource counts only for pods that request it.
  if (asked === 0 && name.includes('/')) return { requested: 0, allocatable: 0 };
  return { requested: (node.others[name] ?? 0) + asked, allocatable: node.allocatableOthers[name] ?? 0 };
}

function rateOf({ type = 'LeastAllocated', requestedToCapacityRatio }: ScoringStrategy): Rate {
  switch (type) {
    case 'LeastAllocated':
      return (requested, allocatable) =>
        requested > allocatable ? 0 : Math.floor(((allocatable - requested) * MAX_SCORE) / allocatable);
    case 'MostAllocated':
      return (requested, allocatable) => Math.floor((Math.min(requested, allocatable) * MAX_SCORE) / allocatable);
    case 'RequestedToCapacityRatio': {
      const shape = requestedToCapacityRatio?.shape ?? [];
      return (requested, allocatable) =>
        valueOn(shape, requested > allocatable ? 100 : Math.floor((requested * 100) / allocatable));
    }
  }
}

/**
 * The score at a utilization, on the straight line between the two nearest points. Models BuildBrokenLinearFunction.
 */
function valueOn(shape: readonly ShapePoint[], utilization: number): number {
  for (const [i, point] of shape.entries()) {
    if (utilization > point.utilization) continue;
    const before = shape[i - 1];
    if (before === undefined) return point.score * SHAPE_FACTOR;
    const rise = (point.score - before.score) * SHAPE_FACTOR * (utilization - before.utilization);
    return before.score * SHAPE_FACTOR + Math.trunc(rise / (point.utilization - before.utilization));
  }
  return (shape.at(-1)?.score ?? 0) * SHAPE_FACTOR;
}
