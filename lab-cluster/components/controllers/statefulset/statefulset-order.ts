// Creates, deletes and updates the pods of a StatefulSet in order: each one waits for the one before it.
// Models updateStatefulSet of pkg/controller/statefulset/stateful_set_control.go.
import { statefulSetMaxUnavailable } from '../../../api/apps/deployment/rollout-bounds.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { inParallel } from '../shared/parallel.ts';
import { hasRightOwners, updateOwners } from './statefulset-claims.ts';
import { isUnavailable, type Members, type Progress, type Slot, type StatefulSetPass } from './statefulset-pass.ts';
import { isAvailable, isRunningAndReady, isTerminating, ordinalOf } from './statefulset-pods.ts';
import { correctPod, createPod, deletePod, restoreClaims } from './statefulset-writes.ts';
import { namedObject } from '../../client/pass-decisions.ts';
import type { Awaited } from './statefulset-decisions.ts';

const maxAtOnce = 500;

export interface Step {
  readonly progress: Progress;
  /** The number of pods that were deleted because of their template. */
  readonly replaced: number;
}

/** Makes the next step: first towards the right number of pods, then towards the new template. */
export function* takeStep(pass: StatefulSetPass, members: Members): Task<Step> {
  const { slots, surplus } = members;
  const firstUnavailable = [...slots.map(({ pod }) => pod), ...[...surplus].reverse()].find((pod) =>
    isUnavailable(pass, pod),
  );
  let progress = yield* forEach(pass, slots, (slot) => fillSlot(pass, slot));
  if (progress === 'next') progress = yield* forEach(pass, surplus, (pod) => releaseClaims(pass, pod));
  if (progress === 'next')
    progress = yield* forEach(pass, surplus, (pod) => removeSurplus(pass, pod, firstUnavailable));
  if (progress !== 'next' || pass.set.spec.updateStrategy?.type === 'OnDelete') return { progress, replaced: 0 };
  return yield* releaseOf(pass.tools.sim).has('MaxUnavailableStatefulSet')
    ? replaceSeveral(pass, slots)
    : replaceOne(pass, slots);
}

export function isOrdered({ set }: StatefulSetPass): boolean {
  return set.spec.podManagementPolicy !== 'Parallel';
}

/** One after the other, until one must wait. With the policy Parallel 1, then 2, then 4, … at once, until one fails. */
function* forEach<T>(pass: StatefulSetPass, items: readonly T[], act: (item: T) => Task<Progress>): Task<Progress> {
  if (isOrdered(pass)) {
    for (const item of items) {
      const progress = yield* act(item);
      if (progress !== 'next') return progress;
    }
    return 'next';
  }
  for (let done = 0, size = 1; done < items.length; done += size, size = Math.min(size * 2, maxAtOnce)) {
    const results = yield* inParallel(pass.tools.sim, items.slice(done, done + size).map(act));
    const failed = results.find((result) => typeof result === 'object');
    if (failed !== undefined) return failed;
  }
  return 'next';
}

function* fillSlot(pass: StatefulSetPass, slot: Slot): Task<Progress> {
  const { pod, ordinal } = slot;
  if (pod === undefined) {
    const created = yield* createPod(pass, slot);
    return created === 'next' && isOrdered(pass) ? 'wait' : created;
  }
  const { phase } = pod.status;
  if (phase === 'Failed' || phase === 'Succeeded') {
    if (isTerminating(pod)) return 'wait';
    const deleted = yield* deletePod(pass, pod, phase === 'Failed' ? 'failed' : 'ended');
    return deleted === 'next' ? 'wait' : deleted;
  }
  if (phase === 'Pending') {
    const restored = yield* restoreClaims(pass, pod, ordinal);
    if (restored !== 'next') return restored;
  }
  if (isOrdered(pass)) {
    const reason = reasonToWait(pass, pod);
    if (reason !== undefined) {
      pass.acts.push({ type: 'await', pod: namedObject(pod), until: reason });
      return 'wait';
    }
  }
  return yield* correctPod(pass, pod, ordinal);
}

