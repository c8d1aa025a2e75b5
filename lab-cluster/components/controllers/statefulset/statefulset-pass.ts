// The data of one reconcile pass over a StatefulSet: its pods by ordinal, and the revisions for new ones.
import { upperFirst } from '../../../base/text/phrases.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { ControllerRevision } from '../../../api/apps/controller-revision/kind.ts';
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import type { PodTemplateSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Context } from '../../../base/sim/sim.ts';
import type { Tools } from '../define-controller.ts';
import {
  firstOrdinal,
  isTerminating,
  isWanted,
  ordinalOf,
  replicasOf,
  REVISION_LABEL,
  isAvailable,
} from './statefulset-pods.ts';
import type { StatefulAct } from './statefulset-decisions.ts';

export interface StatefulSetPass {
  readonly tools: Tools;
  readonly ctx: Context;
  readonly set: StatefulSet;
  readonly revisions: Revisions;
  readonly acts: StatefulAct[];
}

/**
 * `current` is the revision before an update, `update` the one of the set's template. They are equal when no update is
 * running.
 */
export interface Revisions {
  readonly current: ControllerRevision;
  readonly update: ControllerRevision;
  readonly collisionCount: number;
}

/** The place of one pod. It has a pod, or gets one of this revision. */
export interface Slot {
  readonly ordinal: number;
  readonly pod: Pod | undefined;
  /** The name of a ControllerRevision. */
  readonly revision: string;
}

export interface Members {
  /** One slot for each wanted ordinal, in ascending order. */
  readonly slots: readonly Slot[];
  /** Pods outside the wanted ordinals, from the highest ordinal down. */
  readonly surplus: readonly Pod[];
}

/**
 * What happens after a slot or pod: the pass goes on, or ends because the set must wait or because something failed.
 */
export type Progress = 'next' | 'wait' | { readonly problem: string };

export function membersOf(set: StatefulSet, pods: readonly Pod[], revisions: Revisions): Members {
  const byOrdinal = new Map<number, Pod>();
  for (const pod of pods) {
    const ordinal = ordinalOf(set, pod);
    if (ordinal !== undefined) byOrdinal.set(ordinal, pod);
  }
  const slots = Array.from({ length: replicasOf(set) }, (_, index): Slot => {
    const ordinal = firstOrdinal(set) + index;
    const pod = byOrdinal.get(ordinal);
    const revision =
      pod === undefined
        ? revisionOfNewPod(set, revisions, ordinal).metadata.name
        : (pod.metadata.labels?.[REVISION_LABEL] ?? '');
    return { ordinal, pod, revision };
  });
  const surplus = [...byOrdinal]
    .filter(([ordinal]) => !isWanted(set, ordinal))
    .sort(([one], [other]) => other - one)
    .map(([, pod]) => pod);
  return { slots, surplus };
}

/** Models newVersionedStatefulSetPod: pods below the partition keep the revision from before the update. */
function revisionOfNewPod(set: StatefulSet, { current, update }: Revisions, ordinal: number): ControllerRevision {
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
  const index = ordinal - firstOrdinal(set);
  if (rollingUpdate !== undefined) return index < (rollingUpdate.partition ?? 0) ? current : update;
  return type === 'RollingUpdate' && index < (set.status.currentReplicas ?? 0) ? current : update;
}

export function templateOf({ data }: ControllerRevision): PodTemplateSpec {
  const { spec } = data as { readonly spec: { readonly template: PodTemplateSpec & { readonly $patch?: string } } };
  const { $patch: _, ...template } = spec.template;
  return template;
}

/** Whether the slot's pod is missing, terminating or not available. */
export function isUnavailable({ set, tools }: StatefulSetPass, pod: Pod | undefined): boolean {
  return pod === undefined || isTerminating(pod) || !isAvailable(set, pod, tools.sim.clock);
}

/** The first word of an event's message. */
export function eventVerb(tools: Tools, verb: string): string {
  return releaseOf(tools.sim).has('CapitalStatefulSetEvents') ? upperFirst(verb) : verb;
}
