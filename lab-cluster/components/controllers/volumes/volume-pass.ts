// One pass over a volume: sets its phase, which says whether a claim has it, and reclaims it when its claim is gone.
// Models syncVolume of pkg/controller/volume/persistentvolume/pv_controller.go. A failed write is repeated after the
// next change.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { hasSameVolumeMode, PROVISIONED_BY } from '../../../api/core/persistent-volume/binding.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { ObjectReference } from '../../../api/shared/object/object-reference.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { done, type Outcome, retry } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { BinderTools } from './binder-memory.ts';
import { saveVolume, setVolumePhase, unbind } from './binder-writes.ts';
import { withDeletionFinalizer } from './in-tree-volumes.ts';
import { reclaim } from './reclaiming.ts';
import type { Decision } from '../../../base/sim/decision.ts';
import { attempted, namedObject } from '../../client/pass-decisions.ts';
import { objectGone } from '../../client/routine-decisions.ts';
import { bindingKept, bindingUnfinished, volumeAvailable, volumeFreed, volumeReleased } from './binder-decisions.ts';
import { volumeUnchecked } from './decisions.ts';

interface Step {
  readonly report: Decision;
  readonly written: Result<unknown>;
}

const NOTHING: Result<undefined> = { ok: true, value: undefined };

export function* syncVolume(tools: BinderTools, ctx: Context, name: string): Task<Outcome> {
  const known = tools.memory.volumes.get(name);
  if (known === undefined) {
    tools.memory.volumes.forget(name);
    return done(objectGone({ kind: 'volume', key: name }));
  }
  const volume = yield* saveVolume(tools, ctx, known, withDeletionFinalizer(known));
  const { report, written } = volume.ok
    ? yield* syncPhase(tools, ctx, volume.value)
    : { report: volumeUnchecked, written: volume };
  // After a conflict, the change that caused it starts another pass.
  if (written.ok || written.status.reason === 'Conflict' || written.status.code === 422)
    return done(written.ok ? report : attempted(report));
  return retry(written.status, attempted(report));
}

function* syncPhase(tools: BinderTools, ctx: Context, volume: PersistentVolume): Task<Step> {
  const { name } = volume.metadata;
  const { claimRef } = volume.spec;
  if (!claimRef?.uid) {
    const wasFree = volume.status.phase === 'Available';
    const report = volumeAvailable({ volume: name, isNew: !wasFree });
    const written = yield* setVolumePhase(tools, ctx, volume, 'Available');
    if (!wasFree && written.ok) tools.memory.resync.expectChange(ctx);
    return { report, written };
  }
  const claim = yield* claimOf(tools, ctx, volume, claimRef);
  if (!claim.ok) return { report: volumeUnchecked, written: claim };
  if (claim.value === undefined) return yield* release(tools, ctx, volume, { isGone: true });
  if (!claim.value.spec.volumeName) return finishBinding(tools, ctx, volume, claim.value);
  if (claim.value.spec.volumeName === name) {
    const report = bindingKept({
      claim: claim.value.metadata.name,
      volume: name,
      partnerUid: claim.value.metadata.uid,
    });
    return { report, written: yield* setVolumePhase(tools, ctx, volume, 'Bound') };
  }
  const isProvisioned = volume.metadata.annotations?.[PROVISIONED_BY] !== undefined;
  if (isProvisioned && volume.spec.persistentVolumeReclaimPolicy === 'Delete')
    return yield* release(tools, ctx, volume, { isGone: false });
  return { report: volumeFreed(namedObject(claim.value)), written: yield* unbind(tools, ctx, volume) };
}

/** The claim's pass does the rest, because only one worker may bind claims. */
function finishBinding(tools: BinderTools, ctx: Context, volume: PersistentVolume, claim: PersistentVolumeClaim): Step {
  const report = bindingUnfinished(namedObject(claim));
  if (hasSameVolumeMode(volume, claim)) {
    tools.queue.add(keyOf(claim), ctx);
    return { report, written: NOTHING };
  }
  const [pv, pvc] = [JSON.stringify(volume.metadata.name), JSON.stringify(claim.metadata.name)];
  const why = 'due to incompatible volumeMode.';
  tools.recorder.event(
    ctx,
    volume,
    'Warning',
    'VolumeMismatch',
    `Cannot bind PersistentVolume to requested PersistentVolumeClaim ${pvc} ${why}`,
  );
  tools.recorder.event(
    ctx,
    claim,
    'Warning',
    'VolumeMismatch',
    `Cannot bind PersistentVolume ${pv} to requested PersistentVolumeClaim ${why}`,
  );
  return { report, written: NOTHING };
}

function* release(
  tools: BinderTools,
  ctx: Context,
  volume: PersistentVolume,
  { isGone }: { readonly isGone: boolean },
): Task<Step> {
  const isKnown = volume.status.phase === 'Released' || volume.status.phase === 'Failed';
  const policy = volume.spec.persistentVolumeReclaimPolicy ?? 'Retain';
  const { name = '', uid = '' } = volume.spec.claimRef ?? {};
  const report = volumeReleased({
    volume: volume.metadata.name,
    claim: { name, uid },
    isGone,
    policy,
    isNew: !isKnown,
  });
  const released = isKnown
    ? ({ ok: true, value: volume } as const)
    : yield* setVolumePhase(tools, ctx, volume, 'Released');
  if (released.ok) reclaim(tools, ctx, released.value);
  return { report, written: released };
}

/** The claim that has the volume. The informer can be late, so the server is asked before a volume is released. */
function* claimOf(
  { client, memory }: BinderTools,
  ctx: Context,
  { status }: PersistentVolume,
  { namespace = '', name = '', uid }: ObjectReference,
): Task<Result<PersistentVolumeClaim | undefined>> {
  const known = memory.claims.get(`${namespace}/${name}`);
  if (known?.metadata.uid === uid) return { ok: true, value: known };
  if (known === undefined && (status.phase === 'Released' || status.phase === 'Failed')) return NOTHING;
  const asked = yield* client.get(ctx, persistentVolumeClaims, namespace, name);
  if (!asked.ok) return asked.status.reason === 'NotFound' ? NOTHING : asked;
  return asked.value.metadata.uid === uid ? asked : NOTHING;
}
