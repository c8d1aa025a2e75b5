// Why is a deleted object still there? It waits for its containers to end, for a finalizer, or, as a namespace, for its
// last object.
import type { Namespace } from '../../../api/core/namespace/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { allPodsOf, claimNamesOf } from '../owned-pods.ts';
import { type Ask, defineQuestion, type Finding, type WhySource } from '../question.ts';
import { inState, withoutComponent } from '../wording/shared.ts';
import { deletionCauses, isKnownFinalizer, namespaceCauses } from '../wording/terminating.ts';
import { lowerFirst } from '../words.ts';
import { absentController, absentKubelet } from './absent-component.ts';
import { lastReport } from './unexplained.ts';

/** After the grace period, the kubelet needs far less than this. */
const OVERDUE_MS = 45_000;

export const terminating = defineQuestion({
  cause: 'terminating',
  answer(object, source, ask) {
    const { deletionTimestamp, finalizers = [] } = object.metadata;
    if (deletionTimestamp === undefined) return undefined;
    const stopping = object.kind === 'Pod' ? stoppingPod(object as Pod, source) : undefined;
    if (stopping !== undefined) return stopping;
    return finalizers.length === 0 ? undefined : finalizerFinding(object, finalizers, source, ask);
  },
});

function stoppingPod(pod: Pod, source: WhySource): Finding | undefined {
  const { metadata, spec } = pod;
  if (spec.nodeName === undefined || isPodTerminal(pod)) return undefined;
  const absent = absentKubelet(source, spec.nodeName);
  if (absent !== undefined)
    return { ...deletionCauses.noKubelet({ absent, nodeName: spec.nodeName, metadata }), lostNode: spec.nodeName };
  // The deletion timestamp is the end of the grace period.
  const wait = source.kubeletWait?.(pod);
  const isOverdue = source.dateMs - parseDateMs(metadata.deletionTimestamp ?? '') > OVERDUE_MS;
  if (isOverdue && wait === undefined) return deletionCauses.overdue({ report: lastReport(pod, source) });
  return { ...deletionCauses.gracePeriod({ pod, wait }), type: 'transient' };
}

/** For a namespace or an owner that goes only after these pods. Undefined if none of them is being deleted. */
function awaitedPod(pods: readonly Pod[], ask: Ask): Finding | undefined {
  const pod = pods.find(({ metadata }) => metadata.deletionTimestamp !== undefined);
  const found = pod && ask(pod);
  return pod && found && { ...found, ...deletionCauses.awaitsPod({ found, podName: pod.metadata.name }) };
}

function finalizerFinding(object: KubeObject, finalizers: readonly string[], source: WhySource, ask: Ask): Finding {
  const [first = ''] = finalizers;
  if (first === 'kubernetes.io/pvc-protection') return usedClaim(object as PersistentVolumeClaim, source);
  const awaited = first === 'foregroundDeletion' ? awaitedPod(allPodsOf(source, object), ask) : undefined;
  if (awaited !== undefined) return awaited;
  const manager = isKnownFinalizer(first) && object.kind !== 'Service' ? absentController(source) : undefined;
  if (manager !== undefined) return inState('undeleted', withoutComponent(manager, 'finalize'));
  if (isKnownFinalizer(first)) return deletionCauses.knownFinalizer({ first });
  return deletionCauses.otherFinalizer({ finalizers, object });
}

function usedClaim({ metadata }: PersistentVolumeClaim, source: WhySource): Finding {
  const running = source
    .list<Pod>('pods', metadata.namespace)
    .filter((pod) => pod.spec.nodeName !== undefined && !isPodTerminal(pod));
  const users = running.filter((pod) => claimNamesOf(pod).includes(metadata.name));
  return deletionCauses.claimInUse({ users: users.map((pod) => pod.metadata.name) });
}

/** The conditions that name a cause, the most specific first. */
const BLOCKING_CONDITIONS = [
  'NamespaceFinalizersRemaining',
  'NamespaceDeletionContentFailure',
  'NamespaceContentRemaining',
  'NamespaceDeletionDiscoveryFailure',
];

export const namespaceTerminating = defineQuestion<Namespace>({
  kinds: ['Namespace'],
  cause: 'terminating',
  answer({ metadata, spec, status }, source, ask) {
    if (metadata.deletionTimestamp === undefined) return undefined;
    const manager = absentController(source, 'namespace-controller');
    if (manager !== undefined)
      return { ...inState('undeleted', withoutComponent(manager, 'empty')), cause: 'terminating' };
    const pods = source.list('pods', metadata.name);
    const stopping = pods.filter((pod) => parseDateMs(pod.metadata.deletionTimestamp ?? '') > source.dateMs);
    if (stopping.length > 0) return { ...namespaceCauses.podsStopping({ count: stopping.length }), type: 'transient' };
    const found = BLOCKING_CONDITIONS.flatMap(
      (type) => status.conditions?.filter((condition) => condition.type === type && condition.status === 'True') ?? [],
    );
    const [first, ...others] = found.map(({ message, reason }) => lowerFirst(message || reason || ''));
    const foreign = [...(spec.finalizers ?? []), ...(metadata.finalizers ?? [])].filter(
      (name) => name !== 'kubernetes',
    );
    if (first === undefined && foreign.length > 0) return namespaceCauses.ownFinalizers({ foreign });
    if (first === undefined) return namespaceCauses.emptying();
    if (found[0]?.type === 'NamespaceDeletionDiscoveryFailure') return namespaceCauses.discoveryFails({ first });
    const awaited = awaitedPod(source.list<Pod>('pods', metadata.name), ask);
    if (awaited !== undefined) return awaited;
    const isHeld = found[0]?.type === 'NamespaceFinalizersRemaining';
    const held = source
      .application()
      .around.objects.find((each) => each.metadata.namespace === metadata.name && each.metadata.finalizers?.length);
    if (isHeld && held !== undefined) return namespaceCauses.heldBy({ held, first });
    return namespaceCauses.contentRemains({ name: metadata.name, first, others });
  },
});
