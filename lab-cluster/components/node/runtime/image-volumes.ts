// Mounts images as read-only volumes. Models containerd's internal/cri/server/container_image_mount.go.
// Simplified: all runtimes can do it, with the rules and words of containerd 2.2.
import type { Machine } from '../../../base/sim/machine.ts';
import { posix } from '../../../base/text/slash-paths.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { Volume } from '../../../unix/files/volume.ts';
import { hasUnknownFiles } from '../images/image-definition.ts';
import { type PodVolume, podVolumes } from '../pod-volumes.ts';
import type { ContainerConfig, CriSandbox } from './cri.ts';
import type { Daemon } from './daemon.ts';
import { imageFiles, putFile, putProgram, putReleaseFiles, UNKNOWN_PROGRAM } from './image-files.ts';
import { definitionOnNode, imageStatus } from './image-service.ts';
import { namedCommands } from './named-commands.ts';
import { PLACEHOLDER } from './named-files.ts';

const MAX_PATHS = 100;

/** Returns why the container cannot be created, or undefined. */
export function mountImages(daemon: Daemon, sandbox: CriSandbox, config: ContainerConfig): string | undefined {
  if (config.mounts.every(({ image }) => image === undefined)) return undefined;
  const fail = (why: string): string => `failed to mount image volume: ImageVolumeMountFailed: ${why}`;
  const volumes = podVolumes(daemon.sim.machine);
  for (const { image, volume: name, subPath = '' } of config.mounts) {
    if (image === undefined) continue;
    const key = `${sandbox.config.podUid}/${name}`;
    const mounted = volumes.get(key) ?? openImage(daemon, image);
    if (mounted === undefined) return fail(`image "${image}": not found`);
    volumes.set(key, mounted);
    if (mounted.hasUnknownFiles === true) expectFolder(mounted.volume, `/${subPath}`);
    const type = typeAt(mounted.volume, `/${subPath}`);
    const why = type === undefined ? 'no such file or directory' : 'only directory subpath is supported';
    if (type !== 'folder') return fail(`failed to ensure image subpath "${subPath}": ${why}`);
  }
  expectMountedFiles(daemon.sim.machine, sandbox, config, [...config.command, ...config.args]);
  return undefined;
}

function openImage(daemon: Daemon, name: string): PodVolume | undefined {
  const pulled = imageStatus(daemon, name);
  const image = pulled && definitionOnNode(daemon, pulled, name);
  if (image === undefined) return undefined;
  // An image for a volume often has only data, and no base system.
  const isUnknown = image.isUnlisted === true && image.built === undefined;
  const volume = new Volume(isUnknown ? {} : { base: imageFiles(image) });
  if (!isUnknown && image.built === undefined) putReleaseFiles(volume, image, name);
  return {
    volume,
    path: '',
    isReadOnly: true,
    source: 'overlay',
    type: 'overlay',
    hasUnknownFiles: hasUnknownFiles(image),
  };
}

/** Simplified: an image with unknown files has placeholders for those that a command line or a variable names. */
export function expectMountedFiles(
  machine: Machine,
  sandbox: CriSandbox,
  config: ContainerConfig,
  command: readonly string[],
): void {
  for (const { volume: name, path: mountPath, subPath = '' } of config.mounts.filter(
    ({ image }) => image !== undefined,
  )) {
    const mounted = podVolumes(machine).get(`${sandbox.config.podUid}/${name}`);
    if (mounted?.hasUnknownFiles !== true) continue;
    const folder = `${posix.join('/', mountPath, '.')}/`;
    const programs = namedCommands(command);
    const text = [...command, ...config.env.map(({ value }) => value), `${config.workingDir}/`].join(' ');
    const paths = text.split(/[^\w./+-]+/).filter((word) => word.startsWith(folder));
    // A path that leads to a longer one is a folder.
    for (const path of paths.slice(0, MAX_PATHS).sort((a, b) => b.length - a.length)) {
      const inside = posix.join('/', subPath, path.slice(folder.length), '.');
      if (typeAt(mounted.volume, inside) !== undefined) continue;
      if (programs.includes(path)) putProgram(mounted.volume, inside, UNKNOWN_PROGRAM);
      else if (/\/\.?$/.test(path) || ['cd', '-d'].some((word) => text.includes(`${word} ${path}`)))
        expectFolder(mounted.volume, inside);
      else putFile(mounted.volume, toBytes(inside), PLACEHOLDER, 0o644);
    }
  }
}

/** A folder with one page, so that a web server has something to serve. */
function expectFolder(volume: Volume, path: string): void {
  const names = filesOf(volume, { nowS: 0 }).list(toBytes(path));
  if (!names.ok || names.value.length === 0)
    putFile(volume, toBytes(posix.join(path, 'index.html')), PLACEHOLDER, 0o644);
}

function typeAt(volume: Volume, path: string): string | undefined {
  const facts = filesOf(volume, { nowS: 0 }).facts(toBytes(path));
  return facts.ok ? facts.value.type : undefined;
}
