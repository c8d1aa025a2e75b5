// Finds the steps that bring a claim to its disk, by their typed decisions, and gives each the claim's state at its
// time.
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { claimNameOf } from '../../../api/core/pod/claim-name.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { diskAttached, diskCreated, modeUnsupported } from '../../../components/cloud/csi/decisions.ts';
import {
  claimBound,
  claimWaits,
  defaultClassGiven,
  volumeOrdered,
} from '../../../components/controllers/volumes/binder-decisions.ts';
import { attachmentsSynced } from '../../../components/controllers/volumes/decisions.ts';
import { podSynced } from '../../../components/node/kubelet/decisions.ts';
import { foundNoNode, podPlaced } from '../../../components/scheduler/decisions.ts';
import type {
  ClaimState,
  StorageStage,
  StorageSubject,
} from '../../../pictures/architecture/subjects/storage-record.ts';
import type { FlowStep } from '../../../pictures/flow-types.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { isWork, pluralOf, type SpanTree } from '../span-tree.ts';
import { claimStateAt, claimsOf } from './claim-state.ts';

/** `blocked`: the step only finds that something is missing, and the objects say what. */
interface Work {
  readonly stage: StorageStage | 'blocked';
  /** The claim, its volume or its pod. */
  readonly object: string;
  readonly isStuck?: boolean;
}

export function storageSubjects(
  tree: SpanTree,
  steps: readonly FlowStep[],
): (step: FlowStep) => StorageSubject | undefined {
  const pods = steps.flatMap(({ objects }) => objects.filter((object) => pluralOf(object) === 'pods'));
  let previous: string | undefined;
  return (step) => {
    const span = step.isVerdict ? undefined : tree.get(step.span);
    const work = span && workOf(tree, span, step);
    if (work === undefined) return undefined;
    const users = pluralOf(work.object) === 'pods' ? [work.object] : pods;
    const states = claimsBehind(tree, work.object, step.atUs).flatMap(
      (claim) => claimStateAt(tree.source, claim, step.atUs, users) ?? [],
    );
    // Of a pod's claims, the one that holds it up matters most, and then the one that the replay has followed.
    const unbound = states.find(({ phase }) => phase !== 'Bound');
    const lagging = work.stage === 'blocked' ? (unbound ?? states.find(({ user }) => !user?.isMounted)) : undefined;
    const state = lagging ?? states.find(({ key }) => key === previous) ?? states[0];
    if (state === undefined) return undefined;
    previous = state.key;
    const isStuck = step.isFailed === true || work.isStuck === true;
    return {
      kind: 'storage',
      ...state,
      stage: work.stage === 'blocked' ? blockedStage(state, isStuck) : work.stage,
      isStuck,
    };
  };
}

/** The same claim at the time of the verdict. */
export function storageAtVerdict(
  { source }: SpanTree,
  before: StorageSubject,
  verdict: FlowStep,
): StorageSubject | undefined {
  const state = claimStateAt(source, before.key, verdict.atUs, before.user ? [before.user.pod] : []);
  if (state === undefined || (verdict.isFailed && state.user?.isMounted)) return undefined;
  const isStuck = verdict.isFailed === true;
  const stage = blockedStage(state, isStuck);
  return {
    kind: 'storage',
    ...state,
    stage: stage === 'schedule' && state.phase === 'Bound' && !state.user ? 'bind' : stage,
    isStuck,
  };
}

function workOf(tree: SpanTree, span: SpanRow, step: FlowStep): Work | undefined {
  const { object } = span;
  const wait = tree.facts(span, claimWaits);
  if (wait) return { stage: 'blocked', object, isStuck: wait.obstacle.type !== 'noConsumer' };
  if (tree.facts(span, defaultClassGiven) || tree.facts(span, volumeOrdered)) return { stage: 'class', object };
  if (tree.facts(span, diskCreated) || tree.facts(span, modeUnsupported)) return { stage: 'provision', object };
  if (tree.facts(span, claimBound)) return { stage: 'bind', object };
  const attached = tree.facts(span, diskAttached);
  if (attached) return { stage: 'attach', object: `persistentvolumes/${attached.volume}` };
  const synced = tree.facts(span, attachmentsSynced);
  const change = synced?.changes.find(({ type }) => type !== 'detach');
  if (change)
    return { stage: 'attach', object: `persistentvolumes/${synced?.volume}`, isStuck: change.type === 'blocked' };
  if (tree.facts(span, podPlaced)) return { stage: 'schedule', object };
  if (tree.facts(span, foundNoNode)) return { stage: 'blocked', object };
  if (tree.facts(span, podSynced)) return kubeletWork(tree, span, step);
  return creationOf(tree, span);
}

/** A step about many pods shows them all, and not the claim of the first. */
function kubeletWork(tree: SpanTree, span: SpanRow, { objects, isFailed }: FlowStep): Work | undefined {
  const { object } = span;
  const plan = tree.facts(span, podSynced)?.plan;
  if (plan?.kind === 'unmounted') {
    const pod = tree.source.objectAt<Pod>(object, span.startUs);
    const volume = pod?.spec.volumes?.find(({ name }) => name === plan.volume);
    const claim = pod && volume && claimNameOf(pod, volume);
    return claim === undefined ? undefined : { stage: 'blocked', object };
  }
  const isFirstStart =
    plan?.kind === 'start' && plan.attempts.some((each) => each.kind === 'start' && each.attempt === 0);
  return isFirstStart && !isFailed && objects.length === 1 ? { stage: 'mount', object } : undefined;
}

/** etcd has stored the user's claim, or a controller has created one. */
function creationOf(tree: SpanTree, span: SpanRow): Work | undefined {
  const writes = isWork(span) ? tree.writes(span) : tree.userWrites().filter(({ commit }) => commit === span);
  const created = writes.find(({ verb, object }) => verb === 'create' && pluralOf(object) === 'persistentvolumeclaims');
  return created && { stage: 'claim', object: created.object };
}

function claimsBehind({ source }: SpanTree, object: string, timeUs: number): readonly string[] {
  if (pluralOf(object) === 'persistentvolumeclaims') return [object];
  if (pluralOf(object) === 'pods') {
    const pod = source.objectAt<Pod>(object, timeUs);
    return pod ? claimsOf(pod) : [];
  }
  const reference = source.objectAt<PersistentVolume>(object, timeUs)?.spec.claimRef;
  return reference ? [`persistentvolumeclaims/${reference.namespace}/${reference.name}`] : [];
}

/** The first link that is not there yet. A claim that waits for its pod is not stuck. */
function blockedStage({ storageClass, volume, phase, user }: ClaimState, isStuck: boolean): StorageStage {
  if (volume === undefined) {
    if (storageClass.type === 'none') return 'bind';
    if (storageClass.type === 'missing') return 'class';
    if (storageClass.waitsForPod && user?.node === undefined && !(isStuck && storageClass.type === 'manual'))
      return 'schedule';
    return storageClass.type === 'dynamic' ? 'provision' : 'bind';
  }
  if (phase !== 'Bound') return 'bind';
  if (user?.node === undefined) return 'schedule';
  return volume.disk.needsAttachment && !user.isAttached ? 'attach' : 'mount';
}
