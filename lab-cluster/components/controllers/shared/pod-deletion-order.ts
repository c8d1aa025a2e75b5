// Chooses the pods to delete when there are too many: those that are least useful.
// Models pkg/controller/controller_utils.go (ActivePodsWithRanks).
import { isPodReady, podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Now } from '../../../base/sim/sim.ts';

const deletionCost = 'controller.kubernetes.io/pod-deletion-cost';
const phaseOrder: Readonly<Record<string, number>> = { Pending: 0, Unknown: 1, Running: 2 };

interface Candidate {
  readonly pod: Pod;
  readonly assigned: number;
  readonly phase: number;
  readonly ready: number;
  readonly cost: number;
  /** The number of pods of the same workload on the same node. Nodes with many of them lose pods first. */
  readonly podsOnNode: number;
  readonly readyAgeRank: number;
  readonly restarts: number;
  readonly ageRank: number;
}

/** Returns the `count` pods to delete. `related` has the active pods of the whole workload on all nodes. */
export function podsToDelete(pods: readonly Pod[], related: readonly Pod[], count: number, now: Now): readonly Pod[] {
  if (count >= pods.length) return pods;
  const podsByNode = new Map<string, number>();
  for (const pod of related) {
    const node = pod.spec.nodeName ?? '';
    podsByNode.set(node, (podsByNode.get(node) ?? 0) + 1);
  }
  const candidates = pods.map((pod) => candidateOf(pod, podsByNode, now));
  candidates.sort(compare);
  return candidates.slice(0, count).map((candidate) => candidate.pod);
}

function candidateOf(pod: Pod, podsByNode: ReadonlyMap<string, number>, now: Now): Candidate {
  const node = pod.spec.nodeName ?? '';
  const ready = isPodReady(pod);
  const readySince = ready ? podCondition(pod, 'Ready')?.lastTransitionTime : undefined;
  return {
    pod,
    assigned: node === '' ? 0 : 1,
    phase: phaseOrder[pod.status.phase ?? 'Unknown'] ?? 1,
    ready: ready ? 1 : 0,
    cost: Number(pod.metadata.annotations?.[deletionCost] ?? 0) || 0,
    podsOnNode: podsByNode.get(node) ?? 0,
    readyAgeRank: ageRank(readySince, now),
    restarts: Math.max(0, ...(pod.status.containerStatuses ?? []).map((status) => status.restartCount)),
    ageRank: ageRank(pod.metadata.creationTimestamp, now),
  };
}

/**
 * Compares ages only by powers of two, so that the choice among pods of similar age does not depend on their exact age.
 */
function ageRank(since: string | undefined, now: Now): number {
  if (since === undefined) return -1;
  const ageNanos = (now.nowUs - now.calendar.instantOf(since)) * 1000;
  return ageNanos <= 0 ? 0 : Math.floor(Math.log2(ageNanos));
}

/** Negative if `left` is deleted first. */
function compare(left: Candidate, right: Candidate): number {
  return (
    left.assigned - right.assigned ||
    left.phase - right.phase ||
    left.ready - right.ready ||
    left.cost - right.cost ||
    right.podsOnNode - left.podsOnNode ||
    left.readyAgeRank - right.readyAgeRank ||
    right.restarts - left.restarts ||
    left.ageRank - right.ageRank ||
    compareText(left.pod.metadata.uid, right.pod.metadata.uid)
  );
}

function compareText(left: string, right: string): number {
  return left < right ? -1 : left > right ? 1 : 0;
}
