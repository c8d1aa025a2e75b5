// Finds what keeps a pod off the nodes, from the facts that the scheduler has recorded for each of them.
import type { KubeNode } from '../../../../api/core/node/types.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { RejectedNode, RejectionFact } from '../../../../components/scheduler/rejection-types.ts';
import type { WhySource } from '../../question.ts';
import { placementCauses } from '../../wording/placement-rules.ts';
import { lackOfRoom } from './lack-of-room.ts';
import { labelMismatch, type Obstacle, violatedRule } from './placement-rules.ts';

export interface Obstacles {
  /** The first one has the advice. */
  readonly obstacles: readonly Obstacle[];
  /** The node that the pod waits for, because it has a condition such as NotReady. */
  readonly awaited?: KubeNode | undefined;
}

/** These rules choose the nodes that a pod is meant for. Such a rule is the obstacle only if it leaves no node. */
const CHOOSING_RULES = ['node-labels', 'volume-out-of-reach', 'no-volume', 'pod-affinity'] as const;
/** Kubernetes sets these taints from the conditions of a node. A toleration would only hide the node's problem. */
const CONDITION_TAINT = /^node\.kubernetes\.io\/(?:not-ready|unreachable|network-unavailable|\w+-pressure)$/;
const CONTROL_PLANE_TAINT = 'node-role.kubernetes.io/control-plane';
const CORDON_TAINT = 'node.kubernetes.io/unschedulable';

export function obstaclesOf(pod: Pod, rejected: readonly RejectedNode[], source: WhySource): Obstacles {
  let meant = rejected;
  for (const type of CHOOSING_RULES) {
    const rest = meant.filter(({ facts }) => !facts.some((fact) => fact.type === type));
    if (rest.length === 0)
      return {
        obstacles: type === 'node-labels' ? labelMismatch(pod, source) : violatedRule(pod, type, meant, source),
      };
    meant = rest;
  }
  const allowed = meant.filter((node) => !node.facts.some(isCordon) && chosenTaints(node).length === 0);
  if (allowed.length === 0) {
    const awaited = meant.length === rejected.length ? newcomer(rejected, source) : undefined;
    return { obstacles: [closedNodes(meant, rejected, source)], awaited };
  }
  const healthy = allowed.filter(({ facts }) => !facts.some(isCondition));
  const awaited = allowed.find(
    ({ facts, lastingFacts }) => facts.some(isCondition) && (healthy.length === 0 || lastingFacts.every(isCondition)),
  );
  // Removing the only obstacle of a node is enough, so such an obstacle comes first.
  const nearestFirst = healthy.toSorted((left, right) => typesOf([left]).length - typesOf([right]).length);
  const obstacles = typesOf(nearestFirst).flatMap((type) =>
    type === 'resource' ? lackOfRoom(pod, nearestFirst, source) : violatedRule(pod, type, nearestFirst, source),
  );
  const isTied = obstacles.length > 0 && typesOf(rejected).includes('volume-out-of-reach');
  return {
    obstacles: isTied
      ? [...obstacles, placementCauses.tiedByVolume({ names: meant.map(({ name }) => name) })]
      : obstacles,
    awaited: awaited && source.list<KubeNode>('nodes').find(({ metadata }) => metadata.name === awaited.name),
  };
}

/**
 * A worker that joined after the scheduler's attempt. While it is not ready, the scheduler has no reason to try again.
 */
function newcomer(rejected: readonly RejectedNode[], source: WhySource): KubeNode | undefined {
  const tried = new Set(rejected.map(({ name }) => name));
  const onlyWaits = ({ spec: { taints = [] } }: KubeNode): boolean =>
    taints.length > 0 && taints.every(({ key }) => CONDITION_TAINT.test(key));
  return source.list<KubeNode>('nodes').find((node) => !tried.has(node.metadata.name) && onlyWaits(node));
}

/** Each of the nodes is cordoned, or has a taint that an administrator has chosen. */
function closedNodes(nodes: readonly RejectedNode[], rejected: readonly RejectedNode[], source: WhySource): Obstacle {
  const cordoned = nodes
    .filter((node) => chosenTaints(node).length === 0)
    .sort((left, right) => left.facts.length - right.facts.length);
  if (cordoned.length > 0) return placementCauses.cordoned({ names: cordoned.map(({ name }) => name) });
  const names = nodes.length < source.list('nodes').length ? nodes.map(({ name }) => name) : undefined;
  const taints = nodes.flatMap(chosenTaints);
  if (names === undefined && taints.every(({ key }) => key === CONTROL_PLANE_TAINT)) return placementCauses.noWorker();
  // The rule that keeps the pod off the other nodes is the pod's part of the conflict.
  const rule = rejected.flatMap(({ facts }) => facts).find((fact) => fact.type === 'node-labels');
  return { ...placementCauses.tainted({ names, taints }), field: rule === undefined ? [] : [rule.field] };
}

function typesOf(nodes: readonly RejectedNode[]): readonly RejectionFact['type'][] {
  return [...new Set(nodes.flatMap(({ facts }) => facts.map(({ type }) => type)))];
}

function chosenTaints({ facts }: RejectedNode) {
  return facts.flatMap((fact) => (fact.type === 'taint' && !isCondition(fact) && !isCordon(fact) ? [fact.taint] : []));
}

function isCondition(fact: RejectionFact): boolean {
  return fact.type === 'taint' && CONDITION_TAINT.test(fact.taint.key);
}

function isCordon(fact: RejectionFact): boolean {
  return fact.type === 'cordon' || (fact.type === 'taint' && fact.taint.key === CORDON_TAINT);
}
