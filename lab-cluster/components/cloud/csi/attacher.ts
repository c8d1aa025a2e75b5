// Attaches a disk for each VolumeAttachment, and detaches it when the attachment is deleted. Models
// kubernetes-csi/external-attacher.
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import { volumeAttachments, type VolumeAttachment } from '../../../api/storage/volume-attachment/kind.ts';
import { done, type Outcome, retry } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { DriverTools } from './driver-tools.ts';
import { DRIVER } from './disk-driver.ts';
import { addFinalizer, removeFinalizer } from './finalizers.ts';
import { attempted } from '../../client/pass-decisions.ts';
import { nothingToDo } from '../../client/routine-decisions.ts';
import { diskAttached, diskDetached, otherDriver, volumeLetGo } from './decisions.ts';

const FINALIZER = `external-attacher/${DRIVER.replaceAll('.', '-')}`;

export function* attachVolume(tools: DriverTools, ctx: Context, name: string): Task<Outcome> {
  const { client, informers } = tools;
  const attachment = informers.informer(volumeAttachments).get(name);
  if (attachment?.spec.attacher !== DRIVER) return done(otherDriver);
  if (attachment.metadata.deletionTimestamp !== undefined) return yield* detach(tools, ctx, attachment);
  if (attachment.status.attached) return done(nothingToDo);
  const { nodeName, source } = attachment.spec;
  const volume = yield* client.get(ctx, persistentVolumes, undefined, source.persistentVolumeName ?? '');
  if (!volume.ok) return yield* fail(tools, ctx, attachment, volume.status.message ?? '');
  const report = diskAttached({
    volume: volume.value.metadata.name,
    volumeUid: volume.value.metadata.uid,
    node: nodeName,
  });
  const marked = yield* addFinalizer(client, ctx, volumeAttachments, attachment, FINALIZER);
  if (!marked.ok) return retry(marked.status, attempted(report));
  const kept = yield* addFinalizer(client, ctx, persistentVolumes, volume.value, FINALIZER);
  if (!kept.ok) return retry(kept.status, attempted(report));
  const answer = yield* tools.ask(ctx, {
    do: 'attach-disk',
    name: volume.value.spec.csi?.volumeHandle ?? '',
    machine: nodeName,
  });
  if (!answer.ok) return yield* fail(tools, ctx, marked.value, answer.message);
  const written = yield* client.patch(
    ctx,
    volumeAttachments,
    undefined,
    name,
    { status: { attached: true, attachError: null } },
    'merge',
    'status',
  );
  if (!written.ok) return retry(written.status, attempted(report));
  return done(report);
}

function* fail({ client, sim }: DriverTools, ctx: Context, { metadata }: VolumeAttachment, why: string): Task<Outcome> {
  const message = `rpc error: code = Internal desc = ${why}`;
  const attachError = { message, time: sim.clock.timestamp };
  yield* client.patch(
    ctx,
    volumeAttachments,
    undefined,
    metadata.name,
    { status: { attached: false, attachError } },
    'merge',
    'status',
  );
  return retry(why);
}

function* detach(tools: DriverTools, ctx: Context, attachment: VolumeAttachment): Task<Outcome> {
  const { client, informers } = tools;
  const { name, finalizers = [] } = attachment.metadata;
  if (!finalizers.includes(FINALIZER)) return done(nothingToDo);
  const { nodeName, source } = attachment.spec;
  const volume = informers.informer(persistentVolumes).get(source.persistentVolumeName ?? '');
  const handle = volume?.spec.csi?.volumeHandle;
  const report = diskDetached({
    volume: source.persistentVolumeName ?? '',
    volumeUid: volume?.metadata.uid,
    node: nodeName,
  });
  const answer = yield* tools.ask(ctx, {
    do: 'detach-disk',
    name: handle ?? source.persistentVolumeName ?? '',
    machine: nodeName,
  });
  if (!answer.ok) return retry(answer.message, attempted(report));
  const written = yield* client.patch(
    ctx,
    volumeAttachments,
    undefined,
    name,
    { status: { attached: false } },
    'merge',
    'status',
  );
  const freed = written.ok ? yield* removeFinalizer(client, ctx, volumeAttachments, written.value, FINALIZER) : written;
  if (!freed.ok && freed.status.reason !== 'NotFound') return retry(freed.status, attempted(report));
  return done(report);
}

/** A deleted volume is kept until no node has its disk. */
export function* finishVolume({ client, informers }: DriverTools, ctx: Context, name: string): Task<Outcome> {
  const volume = informers.informer(persistentVolumes).get(name);
  if (volume?.metadata.deletionTimestamp === undefined || volume.metadata.finalizers?.includes(FINALIZER) !== true)
    return done(nothingToDo);
  const isAttached = [...informers.informer(volumeAttachments).list()].some(
    ({ spec }) => spec.source.persistentVolumeName === name,
  );
  if (isAttached) return retry(`persistentvolume ${name} is still attached`);
  const freed = yield* removeFinalizer(client, ctx, persistentVolumes, volume, FINALIZER);
  return freed.ok || freed.status.reason === 'NotFound' ? done(volumeLetGo) : retry(freed.status);
}
