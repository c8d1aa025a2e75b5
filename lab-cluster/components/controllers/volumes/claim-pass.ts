// One pass over a claim: finds a volume and binds the two, asks for a new volume, or says why the claim waits.
// Models syncClaim of pkg/controller/volume/persistentvolume/pv_controller.go. A failed write is repeated at the next resync.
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

/** What a pass decided, and its last write. */
interface Step {
  readonly report: PassReport;
  readonly written?: Result<unknown>;
}

export function* syncClaim(tools: BinderTools, ctx: Context, key: string): Task<Outcome> {
  const { memory } = tools;
  const claim = memory.claims.get(key);
  if (claim === undefined) {
    memory.claims.forget(key);
    memory.resync.remove(key);
    return done({ saw: `claim ${key} is gone`, decided: 'nothing to do' });
  }
  const isBound = claim.metadata.annotations?.[BIND_COMPLETED] !== undefined;
  const { report, written } = yield* isBound ? syncBoundClaim(tools, ctx, claim) : syncUnboundClaim(tools, ctx, claim);
  if (written?.ok === false) {
    memory.resync.add(key, ctx);
    if (releaseOf(tools.sim).has('BinderRetriesClaims') && written.status.reason !== 'Conflict') return retry(written.status, report);
    return done({ ...report, decided: `${report.decided ?? ''}; try again at the next resync, because ${written.status.message ?? ''}` });
  }
  const bound = memory.claims.get(key)?.status.phase;
  if (bound === 'Pending') memory.resync.add(key, { span: ctx.span, background: true });
  else memory.resync.remove(key);
  return done(report);
}

function* syncUnboundClaim(tools: BinderTools, ctx: Context, claim: PersistentVolumeClaim): Task<Step> {
  if (claim.spec.volumeName) return yield* syncNamedVolume(tools, ctx, claim, claim.spec.volumeName);
  const storageClass = tools.informer(storageClasses).get(storageClassOf(claim));
  const isDelayed = storageClass?.volumeBindingMode === 'WaitForFirstConsumer';
  const volume = findVolumeFor(claim, candidatesFor(tools, claim), { isDelayed });
  const { name } = claim.metadata;
  if (volume !== undefined) {
    const report = { saw: `volume ${volume.metadata.name} fits`, decided: 'bind it to the claim' };
    const written = yield* bind(tools, ctx, volume, claim);
    return written.ok ? { report: { ...report, did: `bound claim ${name} to volume ${volume.metadata.name}` } } : { report, written };
  }
  const assigned = yield* assignDefaultClass(tools, ctx, claim);
  if (assigned !== undefined) return assigned;
  if (isDelayed && claim.metadata.annotations?.[SELECTED_NODE] === undefined) {
    const { reason, message } = whyDelayed(tools, claim);
    tools.recorder.event(ctx, claim, 'Normal', reason, message);
    const report = { saw: `class ${storageClassOf(claim)} binds volumes when a pod needs them`, decided: message };
    return { report, written: yield* setClaimPhase(tools, ctx, claim, 'Pending') };
  }
  if (storageClassOf(claim) !== '') return { report: provision(tools, ctx, claim, storageClass) };
  const message = 'no persistent volumes available for this claim and no storage class is set';
  tools.recorder.event(ctx, claim, 'Normal', 'FailedBinding', message);
  const report = { saw: 'no volume fits, and the claim has no storage class', decided: 'wait for a volume' };
  return { report, written: yield* setClaimPhase(tools, ctx, claim, 'Pending') };
}

function whyDelayed(tools: BinderTools, claim: PersistentVolumeClaim): { readonly reason: string; readonly message: string } {
  const waiting = podsOfClaim(tools, keyOf(claim)).filter(({ spec }) => !spec.nodeName);
  const names = waiting.map(({ metadata }) => metadata.name).join(',');
  if (waiting.length === 0) return { reason: 'WaitForFirstConsumer', message: 'waiting for first consumer to be created before binding' };
  return { reason: 'WaitForPodScheduled', message: `waiting for pod${waiting.length > 1 ? 's' : ''} ${names} to be scheduled` };
}

