// Why does a workload not have its pods? They fail, the API server refuses them, or its controller is gone.
import type { DaemonSet } from '../../../../api/apps/daemon-set/types.ts';
import type { StatefulSet } from '../../../../api/apps/stateful-set/types.ts';
import type { KubeNode, Taint } from '../../../../api/core/node/types.ts';
import { mayRunOn, toleratesAny } from '../../../../api/core/pod/placement.ts';
import { isPodActive, isPodReady, isPodTerminal, podCondition } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { matchesSelector } from '../../../../api/shared/selectors/selector.ts';
import { parseDateMs } from '../../../../base/sim/parse-date.ts';
import { conditionOf, type Workload } from '../../../view-model/loop-row.ts';
import { workloadCounts } from '../../../view-model/workload-counts.ts';
import { beyondWholeQuota, reports } from '../../kubernetes-messages.ts';
import { changeDateMs } from '../../object-events.ts';
import { allPodsOf, ownedBy, REPLICATED_KINDS, unreadyPods } from '../../owned-pods.ts';
import { type Ask, defineQuestion, type ExplainedCause, type Finding, type WhySource } from '../../question.ts';
import { outdatedPod, strategyHold } from '../../revisions/pod-revision.ts';
import { standingOf } from '../../standing.ts';
import { passedOn, withoutComponent } from '../../wording/shared.ts';
import { workloadCauses } from '../../wording/workload-incomplete.ts';
import { absentController } from '../absent-component.ts';
import { lastReport } from '../unexplained.ts';
import { creationFailure } from './creation-failure.ts';

/** Those that a kind needs for its pods. */
const CONTROLLERS: Readonly<Record<string, readonly string[]>> = {
  Deployment: ['deployment-controller', 'replicaset-controller'],
  ReplicaSet: ['replicaset-controller'],
  StatefulSet: ['statefulset-controller'],
  DaemonSet: ['daemonset-controller'],
  ReplicationController: ['replicationcontroller-controller'],
};

export const workloadIncomplete = defineQuestion<Workload>({
  kinds: REPLICATED_KINDS,
  cause: 'controller-pending',
  answer(workload, source, ask) {
    const { wanted, ready, total, updated, toUpdate } = workloadCounts(workload);
    const isObserved = workload.status.observedGeneration === workload.metadata.generation;
    if (workload.kind === 'DaemonSet' && isObserved && wanted === 0) return withoutNodes(workload, source, ask);
    if (isObserved && ready === wanted && total === wanted && updated >= toUpdate) return undefined;
    // While all its pods exist, a failing one says more than a missing controller.
    const needsController = !isObserved || total !== wanted || unreadyPods(source, workload).length === 0;
    const manager = needsController ? absentController(source, ...(CONTROLLERS[workload.kind] ?? [])) : undefined;
    const blocked = manager === undefined ? refusal(workload, source) : withoutComponent(manager, 'scale');
    if (blocked !== undefined) return inRollout(workload, blocked);
    const failing = failingPod(workload, source, ask);
    // A later question names the pause. A paused Deployment still scales, if it has a ReplicaSet.
    const isPaused =
      strategyHold(workload) === 'paused' && (ready >= wanted || ownedBy(source, 'replicasets', workload).length === 0);
    return failing ?? (isPaused ? undefined : underWay(workload, source));
  },
});

/** A controller that has changed nothing for so long is not making progress. */
const STALLED_MS = 120_000;
/** The pods of one template mostly have the same problem. */
const MAX_ASKED = 3;

function inRollout(workload: Workload, cause: ExplainedCause): Finding {
  return { ...cause, ...workloadCauses.inRollout({ workload, cause }) };
}

function refusal(workload: Workload, source: WhySource): ExplainedCause | undefined {
  const { wanted, total, updated, toUpdate } = workloadCounts(workload);
  return (
    (total < wanted ? refusedPods(workload, source) : undefined) ??
    (updated < toUpdate ? refusedSurge(workload, source) : undefined)
  );
}

function withoutNodes(set: DaemonSet, source: WhySource, ask: Ask): Finding {
  const { spec } = set.spec.template;
  const nodes = source.list<KubeNode>('nodes');
  const left = allPodsOf(source, set).filter(isPodActive).length;
  const selector = Object.entries(spec?.nodeSelector ?? {});
  const missing = selector.filter(([key, value]) => !nodes.some(({ metadata }) => metadata.labels?.[key] === value));
  if (missing.length > 0)
    return { ...workloadCauses.labelOnNoNode({ missing, left }), cause: 'no-node', field: ['nodeSelector'] };
  const skipped = skippedNodes(set, source);
  // A node fits, and the controller has not counted it yet.
  if (skipped.length < nodes.length) {
    const manager = absentController(source, 'daemonset-controller');
    return manager === undefined ? underWay(set, source) : inRollout(set, withoutComponent(manager, 'scale'));
  }
  const taints = skipped.flatMap(({ taint }) => taint ?? []);
  if (taints.length === 0) return { ...workloadCauses.noNodeFits({ left }), cause: 'no-node' };
  return (
    failingPod(set, source, ask) ?? {
      ...workloadCauses.nodesTainted({ taints, left }),
      cause: left > 0 ? 'update-held' : 'no-node',
    }
  );
}

