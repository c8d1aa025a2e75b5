// Lists the files of a volume as plain data, and writes them back. The list shares the contents with the volume, so it
// costs little.
import { filesOf } from '../../unix/files/volume-files.ts';
import type { Bytes } from '../../unix/open-file.ts';
import { DiskVolume, FILES_SLOT } from './disk-volume.ts';
import type { Files } from '../../unix/files/files.ts';
import type { Inode } from '../../unix/files/inode.ts';
import type { SavedEntry, SavedFiles } from '../../unix/files/saved-entries.ts';
import { ROOT, type Volume } from '../../unix/files/volume.ts';

const lists = new WeakMap<DiskVolume, { readonly changes: number; readonly files: SavedFiles }>();

/** Returns the same list until the volume changes. Undefined if nothing was written. */
export function saveFiles(volume: DiskVolume, base?: Volume): SavedFiles | undefined {
  if (volume.changes === 0) return undefined;
  const known = lists.get(volume);
  if (known?.changes === volume.changes) return known.files;
  const files = entriesOf(volume, base);
  lists.set(volume, { changes: volume.changes, files });
  return files;
}

export function loadFiles(disk: Map<string, unknown>, saved: SavedFiles, maxBytes?: number): void {
  const volume = new DiskVolume(maxBytes === undefined ? {} : { maxBytes });
  writeEntries(volume, saved);
  disk.set(FILES_SLOT, volume);
}

/** The limits of the volume do not apply, because a refused write would lose a saved file. */
export function writeEntries(volume: Volume, saved: SavedFiles): void {
  const clock = { nowS: 0 };
  const files = filesOf(volume, clock);
  volume.withoutLimits(() => {
    for (const entry of saved) {
      clock.nowS = entry[4];
      writeEntry(files, entry);
    }
  });
}

function writeEntry(files: Files, [path, mode, uid, gid, , type, content]: SavedEntry): void {
  const present = files.linkFacts(path);
  if (present.ok && (present.value.type !== type || type === 'link')) removeTree(files, path);
  if (type === 'deleted') return;
  if (type === 'hardLink') return void files.link(content, path);
  if (type === 'link') files.symbolicLink(content, path);
  else if (type === 'file') files.writeFile(path, content);
  else if (path !== '/') files.makeFolder(path, mode);
  files.changeOwner(path, { uid, gid }, 'link');
  if (type !== 'link') files.changeMode(path, mode);
}

export function removeTree(files: Files, path: Bytes): void {
  if (files.remove(path).ok) return;
  const names = files.list(path);
  for (const name of names.ok ? names.value : []) removeTree(files, `${path}/${name}`);
  files.removeFolder(path);
}

export function copyFiles(from: ReadonlyMap<string, unknown>, to: Map<string, unknown>, maxBytes: number): void {
  const volume = from.get(FILES_SLOT);
  if (volume instanceof DiskVolume) loadFiles(to, entriesOf(volume), maxBytes);
}

/** With `base`, only what differs from that volume, on which `volume` lies. */
export function entriesOf(volume: Volume, base?: Volume): SavedFiles {
  const entries: SavedEntry[] = [];
  const firstPaths = new Map<number, Bytes>();
  const visit = (path: Bytes, inode: Inode, installed: Inode | undefined): void => {
    const { type, mode, uid, gid, modifiedAt } = inode;
    // Sockets and pipes are of no use without their processes.
    if (type !== 'file' && type !== 'link' && type !== 'folder') return;
    if (inode !== installed) {
      const firstPath = firstPaths.get(inode.number);
      const facts = [path || '/', mode, uid, gid, modifiedAt] as const;
      entries.push(firstPath === undefined ? [...facts, type, contentOf(inode)] : [...facts, 'hardLink', firstPath]);
      if (type === 'file' && inode.links > 1) firstPaths.set(inode.number, firstPath ?? path);
    }
    if (type !== 'folder') return;
    const before = installed?.type === 'folder' ? installed.entries : new Map<Bytes, number>();
    for (const name of [...new Set([...before.keys(), ...inode.entries.keys()])].sort()) {
      const [number, earlier] = [inode.entries.get(name), before.get(name)];
      if (number === undefined) entries.push([`${path}/${name}`, 0, 0, 0, 0, 'deleted', '']);
      else visit(`${path}/${name}`, volume.get(number), earlier === undefined ? undefined : base?.get(earlier));
    }
  };
  visit('', volume.get(ROOT), base?.get(ROOT));
  return entries;
}

function contentOf(inode: Inode): string {
  if (inode.type === 'file') return inode.content;
  return inode.type === 'link' ? inode.target : '';
}
