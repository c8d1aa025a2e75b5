// Saves the files in the emptyDir volumes of pods, for snapshots, and loads them again.
import { EmptyDir, type EmptyDirOptions, podVolumes } from '../../components/node/pod-volumes.ts';
import { entriesOf, MAX_SAVED_BYTES, type SavedFiles, writeEntries } from '../../components/node/saved-files.ts';
import type { Machines } from '../wiring/machines.ts';

/** Among the saved files, the pod's uid and the volume's name follow it. */
export const EMPTY_DIR = 'emptyDir/';

interface SavedEmptyDir {
  readonly node: string;
  readonly options: EmptyDirOptions;
  readonly files: SavedFiles;
}

/** `tooLarge` has the names of the volumes that are left out. */
export function saveEmptyDirs({ nodes }: Machines): { readonly files: Record<string, string>; readonly tooLarge: readonly string[] } {
  const files: Record<string, string> = {};
  const tooLarge: string[] = [];
  for (const node of nodes) {
    for (const [key, dir] of podVolumes(node)) {
      if (!(dir instanceof EmptyDir) || !dir.isUsed) continue;
      const saved: SavedEmptyDir = { node: node.name, options: dir.options, files: entriesOf(dir.volume) };
      if (dir.volume.usedBytes > MAX_SAVED_BYTES) tooLarge.push(key.slice(key.indexOf('/') + 1));
      else if (saved.files.length > 1) files[`${EMPTY_DIR}${key}`] = JSON.stringify(saved);
    }
  }
  return { files, tooLarge };
}

/** Returns whether the text is that of an emptyDir. */
export function loadEmptyDir({ nodes }: Machines, name: string, text: string): boolean {
  if (!name.startsWith(EMPTY_DIR)) return false;
  const { node, options, files } = JSON.parse(text) as SavedEmptyDir;
  const machine = nodes.find((each) => each.name === node);
  const dir = new EmptyDir(options);
  writeEntries(dir.volume, files);
  if (machine !== undefined) podVolumes(machine).set(name.slice(EMPTY_DIR.length), dir);
  return true;
}
