// A placeholder writes no files. A container that misses a file in a volume shared with one may work with the real image.
import { definitionOf } from '../../../manifests/application/assumptions/known-image.ts';
import { sharedFileCauses } from '../wording/unwritten-file.ts';
import { type Failure, mountedAt, pathsIn, type Reading } from './failure.ts';

export function unwrittenFile(line: string, failure: Failure): Reading | undefined {
  const { pod, container, source } = failure;
  const volumes = new Set(volumesWithMissingFile(line, failure));
  for (const other of [...(pod.spec.initContainers ?? []), ...pod.spec.containers]) {
    if (other.name === container.name || other.command !== undefined) continue;
    const mount = other.volumeMounts?.find(({ name, readOnly }) => volumes.has(name) && readOnly !== true);
    if (mount === undefined || definitionOf(other, source.application().around)?.isUnlisted !== true) continue;
    return { ...sharedFileCauses.unknownWriter({ image: other.image, mountName: mount.name }), isAssumed: true };
  }
  return undefined;
}

/** The names of the volumes that may lack the file. A web server's status does not name the folder. */
function volumesWithMissingFile(line: string, failure: Failure): readonly string[] {
  const paths = /no such file|can't open/i.test(line) ? pathsIn(line) : [];
  const named = paths.flatMap((path) => mountedAt(path, failure)?.mount ?? []);
  const mounts = /statuscode: 40[34]/.test(line) ? (failure.container.volumeMounts ?? []) : named;
  const writable = (failure.pod.spec.volumes ?? []).filter(({ emptyDir, persistentVolumeClaim }) => emptyDir ?? persistentVolumeClaim);
  return mounts.flatMap(({ name }) => (writable.some((volume) => volume.name === name) ? [name] : []));
}
