// Explains the output of df where a limit of the simulation shows in it.
// Simplified: a container's folder on the node's disk has a size limit of its own, which df shows in place of the size
// of that disk.
import type { Task } from '../../../base/sim/sim.ts';
import type { MountFacts } from '../../files/files.ts';
import { MAX_VOLUME_BYTES } from '../../files/volume.ts';
import type { ToolIo } from '../../text/tool-io.ts';

export function* noteSizeLimit(io: ToolIo, mounts: readonly MountFacts[]): Task<void> {
  if (mounts.some(({ source, sizeBytes }) => source === '/dev/vda1' && sizeBytes === MAX_VOLUME_BYTES))
    yield* io.complain(
      "kubelab limits folders on /dev/vda1 to 1 GiB. A real cluster shows the node's whole disk here.",
    );
  for (const { path, sizeBytes, usedBytes, freeBytes } of mounts)
    if (usedBytes + freeBytes < sizeBytes)
      yield* io.complain(`kubelab limits the files on ${path} to 1 GiB. A real disk has more room.`);
}
