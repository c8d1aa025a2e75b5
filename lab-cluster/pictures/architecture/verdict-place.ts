// Chooses what the verdict on a workload lights up. A red controller manager would blame a component that works.
import type { Actor, FlowStep } from '../flow-types.ts';
import type { Architecture, ShownPod } from './architecture-types.ts';

const UNREADY: readonly ShownPod['tile']['state'][] = ['failing', 'starting', 'waiting'];

export function withVerdictPlace(cluster: Architecture, step: FlowStep): FlowStep {
  const { state, trouble } = cluster.controllers;
  if (!step.isVerdict || step.actors[0].part !== 'controllers' || state !== 'up' || trouble !== '') return step;
  return { ...step, actors: [placeOf(cluster, step.objects[0])] };
}

/** A pod that is not ready, or the scheduler if one has no node. */
function placeOf({ workers, planes, waiting }: Architecture, workload: string | undefined): Actor {
  const isUnready = (pod: ShownPod): boolean => pod.workload === workload && UNREADY.includes(pod.tile.state);
  for (const { name, pods } of [...workers, ...planes]) {
    const pod = pods.find(isUnready);
    if (pod) return { part: 'pod', pod: pod.key, machine: name };
  }
  return { part: waiting.some((pod) => pod.workload === workload) ? 'scheduler' : 'you' };
}
