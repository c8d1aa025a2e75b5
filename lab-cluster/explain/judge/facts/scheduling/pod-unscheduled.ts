// Why does a pod have no node? The scheduler finds none that fits, or the pod waits for a gate, a claim or its
// scheduler.
import type { PersistentVolumeClaim } from '../../../../api/core/persistent-volume-claim/types.ts';
import { isPodTerminal, podCondition } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { RejectionFact } from '../../../../components/scheduler/rejection-types.ts';
import type { ManifestPlace } from '../../../../pictures/inside/box-types.ts';
import { claimNamesOf, podsOnNode } from '../../owned-pods.ts';
import { type Ask, defineQuestion, type Finding, type WhySource } from '../../question.ts';
import { citing } from '../../request/reason.ts';
import { DEFAULT_SCHEDULER, schedulingCauses } from '../../wording/pod-unscheduled.ts';
import { inState, passedOn, withoutComponent } from '../../wording/shared.ts';
import { absentComponent } from '../absent-component.ts';
import { missingDevice } from './missing-device.ts';
import { suspectsOf } from './placement-rules.ts';
import { obstaclesOf } from './unfit-nodes.ts';

export const podUnscheduled = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'unschedulable',
  answer(pod, source, ask) {
    const { spec, status, metadata } = pod;
    if (spec.nodeName || isPodTerminal(pod)) return undefined;
    const gates = (spec.schedulingGates ?? []).map(({ name }) => name);
    if (gates.length > 0) return schedulingCauses.gated({ gates, metadata });
    const idle = withoutScheduler(pod, source);
    if (idle !== undefined) return idle;
    const scheduled = podCondition(pod, 'PodScheduled');
    const device = missingDevice(pod, source);
    if (device !== undefined) return { cause: 'device-claim-invalid', ...inState('pending', device) };
    if (scheduled?.status !== 'False' || (status.nominatedNodeName && !hasWeakerPods(pod, source))) {
      // The scheduler sets no condition while it waits for a volume. A provisioner that only takes time is not a cause.
      const claim = claimFinding(pod, source, ask);
      return claim && claim.type !== 'awaits-controller'
        ? claim
        : {
            ...schedulingCauses.undecided({ nominatedNodeName: status.nominatedNodeName }),
            cause: 'controller-pending',
          };
    }
    if (status.nominatedNodeName)
      return { ...schedulingCauses.preempting({ nominatedNodeName: status.nominatedNodeName }), type: 'transient' };
    return claimFinding(pod, source, ask) ?? unfit(pod, source, ask, scheduled.message ?? scheduled.reason ?? '');
  },
});

/** Without them, the nominated node is one on which the pod's volumes or devices are being prepared. */
function hasWeakerPods({ spec, status }: Pod, source: WhySource): boolean {
  return podsOnNode(source, status.nominatedNodeName ?? '').some(
    (other) => (other.spec.priority ?? 0) < (spec.priority ?? 0),
  );
}

function withoutScheduler({ spec, status }: Pod, source: WhySource): Finding | undefined {
  const { schedulerName = DEFAULT_SCHEDULER } = spec;
  if (schedulerName !== DEFAULT_SCHEDULER && status.conditions?.some(({ type }) => type === 'PodScheduled') !== true)
    return { ...schedulingCauses.otherScheduler({ schedulerName }), type: 'awaits-controller' };
  const error = source.startError('kube-scheduler');
  if (error !== undefined) return { ...schedulingCauses.schedulerCannotStart({ error }), cause: 'component-down' };
  const absent = schedulerName === DEFAULT_SCHEDULER ? absentComponent(source, 'kube-scheduler') : undefined;
  return absent && inState('pending', withoutComponent(absent, 'schedule'));
}

/** A claim that is not bound keeps the pod from every node. */
function claimFinding(pod: Pod, source: WhySource, ask: Ask): Finding | undefined {
  const claims = source.list<PersistentVolumeClaim>('persistentvolumeclaims', pod.metadata.namespace);
  for (const claim of claimNamesOf(pod).flatMap(
    (name) => claims.find(({ metadata }) => metadata.name === name) ?? [],
  )) {
    const found = claim.status.phase === 'Bound' ? undefined : ask(claim);
    if (found === undefined || found.type === 'harmless') continue;
    return inState('pending', passedOn(found, claim));
  }
  return undefined;
}

/** Other or larger nodes could remove these obstacles. */
const OF_NODES: ReadonlySet<RejectionFact['type'] | undefined> = new Set([
  'resource',
  'node-labels',
  'volume-out-of-reach',
  'host-port',
] as const);

const MAX_CITED_NODES = 3;

function unfit(pod: Pod, source: WhySource, ask: Ask, message: string): Finding {
  const rejected = source.rejectedNodes(pod);
  const { obstacles, awaited } = obstaclesOf(pod, rejected, source);
  // The end of the message says that preemption does not help, which is only interesting with priorities.
  const reasons = message
    .replace(
      / (?:(?:no new claims to deallocate|still not schedulable|\w+ of ResourceClaim completed), )?preemption: .*$/s,
      '',
    )
    .replace(/\.$/, '');
  const ofNode = awaited && ask(awaited);
  if (awaited !== undefined && (ofNode?.cause === 'node-not-ready' || ofNode?.cause === 'node-unavailable'))
    return { ...ofNode, ...schedulingCauses.nodeAwaited({ found: ofNode, node: awaited.metadata.name, reasons }) };
  const facts = rejected.flatMap((node) => node.facts);
  const { container, field = [] } = obstacles[0] ?? {};
  return {
    ...schedulingCauses.noNodeFits({ reasons, obstacles, rejected }),
    cause: rejected.some((node) => OF_NODES.has(node.facts[0]?.type)) ? 'no-node' : 'unschedulable',
    ...(container !== undefined && { container }),
    field,
    cited: rejected
      .slice(0, MAX_CITED_NODES)
      .flatMap(({ name, facts }) => facts.flatMap((fact) => refusingFields(fact, name))),
    symptom: { kind: 'pending', lines: [reasons], suspects: facts.flatMap((fact) => suspectsOf(pod, fact, source)) },
  };
}

/** The field of the node or of another pod that the scheduler has held against the waiting pod. */
function refusingFields(fact: RejectionFact, node: string): readonly ManifestPlace[] {
  if (fact.type === 'taint') return [{ object: `nodes/${node}`, path: ['spec', 'taints'] }];
  if (fact.type === 'other-anti-affinity') return citing(fact.blocker, ['spec', 'affinity', 'podAntiAffinity']).cited;
  return 'blocker' in fact ? citing(fact.blocker, []).cited : [];
}
