// Turns the files of a disk into a text, and back. The text is kept until something on the disk changes.
import { filesOf } from '../../unix/files/volume-files.ts';
import type { Bytes } from '../../unix/open-file.ts';
import { DiskVolume, FILES_SLOT } from './disk-volume.ts';

/** Path, permissions, owner, group, time of the last change; then the content of a file, the target of a link, or null for a folder. */
type Entry = readonly [
  path: string,
  mode: number,
  uid: number,
  gid: number,
  modifiedAt: number,
  type: 'file' | 'link' | 'folder',
  content: string,
];

export type SavedFiles = readonly Entry[];

/** A disk with more on it is saved without its files, because each change would write all of them again. */
const MAX_BYTES = 8 * 1024 * 1024;

const texts = new WeakMap<DiskVolume, { readonly changes: number; readonly text: string | undefined }>();

/** Undefined if nothing was written, or too much. */
export function saveFiles(disk: ReadonlyMap<string, unknown>): string | undefined {
  const volume = disk.get(FILES_SLOT);
  if (!(volume instanceof DiskVolume) || volume.changes === 0) return undefined;
  const known = texts.get(volume);
  if (known?.changes === volume.changes) return known.text;
  const text = volume.usedBytes > MAX_BYTES ? undefined : JSON.stringify(entriesOf(volume));
  texts.set(volume, { changes: volume.changes, text });
  return text;
}

export function isSavedFiles(value: unknown): value is SavedFiles {
  return Array.isArray(value) && value.every((entry) => Array.isArray(entry) && entry.length === 7);
}

export function loadFiles(disk: Map<string, unknown>, saved: SavedFiles, maxBytes?: number): void {
  const volume = new DiskVolume(maxBytes === undefined ? {} : { maxBytes });
  const clock = { nowS: 0 };
  const files = filesOf(volume, clock);
  for (const [path, mode, uid, gid, modifiedAt, type, content] of saved) {
    clock.nowS = modifiedAt;
    if (type === 'link') files.symbolicLink(content, path);
    else if (type === 'file') files.writeFile(path, content);
    else if (path !== '/') files.makeFolder(path, mode);
    if (type === 'link') continue;
    files.changeOwner(path, { uid, gid });
    files.changeMode(path, mode);
  }
  disk.set(FILES_SLOT, volume);
}

export function copyFiles(from: ReadonlyMap<string, unknown>, to: Map<string, unknown>, maxBytes: number): void {
  const volume = from.get(FILES_SLOT);
  if (volume instanceof DiskVolume) loadFiles(to, entriesOf(volume), maxBytes);
}

function entriesOf(volume: DiskVolume): SavedFiles {
  const files = filesOf(volume, { nowS: 0 });
  const entries: Entry[] = [];
  const visit = (path: Bytes): void => {
    const found = files.linkFacts(path);
    if (!found.ok) return;
    const { type, mode, uid, gid, modifiedAt } = found.value;
    // Sockets and pipes are of no use without their processes.
    if (type !== 'file' && type !== 'link' && type !== 'folder') return;
    const read = type === 'file' ? files.readFile(path) : type === 'link' ? files.readLink(path) : undefined;
    entries.push([path, mode, uid, gid, modifiedAt, type, read?.ok === true ? read.value : '']);
    const names = type === 'folder' ? files.list(path) : undefined;
    for (const name of names?.ok === true ? names.value : []) visit(path === '/' ? `/${name}` : `${path}/${name}`);
  };
  visit('/');
  return entries;
}
