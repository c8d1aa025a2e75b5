// Finds the mount points that lie inside a volume. The kubelet creates them, because the runtime cannot write to a
// read-only volume.
// Models pkg/volume/util/nested_volumes.go. Simplified: the mounts of ephemeral containers get none.
import type { Pod } from '../../../api/core/pod/types.ts';
import { posix } from '../../../base/text/slash-paths.ts';

/** The paths are relative to the volume. */
export function nestedMountPoints({ spec }: Pod, volume: string): readonly string[] {
  const points: string[] = [];
  for (const { volumeMounts = [] } of [...(spec.initContainers ?? []), ...spec.containers]) {
    if (volumeMounts.length < 2) continue;
    const paths = volumeMounts.map(({ mountPath }) => posix.join(mountPath, '.'));
    for (const outer of paths.filter((_, at) => volumeMounts[at]?.name === volume)) {
      const inner = paths.filter((path) => path.startsWith(`${outer}/`));
      const topmost = inner.filter((path) => !inner.some((other) => path.startsWith(`${other}/`)));
      points.push(...topmost.map((path) => path.slice(outer.length + 1)));
    }
  }
  return points;
}
