// Says which rule keeps a pending pod from the nodes: its labels, its affinity, its spread, its host ports or its
// volumes.
import type { KubeNode } from '../../../../api/core/node/types.ts';
import type { PersistentVolumeClaim } from '../../../../api/core/persistent-volume-claim/types.ts';
import { canReach, mismatchOf } from '../../../../api/core/persistent-volume/binding.ts';
import type { PersistentVolume } from '../../../../api/core/persistent-volume/types.ts';
import { mayRunOn } from '../../../../api/core/pod/placement.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { RejectedNode, RejectionFact } from '../../../../components/scheduler/rejection-types.ts';
import type { Clause, Diagnosed } from '../../diagnosis.ts';
import type { Facts, Symptom, WhySource } from '../../question.ts';
import { placementCauses } from '../../wording/placement-rules.ts';

export type Obstacle = Diagnosed<Clause> & Pick<Facts, 'container' | 'field'>;

export function labelMismatch(
  { spec: { nodeSelector = {}, affinity = {} } }: Pod,
  source: WhySource,
): readonly Obstacle[] {
  const nodes = source.list<KubeNode>('nodes').map(({ metadata }) => metadata);
  if (nodes.length === 0) return [];
  if (!nodes.some((node) => mayRunOn({ nodeSelector }, node)))
    return [
      {
        ...placementCauses.nodeSelector({ nodeSelector, nodeLabels: nodes.map(({ labels = {} }) => labels) }),
        field: ['nodeSelector'],
      },
    ];
  if (nodes.some((node) => mayRunOn({ affinity }, node))) return [];
  const terms = affinity.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  return [{ ...placementCauses.nodeAffinity({ terms }), field: ['affinity'] }];
}

/** The first of the nodes with a fact of this type gives the evidence. */
export function violatedRule(
  pod: Pod,
  type: RejectionFact['type'],
  nodes: readonly RejectedNode[],
  source: WhySource,
): readonly Obstacle[] {
  const refusing = nodes.filter(({ facts }) => facts.some((each) => each.type === type));
  const fact = refusing[0]?.facts.find((each) => each.type === type);
  const names = refusing.map(({ name }) => name);
  const found = { pod, names, isReplica: fact !== undefined && isBlockedByReplica(pod, fact, source) };
  switch (fact?.type) {
    case 'own-anti-affinity':
      return [{ ...placementCauses.ownAntiAffinity({ ...found, ...fact }), field: ['affinity'] }];
    case 'other-anti-affinity':
      return [placementCauses.otherAntiAffinity({ ...found, ...fact })];
    case 'pod-affinity':
      return [{ ...placementCauses.podAffinity(fact), field: ['affinity'] }];
    case 'host-port':
      return [placementCauses.hostPortTaken({ ...found, ...fact })];
    case 'spread-label':
      return [{ ...placementCauses.spreadLabelMissing({ names, ...fact }), field: ['topologySpreadConstraints'] }];
    case 'skew':
      return [{ ...placementCauses.skewExceeded({ names, ...fact }), field: ['topologySpreadConstraints'] }];
    case 'claim-in-use':
      return [placementCauses.claimTaken(fact)];
    case 'volume-out-of-reach':
      return [placementCauses.volumeElsewhere(fact)];
    case 'no-volume':
      return [unusableVolume(fact.claims, source)];
    default:
      return [];
  }
}

function unusableVolume(claims: readonly PersistentVolumeClaim[], source: WhySource): Obstacle {
  const free = source.list<PersistentVolume>('persistentvolumes').filter(({ status }) => status.phase === 'Available');
  const nodes = source.list<KubeNode>('nodes');
  const isReachable = (volume: PersistentVolume): boolean => nodes.some(({ metadata }) => canReach(metadata, volume));
  for (const claim of claims) {
    const fitting = free.filter((each) => mismatchOf(each, claim) === undefined);
    const [volume] = fitting;
    if (volume !== undefined && !fitting.some(isReachable)) return placementCauses.volumeOnNoNode({ volume });
  }
  return placementCauses.noFreeVolume();
}

/**
 * The mistakes of the model that this fact confirms. Those about replicas need a pod of the same workload that is in
 * the way.
 */
export function suspectsOf(pod: Pod, fact: RejectionFact, source: WhySource): NonNullable<Symptom['suspects']> {
  if (fact.type === 'node-labels') return [{ name: 'no-node-fits', field: fact.field }];
  if (fact.type === 'missing-claim') return [{ name: 'missing-claim', field: 'volumes' }];
  const sharedDisk = { name: 'disk-shared-by-replicas', field: 'volumes' } as const;
  if (!isBlockedByReplica(pod, fact, source)) return fact.type === 'claim-in-use' ? [sharedDisk] : [];
  if (fact.type === 'claim-in-use') return [sharedDisk, { name: 'disk-blocks-update', field: 'strategy' }];
  const field = fact.type === 'host-port' ? 'ports' : 'affinity';
  return [
    { name: 'more-replicas-than-nodes', field },
    { name: 'no-room-for-update', field: 'strategy' },
  ];
}

function isBlockedByReplica(pod: Pod, fact: RejectionFact, source: WhySource): boolean {
  const { around } = source.application();
  return 'blocker' in fact && around.topOwner(fact.blocker).metadata.uid === around.topOwner(pod).metadata.uid;
}
