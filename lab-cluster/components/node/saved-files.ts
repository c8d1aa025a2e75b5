// Turns the files of a disk into a text, and back. The text is kept until something on the disk changes.
import { filesOf } from '../../unix/files/volume-files.ts';
import type { Bytes } from '../../unix/open-file.ts';
import { DiskVolume, FILES_SLOT } from './disk-volume.ts';
import type { Files } from '../../unix/files/files.ts';
import type { Inode } from '../../unix/files/inode.ts';
import { ROOT, type Volume } from '../../unix/files/volume.ts';

/** Path, permissions, owner, group, time of the last change; then the content of a file, the target of a link, or nothing. */
type Entry = readonly [
  path: string,
  mode: number,
  uid: number,
  gid: number,
  modifiedAt: number,
  type: 'file' | 'link' | 'folder' | 'deleted',
  content: string,
];

export type SavedFiles = readonly Entry[];

/** A disk with more on it is saved without its files, because each change would write all of them again. */
export const MAX_SAVED_BYTES = 8 * 1024 * 1024;

const texts = new WeakMap<DiskVolume, { readonly changes: number; readonly text: string | undefined }>();

/** Undefined if nothing was written, or if `list` gives nothing. */
export function saveFiles(
  disk: ReadonlyMap<string, unknown>,
  list: (volume: Volume) => SavedFiles | undefined = unlessFull,
): string | undefined {
  const volume = disk.get(FILES_SLOT);
  if (!(volume instanceof DiskVolume) || volume.changes === 0) return undefined;
  const known = texts.get(volume);
  if (known?.changes === volume.changes) return known.text;
  const entries = list(volume);
  const text = entries && JSON.stringify(entries);
  texts.set(volume, { changes: volume.changes, text });
  return text;
}

function unlessFull(volume: Volume): SavedFiles | undefined {
  return volume.usedBytes > MAX_SAVED_BYTES ? undefined : entriesOf(volume);
}

export function isSavedFiles(value: unknown): value is SavedFiles {
  return Array.isArray(value) && value.every((entry) => Array.isArray(entry) && entry.length === 7);
}

export function loadFiles(disk: Map<string, unknown>, saved: SavedFiles, maxBytes?: number): void {
  const volume = new DiskVolume(maxBytes === undefined ? {} : { maxBytes });
  writeEntries(volume, saved);
  disk.set(FILES_SLOT, volume);
}

export function writeEntries(volume: Volume, saved: SavedFiles): void {
  const clock = { nowS: 0 };
  const files = filesOf(volume, clock);
  for (const [path, mode, uid, gid, modifiedAt, type, content] of saved) {
    clock.nowS = modifiedAt;
    const present = files.linkFacts(path);
    if (present.ok && (present.value.type !== type || type === 'link')) removeTree(files, path);
    if (type === 'deleted') continue;
    if (type === 'link') files.symbolicLink(content, path);
    else if (type === 'file') files.writeFile(path, content);
    else if (path !== '/') files.makeFolder(path, mode);
    if (type === 'link') continue;
    files.changeOwner(path, { uid, gid });
    files.changeMode(path, mode);
  }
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
  const entries: Entry[] = [];
  const visit = (path: Bytes, inode: Inode, installed: Inode | undefined): void => {
    const { type, mode, uid, gid, modifiedAt } = inode;
    // Sockets and pipes are of no use without their processes.
    if (type !== 'file' && type !== 'link' && type !== 'folder') return;
    if (inode !== installed)
      entries.push([path || '/', mode, uid, gid, modifiedAt, type, type === 'file' ? inode.content : type === 'link' ? inode.target : '']);
    if (type !== 'folder') return;
    const before = installed?.type === 'folder' ? installed.entries : new Map<Bytes, number>();
    for (const name of before.keys()) if (!inode.entries.has(name)) entries.push([`${path}/${name}`, 0, 0, 0, 0, 'deleted', '']);
    for (const name of [...inode.entries.keys()].sort()) {
      const number = before.get(name);
      visit(`${path}/${name}`, volume.get(inode.entries.get(name) ?? ROOT), number === undefined ? undefined : base?.get(number));
    }
  };
  visit('', volume.get(ROOT), base?.get(ROOT));
  return entries;
}
