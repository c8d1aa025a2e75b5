// Calculates how long a pod may stay on a node with NoExecute taints.
import type { KubeNode, Taint } from './types.ts';
import { tolerates } from '../pod/placement.ts';
import type { Pod } from '../pod/types.ts';

export function noExecuteTaints(node: KubeNode): readonly Taint[] {
  return (node.spec.taints ?? []).filter((taint) => taint.effect === 'NoExecute');
}

/** How long the pod tolerates all these taints: the shortest time of the first toleration of each. */
export function toleratedSeconds(pod: Pod, taints: readonly Taint[]): number | 'forever' {
  let shortest: number | 'forever' = 'forever';
  for (const taint of taints) {
    const first = pod.spec.tolerations?.find((toleration) => tolerates(toleration, taint));
    if (first === undefined) return 0;
    if (first.tolerationSeconds === undefined) continue;
    const seconds = Math.max(0, first.tolerationSeconds);
    if (shortest === 'forever' || seconds < shortest) shortest = seconds;
  }
  return shortest;
}
