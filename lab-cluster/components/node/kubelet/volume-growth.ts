// Grows the file system of a volume whose disk was expanded, and reports the new size of the claim.
// Models NodeExpandVolume of pkg/volume/util/operationexecutor.
import { operationConditions } from '../../../api/core/persistent-volume-claim/operation-conditions.ts';
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { recordInPod } from '../pod-records.ts';
import { diskFiles } from '../pod-volumes.ts';
import type { VolumeReaders } from './volume-readers.ts';

const PENDING = 'NodeResizePending';

export function* growFileSystem(
  ctx: Context,
  { sim, client, options, recorder }: VolumeReaders,
  pod: Pod,
  { metadata, status }: PersistentVolumeClaim,
  { metadata: { name }, spec }: PersistentVolume,
): Task<void> {
  if (status.allocatedResourceStatuses?.['storage'] !== PENDING || spec.csi === undefined) return;
  const { driver, volumeHandle } = spec.csi;
  const disk = options.storageDrivers?.find((one) => one.name === driver)?.find(sim.machine, volumeHandle);
  if (disk === undefined) return;
  diskFiles(disk);
  const next = {
    capacity: spec.capacity ?? {},
    conditions: operationConditions(status),
    allocatedResourceStatuses: null,
  };
  const written = yield* client.patch(
    ctx,
    persistentVolumeClaims,
    metadata.namespace,
    metadata.name,
    { status: next },
    'merge',
    'status',
  );
  if (!written.ok) return;
  const [capacity = '', revision] = [next.capacity['storage'], Number(metadata.resourceVersion)];
  recordInPod(sim, pod.metadata.uid, {
    kind: 'growth',
    name: metadata.name,
    atUs: sim.clock.nowUs,
    capacity,
    revision,
  });
  const message = `MountVolume.NodeExpandVolume succeeded for volume ${JSON.stringify(name)} ${options.nodeName}`;
  for (const object of [pod, written.value])
    recorder.event(ctx, object, 'Normal', 'FileSystemResizeSuccessful', message);
}
