// The claim protection controller: keeps a deleted PersistentVolumeClaim until no pod on a node uses it, and reports
// unused claims.
// Models pkg/controller/volume/pvcprotection.
import { conditionOf, withCondition } from '../shared/conditions.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { done, type Outcome, retry } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { BY_CLAIM, claimsOf, indexPodsByClaim, needsClaim, usesClaim } from './claim-use.ts';
import { defineController, type Tools, watchFor, watchWith } from '../define-controller.ts';
import { lacksFinalizer, waitsForFinalizer, withFinalizer, withoutFinalizer } from '../shared/finalizer.ts';
import { afterWrite } from '../../client/after-write.ts';
import { namedObject } from '../../client/pass-decisions.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import { claimUseReported, protectionAdded, protectionKept, protectionRemoved } from './decisions.ts';

const FINALIZER = 'kubernetes.io/pvc-protection';
const IN_USE = { status: 'False', reason: 'PodUsingPVC', message: 'A pod is currently referencing this PVC' } as const;
const UNUSED = {
  status: 'True',
  reason: 'NoPodsUsingPVC',
  message: 'No pods are currently referencing this PVC',
} as const;

export const pvcProtectionController = defineController({
  name: 'pvc-protection-controller',
  role: {
    plain: 'It keeps a deleted PersistentVolumeClaim until no pod uses it.',
    port: 'Keeps a storage yard open while a ship still unloads there.',
    office: 'Keeps a cabinet while a team still works with it.',
  },
  watches: [
    watchFor(persistentVolumeClaims, (claim, tools: Tools) =>
      needsChange(claim) || hasStaleUse(tools, claim) ? [`${claim.metadata.namespace}/${claim.metadata.name}`] : [],
    ),
    watchWith(pods, (tools: Tools) => ({
      add: (pod, ctx) => enqueueClaims(tools, pod, ctx),
      update: (pod, previous, ctx) => {
        enqueueClaims(tools, pod, ctx);
        // An earlier pod with the same name may have used other claims.
        if (previous.metadata.uid !== pod.metadata.uid) for (const key of claimsOf(previous)) tools.queue.add(key, ctx);
      },
      delete: (pod, ctx) => {
        for (const key of claimsOf(pod)) tools.queue.add(key, ctx);
      },
    })),
  ],
  workers: 1,
  memory: (tools) => {
    indexPodsByClaim(tools.informer(pods));
    return undefined;
  },
  *reconcile(tools, ctx, key) {
    const claim = tools.informer(persistentVolumeClaims).get(key);
    if (claim === undefined) return done(objectGone({ kind: 'claim', key }));
    const facts = { kind: 'claim', name: claim.metadata.name, finalizer: FINALIZER } as const;
    if (waitsForFinalizer(claim, FINALIZER)) {
      const user = yield* userOf(tools, ctx, claim, usesClaim);
      if (!user.ok) return retry(user.status);
      if (user.value !== undefined) return done(protectionKept({ ...facts, user: namedObject(user.value) }));
      const report = protectionRemoved(facts);
      const written = yield* tools.client.update(ctx, persistentVolumeClaims, withoutFinalizer(claim, FINALIZER));
      return afterWrite(written, report);
    }
    if (!needsChange(claim) && hasStaleUse(tools, claim)) return yield* reportUse(tools, ctx, claim);
    if (!lacksFinalizer(claim, FINALIZER)) return done(nothingToDo);
    const report = protectionAdded(facts);
    const written = yield* tools.client.update(ctx, persistentVolumeClaims, withFinalizer(claim, FINALIZER));
    return afterWrite(written, report);
  },
});

function needsChange(claim: PersistentVolumeClaim): boolean {
  return waitsForFinalizer(claim, FINALIZER) || lacksFinalizer(claim, FINALIZER);
}

function enqueueClaims(tools: Tools, pod: Pod, ctx: Context): void {
  const mayRelease = mayReleaseClaims(pod);
  if (!mayRelease && !releaseOf(tools.sim).has('PersistentVolumeClaimUnusedSinceTime')) return;
  for (const key of claimsOf(pod))
    if (mayRelease || hasStaleUse(tools, tools.informer(persistentVolumeClaims).get(key))) tools.queue.add(key, ctx);
}

/** Whether the condition Unused is missing, or disagrees with the pods of the informer. */
function hasStaleUse(tools: Tools, claim: PersistentVolumeClaim | undefined): boolean {
  const release = releaseOf(tools.sim);
  if (
    !release.has('PersistentVolumeClaimUnusedSinceTime') ||
    claim === undefined ||
    claim.metadata.deletionTimestamp !== undefined
  )
    return false;
  if (claim.status.phase !== 'Bound' && release.has('UnusedOnlyWhenBound')) return false;
  const isUsed = tools
    .informer(pods)
    .byIndex(BY_CLAIM, keyOf(claim))
    .some((pod) => needsClaim(pod, claim));
  return conditionOf(claim.status.conditions, 'Unused')?.status !== (isUsed ? IN_USE : UNUSED).status;
}

function* reportUse(tools: Tools, ctx: Context, claim: PersistentVolumeClaim): Task<Outcome> {
  const user = yield* userOf(tools, ctx, claim, needsClaim);
  if (!user.ok) return retry(user.status);
  const use = user.value === undefined ? UNUSED : IN_USE;
  const report = claimUseReported(user.value && namedObject(user.value));
  const conditions = withCondition(claim.status.conditions, {
    type: 'Unused',
    ...use,
    lastTransitionTime: tools.sim.clock.timestamp,
  });
  const written = yield* tools.client.updateStatus(ctx, persistentVolumeClaims, {
    ...claim,
    status: { ...claim.status, conditions },
  });
  return afterWrite(written, report);
}

/** A pod that runs on a node still uses its claims. */
function mayReleaseClaims(pod: Pod): boolean {
  return isPodTerminal(pod) || (pod.spec.nodeName ?? '') === '';
}

/** A pod that uses the claim. If the informer shows none, asks the server, because the informer may be stale. */
function* userOf(
  tools: Tools<unknown>,
  ctx: Context,
  claim: PersistentVolumeClaim,
  uses: typeof usesClaim,
): Task<Result<Pod | undefined>> {
  const known = tools
    .informer(pods)
    .byIndex(BY_CLAIM, keyOf(claim))
    .find((pod) => uses(pod, claim));
  if (known !== undefined) return { ok: true, value: known };
  const { namespace } = claim.metadata;
  const live = yield* tools.client.list(ctx, pods, namespace === undefined ? {} : { namespace });
  if (!live.ok) return live;
  return { ok: true, value: live.value.items.find((pod) => uses(pod, claim)) };
}