function reasonToWait({ set, tools }: StatefulSetPass, pod: Pod): Awaited | undefined {
  if (isTerminating(pod)) return 'stopped';
  if (!isRunningAndReady(pod)) return 'ready';
  return isAvailable(set, pod, tools.sim.clock) ? undefined : 'min-ready';
}

/** If claims are deleted when the set shrinks, they get the pod as their owner before it is deleted. */
function* releaseClaims(pass: StatefulSetPass, pod: Pod): Task<Progress> {
  const ordinal = ordinalOf(pass.set, pod) ?? 0;
  if (hasRightOwners(pass, pod, ordinal)) return 'next';
  const problem = yield* updateOwners(pass, pod, ordinal);
  return problem === undefined ? 'next' : { problem };
}

function* removeSurplus(pass: StatefulSetPass, pod: Pod, firstUnavailable: Pod | undefined): Task<Progress> {
  if (isTerminating(pod)) {
    if (!isOrdered(pass)) return 'next';
    pass.acts.push({ type: 'await', pod: namedObject(pod), until: 'stopped' });
    return 'wait';
  }
  // Only the lowest of several unavailable pods is deleted. The others must become available first.
  if (isOrdered(pass) && isUnavailable(pass, pod) && pod !== firstUnavailable) {
    pass.acts.push({ type: 'await', pod: namedObject(firstUnavailable ?? pod), until: 'available' });
    return 'wait';
  }
  const deleted = yield* deletePod(pass, pod, 'surplus');
  return deleted === 'next' ? 'wait' : deleted;
}

/** Deletes the highest pod of an old template. Its slot is filled with a new one, and then the next pod follows. */
function* replaceOne(pass: StatefulSetPass, slots: readonly Slot[]): Task<Step> {
  const partition = pass.set.spec.updateStrategy?.rollingUpdate?.partition ?? 0;
  for (let index = slots.length - 1; index >= partition; index--) {
    const { pod, revision } = slots[index] as Slot;
    if (pod !== undefined && revision !== pass.revisions.update.metadata.name && !isTerminating(pod)) {
      const deleted = yield* deletePod(pass, pod, 'outdated');
      return { progress: deleted, replaced: 1 };
    }
    if (isUnavailable(pass, pod)) {
      if (pod !== undefined) pass.acts.push({ type: 'await', pod: namedObject(pod), until: 'available' });
      return { progress: 'wait', replaced: 0 };
    }
  }
  return { progress: 'next', replaced: 0 };
}

/**
 * Deletes the highest pods of an old template, until `maxUnavailable` pods are unavailable. Those below the partition
 * count too.
 */
function* replaceSeveral(pass: StatefulSetPass, slots: readonly Slot[]): Task<Step> {
  const { partition = 0, maxUnavailable } = pass.set.spec.updateStrategy?.rollingUpdate ?? {};
  const outdated = slots
    .slice(partition)
    .reverse()
    .flatMap(({ pod, revision }) =>
      pod === undefined || isTerminating(pod) || revision === pass.revisions.update.metadata.name ? [] : [pod],
    );
  if (outdated.length === 0) return { progress: 'next', replaced: 0 };
  const limit = statefulSetMaxUnavailable(maxUnavailable, slots.length);
  const unavailable = slots.filter(({ pod }) => isUnavailable(pass, pod)).length;
  // Replacing a broken pod costs no availability. An ordered set gets here only if it has none.
  const replacesBroken = releaseOf(pass.tools.sim).has('StatefulSetReplacesBrokenPodsFirst');
  const isFree = (pod: Pod): boolean => replacesBroken && isUnavailable(pass, pod);
  const chosen = [
    ...outdated.filter(isFree),
    ...outdated.filter((pod) => !isFree(pod)).slice(0, Math.max(0, limit - unavailable)),
  ];
  if (chosen.length === 0) pass.acts.push({ type: 'hold', unavailable, limit });
  for (const [replaced, pod] of chosen.entries()) {
    const progress = yield* deletePod(pass, pod, 'outdated');
    if (progress !== 'next') return { progress, replaced };
  }
  return { progress: 'wait', replaced: chosen.length };
}