/** A claim from before there was a default class gets it now. */
function* assignDefaultClass(tools: BinderTools, ctx: Context, claim: PersistentVolumeClaim): Task<Step | undefined> {
  if (claim.spec.storageClassName !== undefined || claim.metadata.annotations?.[BETA_CLASS] !== undefined) return undefined;
  const found = newestOf([...tools.informer(storageClasses).list()].filter(isDefaultClass));
  if (found === undefined) return undefined;
  const storageClassName = found.metadata.name;
  const report = { saw: 'the claim has no storage class', decided: `give it the default class ${storageClassName}` };
  return { report, written: yield* saveClaim(tools, ctx, claim, { ...claim, spec: { ...claim.spec, storageClassName } }) };
}

/** The claim names a volume. */
function* syncNamedVolume(tools: BinderTools, ctx: Context, claim: PersistentVolumeClaim, name: string): Task<Step> {
  const volume = tools.memory.volumes.get(name);
  const pending = (): Task<Result<unknown>> => setClaimPhase(tools, ctx, claim, 'Pending');
  if (volume === undefined) {
    return { report: { saw: `there is no volume ${name}`, decided: 'wait for it' }, written: yield* pending() };
  }
  const { claimRef } = volume.spec;
  if (claimRef !== undefined && !isVolumeBoundTo(volume, claim)) {
    const message = `volume ${JSON.stringify(name)} already bound to a different claim.`;
    tools.recorder.event(ctx, claim, 'Warning', 'FailedBinding', message);
    const report = { saw: `volume ${name} belongs to claim ${claimRef.namespace ?? ''}/${claimRef.name ?? ''}`, decided: 'wait for it' };
    return claim.metadata.annotations?.[BOUND_BY_CONTROLLER] === undefined ? { report, written: yield* pending() } : { report };
  }
  const mismatch = claimRef === undefined ? mismatchOf(volume, claim) : undefined;
  if (mismatch !== undefined) {
    tools.recorder.event(ctx, claim, 'Warning', 'VolumeMismatch', `Cannot bind to requested volume ${JSON.stringify(name)}: ${mismatch}`);
    return { report: { saw: mismatch, decided: 'wait until the volume fits' }, written: yield* pending() };
  }
  const report = { saw: `the claim asks for volume ${name}`, decided: 'bind the two' };
  const written = yield* bind(tools, ctx, volume, claim);
  return written.ok ? { report: { ...report, did: `bound claim ${claim.metadata.name} to volume ${name}` } } : { report, written };
}

function* syncBoundClaim(tools: BinderTools, ctx: Context, claim: PersistentVolumeClaim): Task<Step> {
  const { volumeName } = claim.spec;
  const volume = volumeName ? tools.memory.volumes.get(volumeName) : undefined;
  if (!volumeName)
    return yield* lose(tools, ctx, claim, 'ClaimLost', 'Bound claim has lost reference to PersistentVolume. Data on the volume is lost!');
  if (volume === undefined)
    return yield* lose(tools, ctx, claim, 'ClaimLost', 'Bound claim has lost its PersistentVolume. Data on the volume is lost!');
  const { claimRef } = volume.spec;
  if (claimRef !== undefined && claimRef.uid !== claim.metadata.uid)
    return yield* lose(tools, ctx, claim, 'ClaimMisbound', 'Two claims are bound to the same volume, this one is bound incorrectly');
  const report = { saw: `claim ${claim.metadata.name} has volume ${volumeName}`, decided: 'keep them bound' };
  return { report, written: yield* bind(tools, ctx, volume, claim) };
}

function* lose(tools: BinderTools, ctx: Context, claim: PersistentVolumeClaim, reason: string, message: string): Task<Step> {
  const report = { saw: message, decided: 'the claim is lost' };
  if (claim.status.phase === 'Lost') return { report };
  const written = yield* setClaimPhase(tools, ctx, claim, 'Lost');
  if (written.ok) tools.recorder.event(ctx, written.value, 'Warning', reason, message);
  return { report, written };
}
