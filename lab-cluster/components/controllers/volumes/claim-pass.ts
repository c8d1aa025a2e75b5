// One pass over a claim: finds a volume and binds the two, asks for a new volume, or says why the claim waits.
// Models syncClaim of pkg/controller/volume/persistentvolume/pv_controller.go. A failed write is repeated at the next
// resync.
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import {
  BIND_COMPLETED,
  BOUND_BY_CONTROLLER,
  findVolumeFor,
  isVolumeBoundTo,
  mismatchOf,
  SELECTED_NODE,
} from '../../../api/core/persistent-volume/binding.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { newestOf } from '../../../api/shared/object/newest.ts';
import { BETA_CLASS, storageClassOf } from '../../../api/storage/storage-class-name.ts';
import { isDefaultClass, storageClasses } from '../../../api/storage/storage-class/kind.ts';
import { done, type Outcome, type PassReport, retry } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { type BinderTools, candidatesFor, podsOfClaim } from './binder-memory.ts';
import { bind, saveClaim, setClaimPhase } from './binder-writes.ts';
import { provision } from './provisioning.ts';
import type { Decision } from '../../../base/sim/decision.ts';
import { attempted, namedObject } from '../../client/pass-decisions.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import {
  bindingKept,
  claimBound,
  claimLost,
  type ClaimObstacle,
  claimWaits,
  claimWish,
  defaultClassGiven,
} from './binder-decisions.ts';

/** What a pass decided, and its last write. */
interface Step {
  readonly report: Decision & Pick<PassReport, 'reads'>;
  readonly written?: Result<unknown>;
}

export function* syncClaim(tools: BinderTools, ctx: Context, key: string): Task<Outcome> {
  const { memory } = tools;
  const claim = memory.claims.get(key);
  if (claim === undefined) {
    memory.claims.forget(key);
    memory.resync.remove(key);
    return done(objectGone({ kind: 'claim', key }));
  }
  const isBound = claim.metadata.annotations?.[BIND_COMPLETED] !== undefined;
  const { report, written } = yield* isBound ? syncBoundClaim(tools, ctx, claim) : syncUnboundClaim(tools, ctx, claim);
  if (written?.ok === false) {
    memory.resync.add(key, ctx);
    if (releaseOf(tools.sim).has('BinderRetriesClaims') && written.status.reason !== 'Conflict')
      return retry(written.status, attempted(report));
    return done({ ...attempted(report), retryReason: written.status.message ?? '' });
  }
  const bound = memory.claims.get(key)?.status.phase;
  const mayRebind = bound === 'Lost';
  if (bound === 'Pending' || mayRebind) memory.resync.add(key, { span: ctx.span, background: true });
  else memory.resync.remove(key);
  return done(report);
}

function* syncUnboundClaim(tools: BinderTools, ctx: Context, claim: PersistentVolumeClaim): Task<Step> {
  if (claim.spec.volumeName) return yield* syncNamedVolume(tools, ctx, claim, claim.spec.volumeName);
  const storageClass = tools.informer(storageClasses).get(storageClassOf(claim));
  const isDelayed = storageClass?.volumeBindingMode === 'WaitForFirstConsumer';
  const volume = findVolumeFor(claim, candidatesFor(tools, claim), { isDelayed });
  if (volume !== undefined) return yield* bindTo(tools, ctx, volume, claim);
  const assigned = yield* assignDefaultClass(tools, ctx, claim);
  if (assigned !== undefined) return assigned;
  if (isDelayed && claim.metadata.annotations?.[SELECTED_NODE] === undefined) {
    const { reason, message } = whyDelayed(tools, claim);
    tools.recorder.event(ctx, claim, 'Normal', reason, message);
    const report = waits(claim, { type: 'noConsumer' });
    return { report, written: yield* setClaimPhase(tools, ctx, claim, 'Pending') };
  }
  if (storageClassOf(claim) !== '') return { report: provision(tools, ctx, claim, storageClass) };
  const message = 'no persistent volumes available for this claim and no storage class is set';
  tools.recorder.event(ctx, claim, 'Normal', 'FailedBinding', message);
  const report = waits(claim, { type: 'noVolume' });
  return { report, written: yield* setClaimPhase(tools, ctx, claim, 'Pending') };
}

function waits(claim: PersistentVolumeClaim, obstacle: ClaimObstacle): Decision {
  return claimWaits({ ...claimWish(claim), obstacle });
}

function* bindTo(tools: BinderTools, ctx: Context, volume: PersistentVolume, claim: PersistentVolumeClaim): Task<Step> {
  const match = claim.spec.volumeName ? 'named' : volume.spec.claimRef ? 'reserved' : 'fits';
  const bound = claimBound({
    ...claimWish(claim),
    volume: namedObject(volume),
    capacity: volume.spec.capacity?.['storage'] ?? '0',
    match,
  });
  return {
    report: { ...bound, reads: [Number(volume.metadata.resourceVersion)] },
    written: yield* bind(tools, ctx, volume, claim),
  };
}

