// What keeps runc from starting any program: too little memory, and mounts that it cannot make.
import { posix } from '../../../base/text/slash-paths.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import type { Volume } from '../../../unix/files/volume.ts';
import { FilledVolume, type PodVolume, podVolumes } from '../pod-volumes.ts';
import type { ContainerRecord } from './container-table.ts';
import type { CriMount } from './cri.ts';
import type { Daemon } from './daemon.ts';
import { imageFiles } from './image-files.ts';
import type { RuntimeProduct, StartFailure } from './products/product.ts';

/** Simplified: runc needs a few megabytes, depending on its release. Below this limit no release starts. */
const MIN_MEMORY_BYTES = 1024 * 1024;

export function memoryFailure(
  product: RuntimeProduct,
  id: string,
  limitBytes: number | undefined,
): StartFailure | undefined {
  if (limitBytes === undefined || limitBytes >= MIN_MEMORY_BYTES) return undefined;
  const failure = product.startFailure(id, 'container init was OOM-killed (memory limit too low?)');
  // The process dies before it can report an error of its own.
  const shortened = (text: string): string => text.replace('error during container init: ', '');
  return { ...failure, message: shortened(failure.message), answer: shortened(failure.answer) };
}

export function startObstacle(daemon: Daemon, container: ContainerRecord): StartFailure | undefined {
  const { product } = daemon;
  const { id, config } = container;
  const problem = config.mounts
    .map((mount) => mountProblem(daemon, container, mount))
    .find((each) => each !== undefined);
  return (
    memoryFailure(product, id, config.memoryLimitBytes) ??
    (problem === undefined ? undefined : product.startFailure(id, problem))
  );
}

function mountProblem(daemon: Daemon, container: ContainerRecord, mount: CriMount): string | undefined {
  const fail = (why: string): string => `error mounting a volume to rootfs at "${mount.path}": ${why}`;
  const blocked = blockedFolder(daemon, container, mount);
  if (blocked !== undefined)
    return fail(`create mountpoint for ${mount.path} mount: mkdirat ${blocked}: read-only file system`);
  // A process finds this out when its files are mounted.
  return !container.isProcess && hasOtherType(daemon, container, mount) ? fail('not a directory') : undefined;
}

/**
 * The folder that runc cannot create, because a read-only volume below /run holds it. The kubelet prepares nested mount
 * points only where the paths are spelt alike. Simplified: /var/run links to /run in every image with a base system.
 */
function blockedFolder(
  { sim }: Daemon,
  { config, definition, podUid }: ContainerRecord,
  { path }: CriMount,
): string | undefined {
  if (!path.startsWith('/var/run/') || definition.contents === 'none') return undefined;
  for (const outer of config.mounts) {
    const folder = `${outer.path.replace(/\/+$/, '')}/`;
    if (!folder.startsWith('/run/') || !path.startsWith(`/var${folder}`)) continue;
    // A writable volume gets the folder, and one of the node may have it.
    if (podVolumes(sim.machine).get(`${podUid}/${outer.volume}`)?.isReadOnly !== true) continue;
    return folder + path.slice(`/var${folder}`.length).split('/')[0];
  }
  return undefined;
}

/** Whether the mount puts a file over a folder, or a whole volume over a file. */
function hasOtherType(
  { sim }: Daemon,
  { config, definition, podUid }: ContainerRecord,
  { volume, path, subPath }: CriMount,
): boolean {
  // The files of an image are built only for the few mounts that can have this mistake.
  if (subPath === undefined && !/\.\w{2,}$/.test(path)) return false;
  const volumeOf = (name: string): PodVolume | undefined => podVolumes(sim.machine).get(`${podUid}/${name}`);
  const typeAt = (files: Volume, at: string): string | undefined => {
    const facts = filesOf(files, { nowS: 0 }).facts(toBytes(at));
    return facts.ok ? facts.value.type : undefined;
  };
  const source = volumeOf(volume);
  if (source === undefined || source.path !== '') return false;
  const above = config.mounts.filter((other) => path.startsWith(`${posix.join(other.path, '.')}/`));
  const outer = above.toSorted((a, b) => a.path.length - b.path.length).at(-1);
  // In such a volume, the kubelet has made a folder for each mount.
  const isInFilled =
    outer !== undefined && outer.subPath === undefined && volumeOf(outer.volume) instanceof FilledVolume;
  const target = isInFilled ? 'folder' : typeAt(imageFiles(definition), path);
  return subPath === undefined
    ? target === 'file'
    : target === 'folder' && typeAt(source.volume, `/${subPath}`) === 'file';
}
