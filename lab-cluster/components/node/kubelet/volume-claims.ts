// Mounts the volume of a claim: on the node's own disk, or on a disk that a storage driver has attached to the node.
// Models pkg/kubelet/volumemanager, pkg/volume/{local,hostpath} and pkg/volume/csi.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { uniqueVolumeName } from '../../../api/core/persistent-volume/binding.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import type { Volume } from '../../../api/core/pod/spec/volume.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { diskFiles, giveToGroup, hostFiles, type PodVolume, podVolumes } from '../pod-volumes.ts';
import type { AttachedDisk } from '../storage-driver.ts';
import { preparePath } from './host-path.ts';
import { type NfsSource, openShare } from './nfs-share.ts';
import type { MountFailure, VolumeReaders } from './volume-readers.ts';
import { growFileSystem } from './volume-growth.ts';
import { awaitedVolumes, reportVolumesInUse } from './volumes-in-use.ts';

const LOOK_MS = 300;
/** podAttachAndMountTimeout: after this time the kubelet reports what is missing, and begins again. */
const LIMIT_MS = 123_000;

export function* mountClaim(
  ctx: Context,
  readers: VolumeReaders,
  pod: Pod,
  volume: Volume,
  claimName: string,
): Task<MountFailure | undefined> {
  const found = yield* findVolume(ctx, readers, pod, claimName);
  if (typeof found === 'string')
    return unprocessed(volume, `error processing PVC ${pod.metadata.namespace ?? ''}/${claimName}: ${found}`);
  const { claim, persistentVolume } = found;
  const key = `${pod.metadata.uid}/${volume.name}`;
  const mounted = yield* openVolume(ctx, readers, persistentVolume, volume, key);
  if ('event' in mounted) return mounted;
  const { accessModes = [], csi } = persistentVolume.spec;
  const isReadOnly =
    mounted.isReadOnly ||
    volume.persistentVolumeClaim?.readOnly === true ||
    accessModes.every((mode) => mode === 'ReadOnlyMany');
  const { sim } = readers;
  const group = pod.spec.securityContext?.fsGroup;
  if (group !== undefined && persistentVolume.spec.hostPath === undefined && mounted.type !== 'nfs4' && !isReadOnly) {
    giveToGroup(mounted.volume, mounted.path, group, sim.clock.calendar.dateUs(sim.clock.nowUs) / 1_000_000);
  }
  awaitedVolumes(sim.machine).delete(key);
  const gid = persistentVolume.metadata.annotations?.['pv.beta.kubernetes.io/gid'] ?? '';
  podVolumes(sim.machine).set(key, {
    ...mounted,
    ...(/^\d{1,10}$/.test(gid) && { gid: Number(gid) }),
    isReadOnly,
    ...(csi === undefined ? {} : { uniqueName: uniqueVolumeName(persistentVolume) }),
  });
  if (csi !== undefined) yield* growFileSystem(ctx, readers, pod, claim, persistentVolume);
  return undefined;
}

interface Found {
  readonly claim: PersistentVolumeClaim;
  readonly persistentVolume: PersistentVolume;
}

/** Models getPVCExtractPV and getPVSpec. Returns why the pod cannot have the claim's volume. */
export function* findVolume(
  ctx: Context,
  { client }: VolumeReaders,
  { metadata }: Pod,
  claimName: string,
): Task<Found | string> {
  const claim = yield* client.get(ctx, persistentVolumeClaims, metadata.namespace, claimName);
  if (!claim.ok) return `failed to fetch PVC from API server: ${claim.status.message ?? ''}`;
  const { spec, status } = claim.value;
  if (claim.value.metadata.deletionTimestamp !== undefined) return "can't start pod because PVC is being deleted";
  if (status.phase !== 'Bound' || !spec.volumeName) return 'PVC is not bound';
  const found = yield* client.get(ctx, persistentVolumes, undefined, spec.volumeName);
  if (!found.ok)
    return `failed to fetch PV ${JSON.stringify(spec.volumeName)} from API server: ${found.status.message ?? ''}`;
  if (found.value.spec.claimRef?.uid === claim.value.metadata.uid)
    return { claim: claim.value, persistentVolume: found.value };
  return `found PV object ${JSON.stringify(spec.volumeName)} with unexpected or mismatched claimRef`;
}

