// Saves how the files of a machine differ from the installed ones, and applies that again.
import type { Machine } from '../../base/sim/machine.ts';
import { DiskVolume, FILES_SLOT } from './disk-volume.ts';
import { installedFiles, installedVolume } from './installed-files.ts';
import { entriesOf, MAX_SAVED_BYTES, type SavedFiles, saveFiles, writeEntries } from './saved-files.ts';

/** The slot of a disk that has its saved files until its file system is made. */
export const SAVED_SLOT = 'savedFiles';

/** The first entry. Earlier releases saved whole disks, which begin with `/`. */
const CHANGES_ONLY: SavedFiles[number] = ['', 0, 0, 0, 0, 'deleted', ''];

/** The folders from which a node's programs follow, and those above them. */
export const OF_SYSTEM = /^\/(?:(?:etc|usr|s?bin|root|opt\/cni|var\/lib\/(?:kubelet|etcd[^/]*|dpkg|apt))(?:\/|$)|(?:opt|var|var\/lib)?$)/;

/** Undefined if nothing was written. */
export function saveHostFiles(machine: Machine): string | undefined {
  const unread = machine.disk.get(SAVED_SLOT);
  if (unread !== undefined) return JSON.stringify(unread);
  return saveFiles(machine.disk, (volume) => [CHANGES_ONLY, ...withinLimit(entriesOf(volume, installedVolume(machine)))]);
}

export function hasTooManyHostFiles(machine: Machine): boolean {
  const volume = machine.disk.get(FILES_SLOT);
  return volume instanceof DiskVolume && bytesOf(entriesOf(volume, installedVolume(machine))) > MAX_SAVED_BYTES;
}

function bytesOf(entries: SavedFiles): number {
  return entries.reduce((sum, entry) => sum + entry[6].length, 0);
}

/** A full machine keeps only its system, without the largest files. Otherwise one big file would undo all that kubeadm has done. */
function withinLimit(entries: SavedFiles): SavedFiles {
  if (bytesOf(entries) <= MAX_SAVED_BYTES) return entries;
  const system = entries.filter(([path]) => OF_SYSTEM.test(path));
  let room = MAX_SAVED_BYTES;
  const fitting = new Set(system.toSorted((a, b) => a[6].length - b[6].length).filter((entry) => (room -= entry[6].length) >= 0));
  return system.filter((entry) => fitting.has(entry));
}

export function openHostFiles(machine: Machine): DiskVolume {
  const volume = new DiskVolume({ base: installedVolume(machine) });
  const saved = machine.disk.get(SAVED_SLOT) as SavedFiles | undefined;
  machine.disk.delete(SAVED_SLOT);
  if (saved !== undefined) writeEntries(volume, saved[0]?.[0] === CHANGES_ONLY[0] ? saved.slice(1) : withDeletions(machine, saved));
  return volume;
}

function withDeletions(machine: Machine, whole: SavedFiles): SavedFiles {
  const present = new Set(whole.map(([path]) => path));
  const installed = installedFiles(machine);
  const deleted = [...installed.keys()].filter((path) => installed.get(path)?.isInEarlierSaves === true && !present.has(path));
  return [...whole, ...deleted.map((path) => [path, 0, 0, 0, 0, 'deleted', ''] as const)];
}
