// Which volume stands where in a container's tree, and how a path leads through it.
import type { Bytes } from '../program.ts';
import type { Errno, MountFacts } from './files.ts';
import type { FilesUser } from './files-user.ts';
import type { Inode } from './inode.ts';
import { allows, EXECUTE } from './rights.ts';
import { ROOT, type Volume } from './volume.ts';

export interface Mount {
  readonly path: Bytes;
  readonly volume: Volume;
  /** The number of the volume in this container. */
  readonly device: number;
  /** The file or folder of the volume that is mounted. */
  readonly inode: Inode;
  isReadOnly: boolean;
  readonly source: Bytes;
  /** `overlay`, `tmpfs`, `ext4` … */
  readonly type: Bytes;
  /** The mounts that hide an inode of this one. */
  readonly covered: Map<number, Mount>;
}

/** An inode, and the mount through which it was reached. */
export interface Place {
  readonly mount: Mount;
  readonly inode: Inode;
  readonly name: Bytes;
}

/** Where a path leads. Without an `inode`, its folder exists, and it does not. */
export interface Found {
  /** From the root to the folder of the last name. */
  readonly folders: readonly Place[];
  readonly name: Bytes;
  readonly place: Place | undefined;
}

const MAX_PATH = 4096;
const MAX_NAME = 255;
const MAX_LINKS = 40;

export function createMount(
  options: Omit<Mount, 'covered' | 'inode' | 'device'> & Partial<Pick<Mount, 'inode' | 'device'>>,
): Mount {
  return { device: 1, inode: options.volume.get(ROOT), ...options, covered: new Map() };
}

/** As `mount` and /proc/mounts print them. */
export function mountOptions({
  type,
  isReadOnly,
  sizeBytes,
}: Pick<MountFacts, 'type' | 'isReadOnly' | 'sizeBytes'>): Bytes {
  const size = type === 'tmpfs' ? `,size=${Math.ceil(sizeBytes / 1024)}k` : '';
  return `${isReadOnly ? 'ro' : 'rw'},relatime${size}`;
}

/** Follows an absolute path. `follow`: also a symbolic link at its end. */
export function walk(root: Mount, path: Bytes, user: FilesUser, follow: boolean): Found | Errno {
  if (path.length >= MAX_PATH) return 'ENAMETOOLONG';
  const top: Place = { mount: root, inode: root.volume.latest(root.inode), name: '' };
  let trail: Place[] = [top];
  /** The names still to go, the next one last. */
  const names = namesOf(path);
  let mustBeFolder = endsAsFolder(path);
  let links = 0;
  for (;;) {
    const name = names.pop();
    const here = trail.at(-1) ?? top;
    if (name === undefined)
      return { folders: trail.length > 1 ? trail.slice(0, -1) : trail, name: here.name, place: here };
    if (here.inode.type !== 'folder') return 'ENOTDIR';
    if (!allows(here.inode, user, EXECUTE)) return 'EACCES';
    if (name === '..') {
      if (trail.length > 1) trail.pop();
      continue;
    }
    if (name.length > MAX_NAME) return 'ENAMETOOLONG';
    const inode = here.mount.volume.lookUp(here.inode, name, user);
    if (inode === undefined) return names.length === 0 ? { folders: trail, name, place: undefined } : 'ENOENT';
    if (inode.type === 'link' && inode.file === undefined && (names.length > 0 || follow || mustBeFolder)) {
      if (++links > MAX_LINKS) return 'ELOOP';
      if (inode.target === '') return 'ENOENT';
      if (inode.target.startsWith('/')) trail = [top];
      if (names.length === 0) mustBeFolder ||= endsAsFolder(inode.target);
      names.push(...namesOf(inode.target));
      continue;
    }
    const place = covering(here.mount, inode, name);
    if (names.length === 0) {
      if (mustBeFolder && place.inode.type !== 'folder') return 'ENOTDIR';
      return { folders: trail, name, place };
    }
    trail.push(place);
  }
}

function covering(mount: Mount, inode: Inode, name: Bytes): Place {
  let place: Place = { mount, inode, name };
  for (;;) {
    const above: Mount | undefined = place.mount.covered.get(place.inode.number);
    if (above === undefined) return place;
    place = { mount: above, inode: above.volume.latest(above.inode), name };
  }
}

/** The names of a path, the first one last. */
function namesOf(path: Bytes): Bytes[] {
  const names: Bytes[] = [];
  for (const name of path.split('/')) if (name !== '' && name !== '.') names.push(name);
  return names.reverse();
}

function endsAsFolder(path: Bytes): boolean {
  return path.endsWith('/') || path.endsWith('/.');
}