function refusedPods(workload: Workload, source: WhySource): ExplainedCause | undefined {
  // A paused Deployment does not copy the condition of its ReplicaSet.
  const reporters =
    strategyHold(workload) === 'paused' ? ownedBy<Workload>(source, 'replicasets', workload) : [workload];
  const [failure] = reporters.flatMap(({ status }) => conditionOf(status.conditions, 'ReplicaFailure') ?? []);
  if (failure?.status === 'True') return creationFailure(workload, source, failure.message);
  const progressing = conditionOf(workload.status.conditions, 'Progressing');
  if (progressing?.reason === 'ReplicaSetCreateError') return creationFailure(workload, source, progressing.message);
  // A ReplicaSet takes its condition back when it has created all pods. Events stay for an hour.
  if (workload.kind === 'Deployment' || workload.kind === 'ReplicaSet') return undefined;
  return unreadyPods(source, workload).length > 0 ? undefined : creationFailure(workload, source);
}

/** A rolling update creates a new pod before it deletes an old one. */
function refusedSurge(workload: Workload, source: WhySource): ExplainedCause | undefined {
  const refused = workload.kind === 'Deployment' ? refusedPods(workload, source) : undefined;
  if (refused?.symptom?.lines?.some((line) => reports(line, 'quota-exceeded')) !== true) return refused;
  const resource = beyondWholeQuota(refused.symptom.lines.join(' '));
  if (resource !== undefined) return { ...workloadCauses.podBeyondQuota({ refused, resource }), cause: 'pods-refused' };
  return { ...workloadCauses.noRoomForSurge({ refused, workload }), cause: 'pods-refused' };
}

function failingPod(workload: Workload, source: WhySource, ask: Ask): Finding | undefined {
  const all = allPodsOf(source, workload);
  const unready = unreadyPods(source, workload);
  const active = unready.filter(isPodActive);
  const leaving = all.filter(({ metadata }) => metadata.deletionTimestamp !== undefined);
  // A ReplicaSet keeps its failed pods, but they explain nothing once they are replaced.
  const failed = all.filter(isPodActive).length < workloadCounts(workload).wanted ? unready.filter(isPodTerminal) : [];
  const current = active.find((pod) => outdatedPod(pod, source) === undefined);
  const asked = new Set(
    [current ?? [], active.slice(0, MAX_ASKED), leaving.slice(0, MAX_ASKED), failed.slice(0, 1)].flat(),
  );
  let passing: Finding | undefined;
  for (const pod of asked) {
    const found = ask(pod);
    if (found === undefined || (found.type === 'superseded' && (current !== undefined || !isStalled(workload, source))))
      continue;
    const finding = { ...found, ...workloadCauses.podFails({ workload, found: passedOn(found, pod) }) };
    if (standingOf(found, pod, source) === 'lasting') return finding;
    passing ??= finding;
  }
  return passing;
}

function underWay(workload: Workload, source: WhySource): Finding {
  const taken = workload.kind === 'StatefulSet' ? takenName(workload, source) : undefined;
  if (taken !== undefined) return { ...workloadCauses.nameTaken({ workload, taken }), cause: 'pods-refused' };
  const seconds = workload.spec.minReadySeconds ?? 0;
  const isYoung = (pod: Pod): boolean =>
    source.dateMs - parseDateMs(podCondition(pod, 'Ready')?.lastTransitionTime ?? '') < seconds * 1000;
  const young = allPodsOf(source, workload).find((pod) => isPodReady(pod) && isYoung(pod));
  if (young !== undefined)
    return {
      ...workloadCauses.notAvailableYet({ workload, podName: young.metadata.name, seconds }),
      cause: 'starting',
      type: 'transient',
    };
  if (!isStalled(workload, source)) return { ...workloadCauses.underWay({ workload }), type: 'transient' };
  return { ...inRollout(workload, lastReport(workload, source)), cause: 'unexplained' };
}

/** A StatefulSet adopts a pod with the name that it needs, but only if the labels match. */
function takenName({ metadata, spec }: StatefulSet, source: WhySource): string | undefined {
  const isForeign = (pod: Pod): boolean => isPodActive(pod) && !matchesSelector(spec.selector, pod.metadata.labels);
  const isNeeded = ({ metadata: { name } }: Pod): boolean => {
    const index = Number(name.slice(metadata.name.length + 1)) - (spec.ordinals?.start ?? 0);
    return name.startsWith(`${metadata.name}-`) && index >= 0 && index < (spec.replicas ?? 1);
  };
  return source.list<Pod>('pods', metadata.namespace).find((pod) => isNeeded(pod) && isForeign(pod))?.metadata.name;
}

function isStalled(workload: Workload, source: WhySource): boolean {
  if (workload.status.observedGeneration !== workload.metadata.generation) return false;
  return source.dateMs - changeDateMs(workload) > STALLED_MS + (workload.spec.minReadySeconds ?? 0) * 1000;
}

export interface SkippedNode {
  readonly name: string;
  /** Undefined if its labels do not match. */
  readonly taint: Taint | undefined;
}

/** The controller adds tolerations for these. */
const ALWAYS_TOLERATED = /^node\.kubernetes\.io\/(?:\w+-pressure|unschedulable)$/;

/** Finds the nodes on which a DaemonSet starts no pod. */
export function skippedNodes({ spec: { template } }: DaemonSet, source: WhySource): readonly SkippedNode[] {
  const repels = (taint: Taint): boolean =>
    taint.effect !== 'PreferNoSchedule' &&
    !ALWAYS_TOLERATED.test(taint.key) &&
    !toleratesAny(template.spec?.tolerations ?? [], taint);
  return source.list<KubeNode>('nodes').flatMap(({ metadata: { name, labels = {} }, spec }): readonly SkippedNode[] => {
    if (template.spec !== undefined && !mayRunOn(template.spec, { name, labels })) return [{ name, taint: undefined }];
    const taint = spec.taints?.find(repels);
    return taint === undefined ? [] : [{ name, taint }];
  });
}
