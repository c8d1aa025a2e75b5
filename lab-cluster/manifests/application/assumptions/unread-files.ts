// Finds the user's configuration files that the real program of an image reads, and that the simulated one does not
// check.
import type { Container, VolumeMount } from '../../../api/core/pod/spec/container.ts';
import { isWithin } from '../../../components/node/images/configured-by.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { type ContainerSettings, fileSourcesOf } from '../container-settings.ts';
import type { Workload } from '../workload.ts';

/**
 * `places` matches the paths that the real program reads. Returns mount paths, and files that a Dockerfile has added.
 */
export function unreadFiles(
  image: ImageDefinition,
  container: Container,
  workload: Workload,
  places: RegExp | undefined,
): readonly string[] {
  const { volumeMounts = [] } = container;
  const hasUserFiles = ({ name, mountPath }: VolumeMount): boolean => {
    const volume = workload.spec.volumes?.find((each) => each.name === name);
    if (volume === undefined) return false;
    if (volume.projected !== undefined || fileSourcesOf(volume).length > 0) return true;
    if (volume.emptyDir === undefined) return image.configuredBy.some((by) => isWithin(mountPath, by));
    // An init container often writes the configuration.
    return workload.containers.some(
      (other) => other.container !== container && other.container.volumeMounts?.some((each) => each.name === name),
    );
  };
  const entries = image.built?.layers.flatMap((layer) => layer.entries) ?? [];
  const added = entries.flatMap(({ type, path }) =>
    type === 'file' && !volumeMounts.some(({ mountPath }) => isWithin(path, mountPath)) ? path : [],
  );
  const paths = new Set([...volumeMounts.filter(hasUserFiles).map(({ mountPath }) => mountPath), ...added]);
  return [...paths].filter((path) => places?.test(path));
}

/** The first argument of Redis names its file. Its directives are checked only if a ConfigMap has them. */
export function uncheckedRedisFile(
  { server = [] }: ImageDefinition,
  [first = '-']: readonly string[],
  { files }: ContainerSettings,
): readonly string[] {
  return server[0] === 'redis-server' && /^\/\S+$|^\S+\.conf$/.test(first) && files.get(first)?.isSecret !== false
    ? [first]
    : [];
}
