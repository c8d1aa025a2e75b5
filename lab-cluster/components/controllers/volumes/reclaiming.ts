// Reclaims released volumes: deletes those of this process's own provisioner, or empties them for the next claim.
// External provisioners delete their own. Models reclaimVolume of
// pkg/controller/volume/persistentvolume/pv_controller.go.
import { PROVISIONED_BY } from '../../../api/core/persistent-volume/binding.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { withoutFinalizer } from '../shared/finalizer.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { type BinderTools, runOnce } from './binder-memory.ts';
import { saveVolume, setVolumePhase } from './binder-writes.ts';
import { DELETION_FINALIZER, HOST_PATH, isInTree } from './in-tree-volumes.ts';
import { recycle } from './recycling.ts';

/** The time to delete the files of a volume. */
const DELETION_MS = 5;

/** Starts what the volume's policy asks for. */
export function reclaim(tools: BinderTools, ctx: Context, volume: PersistentVolume): void {
  const { name, uid } = volume.metadata;
  const operation = volume.spec.persistentVolumeReclaimPolicy === 'Recycle' ? recycle : deleteVolume;
  if ((volume.spec.persistentVolumeReclaimPolicy ?? 'Retain') === 'Retain') return;
  runOnce(tools, `reclaim ${name} ${uid}`, ctx, function* (cause): Task<void> {
    // An earlier operation may have changed the volume.
    const now = yield* tools.client.get(cause, persistentVolumes, undefined, name);
    if (now.ok && isReleased(tools, now.value)) yield* operation(tools, cause, now.value);
  });
}

/** Whether the claim that had the volume is gone, or has another one. Models isVolumeReleased. */
function isReleased({ memory }: BinderTools, { metadata, spec }: PersistentVolume): boolean {
  const { claimRef } = spec;
  if (!claimRef?.uid) return false;
  const claim = memory.claims.get(`${claimRef.namespace ?? ''}/${claimRef.name ?? ''}`);
  if (claim?.metadata.uid !== claimRef.uid) return true;
  return (claim.spec.volumeName ?? '') !== '' && claim.spec.volumeName !== metadata.name;
}

function* deleteVolume(tools: BinderTools, ctx: Context, volume: PersistentVolume): Task<void> {
  const verdict = deleterOf(volume);
  if (verdict === 'external') return;
  if (verdict !== 'own') {
    const failed = yield* setVolumePhase(tools, ctx, volume, 'Failed', verdict.problem);
    if (failed.ok && volume.status.phase !== 'Failed')
      tools.recorder.event(ctx, failed.value, 'Warning', 'VolumeFailedDelete', verdict.problem);
    return;
  }
  const { client, memory, sim } = tools;
  const { name } = volume.metadata;
  yield* sleep(sim, DELETION_MS, ctx.background);
  const latest = yield* client.get(ctx, persistentVolumes, undefined, name);
  if (!latest.ok) return latest.status.reason === 'NotFound' ? undefined : memory.volumeResync.add(name, ctx);
  const isProtected = latest.value.metadata.finalizers?.includes(DELETION_FINALIZER) === true;
  const freed = yield* saveVolume(
    tools,
    ctx,
    latest.value,
    isProtected ? withoutFinalizer(latest.value, DELETION_FINALIZER) : latest.value,
  );
  const deleted = freed.ok ? yield* client.delete(ctx, persistentVolumes, undefined, name) : freed;
  if (!deleted.ok && deleted.status.reason !== 'NotFound') memory.volumeResync.add(name, ctx);
}

/** Models findDeletablePlugin. */
function deleterOf({ metadata, spec }: PersistentVolume): 'own' | 'external' | { readonly problem: string } {
  const provisioner = metadata.annotations?.[PROVISIONED_BY] ?? '';
  if (provisioner !== '' && !isInTree(provisioner)) return 'external';
  if (provisioner !== '' && provisioner !== HOST_PATH)
    return { problem: `no volume plugin matched name: ${provisioner}` };
  if (provisioner === '' && spec.csi !== undefined) return 'external';
  if (spec.hostPath === undefined) {
    const volume = JSON.stringify(metadata.name);
    return { problem: `error getting deleter volume plugin for volume ${volume}: no deletable volume plugin matched` };
  }
  const { path } = spec.hostPath;
  return /\/tmp\/.+/.test(path)
    ? 'own'
    : { problem: `host_path deleter only supports /tmp/.+ but received provided ${path}` };
}
