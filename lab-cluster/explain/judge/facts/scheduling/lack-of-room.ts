// Says which request of a pending pod the nodes have no room for, and finds a request with which its whole workload
// fits.
import { rolloutBounds } from '../../../../api/apps/deployment/rollout-bounds.ts';
import type { LimitRange } from '../../../../api/core/limit-range/kind.ts';
import type { KubeNode } from '../../../../api/core/node/types.ts';
import { hostPortsOf } from '../../../../api/core/pod/host-ports.ts';
import type { MilliResources } from '../../../../api/core/pod/pod-resources.ts';
import { isPodActive } from '../../../../api/core/pod/readiness.ts';
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { milliValue } from '../../../../api/shared/quantities/quantity.ts';
import type { RejectedNode } from '../../../../components/scheduler/rejection-types.ts';
import { meantCpu } from '../../../../manifests/application/hazards/capacity/resource-amounts.ts';
import {
  canFinish,
  largestRequests,
  requestsAfterEdit,
  type Rollout,
  roomOn,
} from '../../../../manifests/application/repairs/fitting-requests.ts';
import type { Workload } from '../../../view-model/loop-row.ts';
import { allPodsOf, podsOnNode } from '../../owned-pods.ts';
import type { WhySource } from '../../question.ts';
import { outdatedPod, strategyHold } from '../../revisions/pod-revision.ts';
import { roomCauses, type RoomRepair } from '../../wording/placement-rules.ts';
import type { Obstacle } from './placement-rules.ts';

/** The search takes time that grows with the square of the replicas. */
const MAX_REPLICAS = 100;

export function lackOfRoom(pod: Pod, rejected: readonly RejectedNode[], source: WhySource): readonly Obstacle[] {
  const shortages = rejected.flatMap(({ name, facts }) =>
    facts.flatMap((fact) => (fact.type === 'resource' ? [{ ...fact, node: name }] : [])),
  );
  const shortage = shortages
    .filter(({ resource }) => resource === shortages[0]?.resource)
    .sort((left, right) => right.free - left.free)[0];
  if (shortage === undefined) return [];
  const { resource } = shortage;
  const requestOf = ({ resources }: Container): number => milliValue(resources?.requests?.[resource]);
  const container = pod.spec.containers
    .filter((each) => requestOf(each) > 0)
    .sort((left, right) => requestOf(right) - requestOf(left))[0];
  const largest = Math.max(
    0,
    ...source.list<KubeNode>('nodes').map(({ status }) => milliValue(status.allocatable?.[resource])),
  );
  const repair = container && repairOf(pod, container, rejected, source);
  const cause = roomCauses.noRoom({ ...shortage, largest, repair });
  return [
    container === undefined
      ? cause
      : { ...cause, container: container.name, field: ['resources', 'requests', resource] },
  ];
}

function repairOf(
  pod: Pod,
  container: Container,
  rejected: readonly RejectedNode[],
  source: WhySource,
): RoomRepair | undefined {
  const workload = source.application().around.topOwner(pod) as Workload | Pod;
  const usable = rejected.filter(({ lastingFacts }) => lastingFacts.every(({ type }) => type === 'resource'));
  const rollout = rolloutOf(pod, workload, new Set(usable.map(({ name }) => name)), source);
  const requestsWith = (amounts: MilliResources): MilliResources => requestsAfterEdit(pod.spec, container, amounts);
  if (rollout === undefined || canFinish(rollout, requestsWith({}))) return undefined;
  const lacking = usable[0]?.facts.flatMap((fact) => (fact.type === 'resource' ? [fact.resource] : [])) ?? [];
  const requests = container.resources?.requests ?? {};
  const meant = meantCpu(requests['cpu'] ?? '0');
  const wanted: Readonly<Record<string, string>> = { ...requests, ...(meant !== undefined && { cpu: meant }) };
  const written = Object.fromEntries(lacking.map((resource) => [resource, milliValue(wanted[resource])]));
  const amounts = hasLowerBound(pod, source) ? undefined : largestRequests(rollout, written, requestsWith);
  if (amounts !== undefined && Object.values(amounts).every((amount) => amount > 0)) {
    // A StatefulSet waits for its pending pod for ever, also after its template has changed.
    const stuck =
      workload.kind === 'StatefulSet' ? allPodsOf(source, workload).filter(({ spec }) => !spec.nodeName) : [];
    const isMeant = meant !== undefined && lacking.length === 1 && amounts['cpu'] === milliValue(meant);
    return { type: isMeant ? 'correct-unit' : 'lower-requests', workload, container: container.name, amounts, stuck };
  }
  const needsSurge = rollout.unavailable === 0 && canFinish({ ...rollout, unavailable: 1 }, requestsWith({}));
  return needsSurge ? { type: 'stop-first', workload } : undefined;
}

/** Undefined unless free resources alone decide whether a new template reaches all replicas. */
function rolloutOf(
  pod: Pod,
  workload: Workload | Pod,
  usable: ReadonlySet<string>,
  source: WhySource,
): Rollout | undefined {
  const own = new Set(allPodsOf(source, workload));
  const nodes = source
    .list<KubeNode>('nodes')
    .filter(({ metadata }) => usable.has(metadata.name))
    .map((node) => roomOn(node, podsOnNode(source, node.metadata.name).filter(isPodActive), own));
  if (workload.kind === 'Pod') return { nodes, replicas: 1, unavailable: 1 };
  if (workload.kind !== 'Deployment' && workload.kind !== 'StatefulSet') return undefined;
  const { replicas = 1 } = workload.spec;
  if (strategyHold(workload) !== undefined || outdatedPod(pod, source) !== undefined) return undefined;
  if (replicas > MAX_REPLICAS || (replicas > 1 && dependsOnOtherReplicas(pod))) return undefined;
  if (workload.kind === 'StatefulSet') return { nodes, replicas, unavailable: 1 };
  const { strategy } = workload.spec;
  return {
    nodes,
    replicas,
    unavailable: strategy?.type === 'Recreate' ? replicas : rolloutBounds(strategy, replicas).unavailable,
  };
}

/** The node of one such replica can rule out nodes for the next one. */
function dependsOnOtherReplicas(pod: Pod): boolean {
  const { affinity, topologySpreadConstraints = [], volumes = [], resourceClaims = [] } = pod.spec;
  return (
    [affinity?.podAffinity, affinity?.podAntiAffinity].some(
      (rules) => rules?.requiredDuringSchedulingIgnoredDuringExecution?.length,
    ) ||
    topologySpreadConstraints.some(({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule') ||
    volumes.some(({ persistentVolumeClaim }) => persistentVolumeClaim) ||
    resourceClaims.length + hostPortsOf(pod).length > 0
  );
}

/** A LimitRange can reject a lower request. */
function hasLowerBound({ metadata }: Pod, source: WhySource): boolean {
  const limits = source.list<LimitRange>('limitranges', metadata.namespace).flatMap(({ spec }) => spec.limits ?? []);
  return limits.some(
    ({ type, min, maxLimitRequestRatio }) =>
      type !== 'PersistentVolumeClaim' && (min ?? maxLimitRequestRatio) !== undefined,
  );
}
