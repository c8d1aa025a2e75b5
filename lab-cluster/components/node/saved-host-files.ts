// Saves how the files of a machine differ from the installed ones, and applies that again.
import type { Machine } from '../../base/sim/machine.ts';
import { DiskVolume, FILES_SLOT } from './disk-volume.ts';
import { installedVolume } from './installed-files.ts';
import { saveFiles, writeEntries } from './saved-files.ts';
import type { SavedFiles } from '../../unix/files/saved-entries.ts';

/** The slot of a disk that has its saved files until its file system is made. */
export const SAVED_SLOT = 'savedFiles';

/** Undefined if nothing was written. */
export function saveHostFiles(machine: Machine): SavedFiles | undefined {
  const volume = machine.disk.get(FILES_SLOT);
  if (volume instanceof DiskVolume) return saveFiles(volume, installedVolume(machine));
  return machine.disk.get(SAVED_SLOT) as SavedFiles | undefined;
}

export function openHostFiles(machine: Machine): DiskVolume {
  const volume = new DiskVolume({ base: installedVolume(machine) });
  writeEntries(volume, (machine.disk.get(SAVED_SLOT) as SavedFiles | undefined) ?? []);
  machine.disk.delete(SAVED_SLOT);
  return volume;
}
