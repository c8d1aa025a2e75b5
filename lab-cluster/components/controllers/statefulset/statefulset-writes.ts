// Creates, corrects and deletes pods of a StatefulSet, and records events about it.
// Models pkg/controller/statefulset/stateful_pod_control.go.
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { claimsOfPod, createMissingClaims, hasRightOwners, hasStaleClaim, updateOwners } from './statefulset-claims.ts';
import { eventVerb, type Progress, type Slot, type StatefulSetPass, templateOf } from './statefulset-pass.ts';
import { podDraft, podName, REVISION_LABEL, withIdentity } from './statefulset-pods.ts';
import { namedObject } from '../../client/pass-decisions.ts';
import type { Deletion } from './statefulset-decisions.ts';

/** Creates the slot's pod, after its claims. */
export function* createPod(pass: StatefulSetPass, { ordinal, revision }: Slot): Task<Progress> {
  const { tools, ctx, set } = pass;
  const { current, update } = pass.revisions;
  const name = podName(set, ordinal);
  if (hasStaleClaim(pass, ordinal)) {
    pass.acts.push({ type: 'await-claims', name });
    return 'wait';
  }
  pass.acts.push({ type: 'try-create', name });
  const [kept] = claimsOfPod(pass, ordinal);
  const unclaimed = yield* createMissingClaims(pass, ordinal);
  if (unclaimed !== undefined) return report(pass, 'create', name, unclaimed);
  const template = templateOf(revision === update.metadata.name ? update : current);
  const created = yield* tools.client.create(ctx, pods, podDraft(set, template, revision, ordinal));
  if (!created.ok && created.status.reason === 'AlreadyExists') return { problem: created.status.message ?? '' };
  const unowned = yield* updateOwners(pass, nameOnly(name), ordinal);
  if (unowned !== undefined) return report(pass, 'update', name, unowned);
  if (created.ok)
    pass.acts.push({
      type: 'create',
      pod: namedObject(created.value),
      keptClaim: kept && namedObject(kept),
      isUpdated: revision === update.metadata.name,
    });
  return report(pass, 'create', name, created.ok ? undefined : (created.status.message ?? ''));
}

/** Creates the claims that a pending pod lacks, for example because they were deleted before it was scheduled. */
export function* restoreClaims(pass: StatefulSetPass, pod: Pod, ordinal: number): Task<Progress> {
  const unclaimed = yield* createMissingClaims(pass, ordinal);
  if (unclaimed !== undefined) return { problem: unclaimed };
  const unowned = yield* updateOwners(pass, pod, ordinal);
  return unowned === undefined ? 'next' : report(pass, 'update', pod.metadata.name, unowned);
}

/** Restores labels and volumes of the pod, and the owners of its claims. Without a difference it writes nothing. */
export function* correctPod(pass: StatefulSetPass, pod: Pod, ordinal: number): Task<Progress> {
  const { tools, ctx, set } = pass;
  const corrected = withIdentity(set, pod, ordinal);
  const isOwned = hasRightOwners(pass, pod, ordinal);
  if (corrected === pod && isOwned) return 'next';
  const { name } = pod.metadata;
  if (corrected.spec !== pod.spec) {
    const unclaimed = yield* createMissingClaims(pass, ordinal);
    if (unclaimed !== undefined) return report(pass, 'update', name, unclaimed);
  }
  if (!isOwned) {
    const unowned = yield* updateOwners(pass, pod, ordinal);
    if (unowned !== undefined) return report(pass, 'update', name, unowned);
  }
  // As upstream, the pod is written also if only its claims have changed.
  const updated = yield* tools.client.update(ctx, pods, corrected);
  return report(pass, 'update', name, updated.ok ? undefined : (updated.status.message ?? ''));
}

export function* deletePod(pass: StatefulSetPass, pod: Pod, why: Deletion): Task<Progress> {
  const { namespace, name } = pod.metadata;
  const deleted = yield* pass.tools.client.delete(pass.ctx, pods, namespace, name);
  pass.acts.push({
    type: 'delete',
    pod: namedObject(pod),
    why,
    revision: pod.metadata.labels?.[REVISION_LABEL],
    isDone: deleted.ok,
  });
  const isGone =
    deleted.ok || (deleted.status.reason === 'NotFound' && releaseOf(pass.tools.sim).has('StatefulSetIgnoresGonePod'));
  return report(pass, 'delete', name, isGone ? undefined : (deleted.status.message ?? ''));
}

/** Records an event about the pod, and returns the problem if there is one. */
function report(
  { tools, ctx, set }: StatefulSetPass,
  verb: 'create' | 'update' | 'delete',
  name: string,
  problem?: string,
): Progress {
  const title = `${verb[0]?.toUpperCase()}${verb.slice(1)}`;
  const what = `${eventVerb(tools, verb)} Pod ${name} in StatefulSet ${set.metadata.name}`;
  if (problem === undefined) {
    tools.recorder.event(ctx, set, 'Normal', `Successful${title}`, `${what} successful`);
    return 'next';
  }
  tools.recorder.event(ctx, set, 'Warning', `Failed${title}`, `${what} failed error: ${problem}`);
  return { problem };
}

/** As upstream, the controller does not use the uid of the pod that it has just created. */
function nameOnly(name: string): KubeObject {
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name, uid: '', resourceVersion: '', creationTimestamp: '' } };
}
