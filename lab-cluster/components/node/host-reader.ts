// Reads the files of a machine for its programs. It does not make the machine's file system, which most machines never
// need.
import { type Machine, slot } from '../../base/sim/machine.ts';
import { filesOf } from '../../unix/files/volume-files.ts';
import type { Inode } from '../../unix/files/inode.ts';
import { ROOT, type Volume } from '../../unix/files/volume.ts';
import type { Attempt, Bytes } from '../../unix/open-file.ts';
import { installedContent, installedFiles, installedVolume } from './installed-files.ts';
import { hasHostFiles, hostFiles } from './pod-volumes.ts';

export interface HostReader {
  read(path: Bytes): Attempt<Bytes>;
  /** The sorted names. A folder that is missing has none. */
  list(folder: Bytes): readonly Bytes[];
  /** Undefined if the path is no symbolic link. */
  linkTarget(path: Bytes): Bytes | undefined;
  isExecutable(path: Bytes): boolean;
}

/** The files as they are now. Do not keep the reader. */
export function hostReader(machine: Machine): HostReader {
  return hasHostFiles(machine) ? volumeReader(hostFiles(machine)) : installedReader(machine);
}

export function readHostFile(machine: Machine, path: Bytes): Attempt<Bytes> {
  return hostReader(machine).read(path);
}

/** Whether the file was installed, and nothing has changed, moved or deleted it since. It does not make the content. */
export function isAsInstalled(machine: Machine, path: Bytes): boolean {
  if (!installedFiles(machine).has(path)) return false;
  return !hasHostFiles(machine) || inodeAt(hostFiles(machine), path) === inodeAt(installedVolume(machine), path);
}

/**
 * When the file was last written or moved, in seconds of the calendar. Undefined if it is missing, or if nothing has
 * touched the machine's files.
 */
export function changedAtS(machine: Machine, path: Bytes): number | undefined {
  return hasHostFiles(machine) ? inodeAt(hostFiles(machine), path)?.changedAt : undefined;
}

/** The files as they were installed. */
export function installedReader(machine: Machine): HostReader {
  return slot(machine.disk, 'installedReader', () => createInstalledReader(machine));
}

function createInstalledReader(machine: Machine): HostReader {
  const files = installedFiles(machine);
  const whole = (): HostReader => volumeReader(installedVolume(machine));
  return {
    read(path) {
      const value = installedContent(machine, path);
      if (value !== undefined) return { ok: true, value };
      return files.layout.isPlainlyMissing(path) ? { ok: false, error: 'ENOENT' } : whole().read(path);
    },
    list: files.layout.list,
    linkTarget(path) {
      const file = files.get(path);
      return file !== undefined && 'link' in file ? file.link : undefined;
    },
    isExecutable(path) {
      const file = files.get(path);
      return file !== undefined && 'content' in file ? ((file.mode ?? 0) & 0o111) !== 0 : whole().isExecutable(path);
    },
  };
}

function volumeReader(volume: Volume): HostReader {
  const files = filesOf(volume, { nowS: 0 });
  return {
    read: (path) => files.readFile(path),
    list(folder) {
      const names = files.list(folder);
      return names.ok ? names.value : [];
    },
    linkTarget(path) {
      const target = files.readLink(path);
      return target.ok ? target.value : undefined;
    },
    isExecutable: (path) => files.mayAccess(path, 'execute'),
  };
}

function inodeAt(volume: Volume, path: Bytes): Inode | undefined {
  let inode = volume.get(ROOT);
  for (const name of path.slice(1).split('/')) {
    const number = inode.type === 'folder' ? inode.entries.get(name) : undefined;
    if (number === undefined) return undefined;
    inode = volume.get(number);
  }
  return inode;
}