function whyDelayed(
  tools: BinderTools,
  claim: PersistentVolumeClaim,
): { readonly reason: string; readonly message: string } {
  const waiting = podsOfClaim(tools, keyOf(claim)).filter(({ spec }) => !spec.nodeName);
  const names = waiting.map(({ metadata }) => metadata.name).join(',');
  if (waiting.length === 0)
    return { reason: 'WaitForFirstConsumer', message: 'waiting for first consumer to be created before binding' };
  return {
    reason: 'WaitForPodScheduled',
    message: `waiting for pod${waiting.length > 1 ? 's' : ''} ${names} to be scheduled`,
  };
}

/** A claim from before there was a default class gets it now. */
function* assignDefaultClass(tools: BinderTools, ctx: Context, claim: PersistentVolumeClaim): Task<Step | undefined> {
  if (claim.spec.storageClassName !== undefined || claim.metadata.annotations?.[BETA_CLASS] !== undefined)
    return undefined;
  const found = newestOf([...tools.informer(storageClasses).list()].filter(isDefaultClass));
  if (found === undefined) return undefined;
  const storageClassName = found.metadata.name;
  const report = {
    ...defaultClassGiven({ claim: claim.metadata.name, storageClass: namedObject(found) }),
    reads: [Number(found.metadata.resourceVersion)],
  };
  return {
    report,
    written: yield* saveClaim(tools, ctx, claim, { ...claim, spec: { ...claim.spec, storageClassName } }),
  };
}

/** The claim names a volume. */
function* syncNamedVolume(tools: BinderTools, ctx: Context, claim: PersistentVolumeClaim, name: string): Task<Step> {
  const volume = tools.memory.volumes.get(name);
  const pending = (): Task<Result<unknown>> => setClaimPhase(tools, ctx, claim, 'Pending');
  if (volume === undefined) {
    return { report: waits(claim, { type: 'absent', volume: name }), written: yield* pending() };
  }
  const { claimRef } = volume.spec;
  if (claimRef !== undefined && !isVolumeBoundTo(volume, claim)) {
    const message = `volume ${JSON.stringify(name)} already bound to a different claim.`;
    tools.recorder.event(ctx, claim, 'Warning', 'FailedBinding', message);
    const report = waits(claim, { type: 'taken', volume: namedObject(volume), owner: claimRef.name ?? '' });
    return claim.metadata.annotations?.[BOUND_BY_CONTROLLER] === undefined
      ? { report, written: yield* pending() }
      : { report };
  }
  const mismatch = claimRef === undefined ? mismatchOf(volume, claim) : undefined;
  if (mismatch !== undefined) {
    tools.recorder.event(
      ctx,
      claim,
      'Warning',
      'VolumeMismatch',
      `Cannot bind to requested volume ${JSON.stringify(name)}: ${mismatch}`,
    );
    return {
      report: waits(claim, { type: 'mismatch', volume: namedObject(volume), message: mismatch }),
      written: yield* pending(),
    };
  }
  return yield* bindTo(tools, ctx, volume, claim);
}

function* syncBoundClaim(tools: BinderTools, ctx: Context, claim: PersistentVolumeClaim): Task<Step> {
  const { volumeName } = claim.spec;
  const volume = volumeName ? tools.memory.volumes.get(volumeName) : undefined;
  if (!volumeName)
    return yield* lose(
      tools,
      ctx,
      claim,
      'ClaimLost',
      'Bound claim has lost reference to PersistentVolume. Data on the volume is lost!',
    );
  if (volume === undefined)
    return yield* lose(
      tools,
      ctx,
      claim,
      'ClaimLost',
      'Bound claim has lost its PersistentVolume. Data on the volume is lost!',
    );
  const { claimRef } = volume.spec;
  if (claimRef !== undefined && claimRef.uid !== claim.metadata.uid)
    return yield* lose(
      tools,
      ctx,
      claim,
      'ClaimMisbound',
      'Two claims are bound to the same volume, this one is bound incorrectly',
    );
  const report = bindingKept({ claim: claim.metadata.name, volume: volumeName, partnerUid: volume.metadata.uid });
  return { report, written: yield* bind(tools, ctx, volume, claim) };
}

function* lose(
  tools: BinderTools,
  ctx: Context,
  claim: PersistentVolumeClaim,
  reason: string,
  message: string,
): Task<Step> {
  const report = claimLost({ claim: claim.metadata.name, message });
  if (claim.status.phase === 'Lost') return { report: nothingToDo };
  const written = yield* setClaimPhase(tools, ctx, claim, 'Lost');
  if (written.ok) tools.recorder.event(ctx, written.value, 'Warning', reason, message);
  return { report, written };
}
