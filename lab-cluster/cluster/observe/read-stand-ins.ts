// Reads which stand-ins the kubelet gave to a pod's containers when it started them.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { findInPod, type SourceRead } from '../../components/node/pod-records.ts';

/** By the UID of a pod that has ended. */
type SavedStandIns = ReadonlyMap<string, readonly SourceRead[]>;

const SLOT = 'stand-ins of ended pods';

export function restoreStandIns({ surroundings }: Kernel, saved: SavedStandIns): void {
  surroundings.set(SLOT, saved);
}

/** For the newest start of each container up to this instant. Many programs read their files only once. */
export function standInsReadBy(kernel: Kernel, { metadata: { uid }, spec }: Pod, atUs: Micros): readonly SourceRead[] {
  const restored = (kernel.surroundings.get(SLOT) as SavedStandIns | undefined)?.get(uid);
  if (restored !== undefined) return restored;
  return [...(spec.initContainers ?? []), ...spec.containers].flatMap(({ name, volumeMounts = [] }) => {
    const start = findInPod(kernel, uid, 'start', (each) => each.name === name && each.atUs <= atUs);
    if (start === undefined) return [];
    const mounts = volumeMounts.map((mount) =>
      findInPod(kernel, uid, 'mount', (each) => each.name === mount.name && each.atUs <= start.atUs),
    );
    return [start, ...mounts].flatMap((record) => record?.sources ?? []).filter(({ isStandIn }) => isStandIn);
  });
}