function* openVolume(
  ctx: Context,
  readers: VolumeReaders,
  { metadata: { name }, spec }: PersistentVolume,
  volume: Volume,
  key: string,
): Task<PodVolume | MountFailure> {
  const { sim } = readers;
  const own = { volume: hostFiles(sim.machine), isReadOnly: false, source: '/dev/vda1', type: 'ext4' } as const;
  if (spec.hostPath !== undefined) {
    const problem = preparePath(sim.machine, spec.hostPath.path, spec.hostPath.type ?? '', sim.clock, releaseOf(sim));
    return problem === undefined
      ? { ...own, path: toBytes(spec.hostPath.path) }
      : failed(volume, 'MountVolume.SetUp failed', name, problem);
  }
  const local = spec['local'] as { readonly path: string } | undefined;
  if (local !== undefined) {
    const isThere = filesOf(own.volume, { nowS: 0 }).facts(toBytes(local.path)).ok;
    if (isThere) return { ...own, path: toBytes(local.path) };
    return failed(
      volume,
      'MountVolume.NewMounter initialization failed',
      name,
      `path ${JSON.stringify(local.path)} does not exist`,
    );
  }
  const nfs = spec['nfs'] as NfsSource | undefined;
  if (nfs !== undefined) {
    const shared = openShare(readers.options, nfs);
    return typeof shared === 'string' ? failed(volume, 'MountVolume.SetUp failed', name, shared) : shared;
  }
  // Simplified: there are no other file servers, such as those for iSCSI, so their volumes cannot be mounted.
  if (spec.csi === undefined) return failed(volume, 'MountVolume.SetUp failed', name, 'mount failed: exit status 32');
  return yield* openDisk(ctx, readers, name, spec.csi, volume, key);
}

/** Waits until the controllers have attached the disk, or until the pod has ended. */
function* openDisk(
  ctx: Context,
  readers: VolumeReaders,
  name: string,
  { driver, volumeHandle, volumeAttributes }: NonNullable<PersistentVolume['spec']['csi']>,
  volume: Volume,
  key: string,
): Task<PodVolume | MountFailure> {
  const { sim, options } = readers;
  const installed = options.storageDrivers?.find((one) => one.name === driver);
  if (installed === undefined) {
    const why = `driver name ${driver} not found in the list of registered CSI drivers`;
    return failed(
      volume,
      'MountVolume.MountDevice failed',
      name,
      `kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: ${why}`,
    );
  }
  const uniqueName = `kubernetes.io/csi/${driver}^${volumeHandle}`;
  const awaited = awaitedVolumes(sim.machine).set(key, uniqueName);
  yield* reportVolumesInUse(ctx, readers);
  const endUs = sim.clock.nowUs + LIMIT_MS * 1000;
  while (awaited.has(key) && sim.clock.nowUs < endUs) {
    const isReported = readers.node?.status.volumesAttached?.some((attached) => attached.name === uniqueName) === true;
    const disk: AttachedDisk | undefined = isReported ? installed.find(sim.machine, volumeHandle) : undefined;
    if (disk !== undefined)
      return {
        volume: diskFiles(disk, (volumeAttributes as { readonly layout?: string } | undefined)?.layout),
        path: '',
        isReadOnly: false,
        source: '/dev/vdb',
        type: 'ext4',
      };
    yield* sleep(sim, LOOK_MS, ctx.background);
  }
  const list = `unmounted volumes=[${volume.name}], unattached volumes=[${volume.name}], failed to process volumes=[]`;
  const event = `Unable to attach or mount volumes: ${list}: context deadline exceeded`;
  return { volume: volume.name, message: 'it was not attached in time', event };
}

function failed(volume: Volume, step: string, name: string, message: string): MountFailure {
  return { volume: volume.name, message, event: `${step} for volume ${JSON.stringify(name)} : ${message}` };
}

function unprocessed({ name }: Volume, message: string): MountFailure {
  const list = `unmounted volumes=[${name}], unattached volumes=[], failed to process volumes=[${name}]`;
  return { volume: name, message, event: `Unable to attach or mount volumes: ${list}: ${message}` };
}
