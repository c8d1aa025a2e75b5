// The writes that bind a claim and a volume, or undo it. Each writes only what has changed, and returns the newest
// version.
// Models bind, unbindVolume, updateVolumePhase and updateClaimStatus of
// pkg/controller/volume/persistentvolume/pv_controller.go.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type {
  PersistentVolumeClaim,
  PersistentVolumeClaimStatus,
} from '../../../api/core/persistent-volume-claim/types.ts';
import {
  BIND_COMPLETED,
  BOUND_BY_CONTROLLER,
  boundToClaim,
  withAnnotations,
  withoutAnnotation,
} from '../../../api/core/persistent-volume/binding.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { PersistentVolume, PersistentVolumeStatus } from '../../../api/core/persistent-volume/types.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { BinderTools } from './binder-memory.ts';

/** The size of the file system while it is smaller than the volume. */
const PRE_RESIZE_CAPACITY = 'volume.alpha.kubernetes.io/pre-resize-capacity';

/**
 * The worker for volumes sees the first write and sets the phase of a volume that its claim names. In recordings of a
 * real cluster it is faster, so the second write here is a conflict, and such a claim stays Pending until the next
 * resync.
 */
const BETWEEN_WRITES_MS = 2;

export function* bind(
  tools: BinderTools,
  ctx: Context,
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): Task<Result<unknown>> {
  const reserved = yield* saveVolume(tools, ctx, volume, boundToClaim(volume, claim));
  if (!reserved.ok) return reserved;
  if (reserved.value !== volume) yield* sleep(tools.sim, BETWEEN_WRITES_MS, ctx.background);
  const bound = yield* setVolumePhase(tools, ctx, reserved.value, 'Bound');
  if (!bound.ok) return bound;
  const named = yield* saveClaim(tools, ctx, claim, boundToVolume(claim, bound.value));
  return named.ok ? yield* setClaimPhase(tools, ctx, named.value, 'Bound', bound.value) : named;
}

/** Frees a volume. If a user reserved it, only the uid of the claim is removed. */
export function* unbind(tools: BinderTools, ctx: Context, volume: PersistentVolume): Task<Result<PersistentVolume>> {
  const { claimRef = {}, ...spec } = volume.spec;
  const { uid: _uid, ...reference } = claimRef;
  const isOurs = volume.metadata.annotations?.[BOUND_BY_CONTROLLER] !== undefined;
  const next = isOurs
    ? withoutAnnotation({ ...volume, spec }, BOUND_BY_CONTROLLER)
    : { ...volume, spec: { ...spec, claimRef: reference } };
  const saved = yield* saveVolume(tools, ctx, volume, next);
  return saved.ok ? yield* setVolumePhase(tools, ctx, saved.value, 'Available') : saved;
}

export function* saveVolume(
  { client, memory }: BinderTools,
  ctx: Context,
  volume: PersistentVolume,
  next: PersistentVolume,
): Task<Result<PersistentVolume>> {
  if (next === volume) return { ok: true, value: volume };
  const written = yield* client.update(ctx, persistentVolumes, next);
  if (written.ok) memory.volumes.put(written.value);
  return written;
}

export function* saveClaim(
  { client, memory }: BinderTools,
  ctx: Context,
  claim: PersistentVolumeClaim,
  next: PersistentVolumeClaim,
): Task<Result<PersistentVolumeClaim>> {
  if (next === claim) return { ok: true, value: claim };
  const written = yield* client.update(ctx, persistentVolumeClaims, next);
  if (written.ok) memory.claims.put(written.value);
  return written;
}

export function* setVolumePhase(
  { client, memory }: BinderTools,
  ctx: Context,
  volume: PersistentVolume,
  phase: NonNullable<PersistentVolumeStatus['phase']>,
  message?: string,
): Task<Result<PersistentVolume>> {
  if (volume.status.phase === phase) return { ok: true, value: volume };
  const { message: _message, ...status } = volume.status;
  const next = { ...volume, status: { ...status, phase, ...(message === undefined ? {} : { message }) } };
  const written = yield* client.updateStatus(ctx, persistentVolumes, next);
  if (written.ok) memory.volumes.put(written.value);
  return written;
}

/** Without a volume, the status has no size and no access modes. */
export function* setClaimPhase(
  { client, memory }: BinderTools,
  ctx: Context,
  claim: PersistentVolumeClaim,
  phase: NonNullable<PersistentVolumeClaimStatus['phase']>,
  volume?: PersistentVolume,
): Task<Result<PersistentVolumeClaim>> {
  const status = volume === undefined ? emptied(claim, phase) : filled(claim, phase, volume);
  if (deepEqual(status, claim.status)) return { ok: true, value: claim };
  const written = yield* client.updateStatus(ctx, persistentVolumeClaims, { ...claim, status });
  if (written.ok) memory.claims.put(written.value);
  return written;
}

function emptied(
  claim: PersistentVolumeClaim,
  phase: NonNullable<PersistentVolumeClaimStatus['phase']>,
): PersistentVolumeClaimStatus {
  const {
    accessModes: _modes,
    capacity: _capacity,
    currentVolumeAttributesClassName: _attributes,
    ...rest
  } = claim.status;
  return { ...rest, phase };
}

function filled(
  claim: PersistentVolumeClaim,
  phase: NonNullable<PersistentVolumeClaimStatus['phase']>,
  volume: PersistentVolume,
): PersistentVolumeClaimStatus {
  const { accessModes = [], capacity = {}, volumeAttributesClassName } = volume.spec;
  const status = { ...claim.status, phase, accessModes };
  // Later only an expansion changes the size: the file system can be smaller than the volume.
  if (claim.status.phase === phase) return status;
  const smaller = volume.metadata.annotations?.[PRE_RESIZE_CAPACITY];
  return {
    ...status,
    capacity: smaller === undefined ? capacity : { storage: smaller },
    ...(volumeAttributesClassName === undefined ? {} : { currentVolumeAttributesClassName: volumeAttributesClassName }),
  };
}

function boundToVolume(claim: PersistentVolumeClaim, volume: PersistentVolume): PersistentVolumeClaim {
  const { annotations = {} } = claim.metadata;
  const { name } = volume.metadata;
  if (claim.spec.volumeName === name && annotations[BIND_COMPLETED] !== undefined) return claim;
  if (claim.spec.volumeName === name) return withAnnotations(claim, { [BIND_COMPLETED]: 'yes' });
  return withAnnotations(
    { ...claim, spec: { ...claim.spec, volumeName: name } },
    { [BIND_COMPLETED]: 'yes', [BOUND_BY_CONTROLLER]: 'yes' },
  );
}
