// Mounts a folder of another node over NFS. Models pkg/volume/nfs.
// Simplified: every node exports all its folders, and a mounted folder stays readable when its server fails.
import type { Volume } from '../../../api/core/pod/spec/volume.ts';
import { STAND_IN_HOST } from '../../../api/shared/object/stand-in.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { hostFiles, type PodVolume } from '../pod-volumes.ts';
import type { KubeletOptions } from './options.ts';

export type NfsSource = NonNullable<Volume['nfs']>;

/** Returns the error of `mount` if the folder cannot be mounted. */
export function openShare(
  { reach }: KubeletOptions,
  { server, path, readOnly = false }: NfsSource,
): PodVolume | string {
  const source = `${server}:${path}`;
  const failed = (why: string): string =>
    `mount failed: exit status 32, output: mount.nfs: mounting ${source} failed, ${why}`;
  if (server === STAND_IN_HOST) return standInShare(reach, path, readOnly) ?? failed('its node does not answer');
  const machine = reach?.(server);
  if (machine === undefined) return failed('no node with this name or address answers');
  const volume = hostFiles(machine);
  const found = filesOf(volume, { nowS: 0 }).facts(toBytes(path));
  if (!found.ok || found.value.type !== 'folder') return failed('reason given by server: No such file or directory');
  return { volume, path: toBytes(path), isReadOnly: readOnly, source: toBytes(source), type: 'nfs4' };
}

/**
 * The stand-in for the user's file servers has every folder, open to all users. Simplified: the first worker that
 * answers has them.
 */
function standInShare(reach: KubeletOptions['reach'], path: string, isReadOnly: boolean): PodVolume | undefined {
  const machine = reach?.('10.0.1.1') ?? reach?.('10.0.1.2');
  if (machine === undefined) return undefined;
  const volume = hostFiles(machine);
  const folder = toBytes(`/var/stand-in${path.replace(/\W+/g, '-')}`);
  filesOf(volume, { nowS: 0 }).makeFolder(folder, 0o777);
  return { volume, path: folder, isReadOnly, source: toBytes(`${STAND_IN_HOST}:${path}`), type: 'nfs4' };
}
