// Mounts volumes into a container's tree, as the container runtime does it before the entry point starts.
import type { FilesUser } from '../files/files-user.ts';
import type { Errno } from '../files/files.ts';
import { createMount, type Mount, type Place, walk } from '../files/mounts.ts';
import type { Volume } from '../files/volume.ts';
import type { Bytes } from '../program.ts';

export interface MountRequest {
  readonly path: Bytes;
  readonly volume: Volume;
  /**
   * A file or folder of the volume. A missing one becomes a folder. It stays the same file when the volume gives its
   * name to another.
   */
  readonly subPath?: Bytes;
  readonly isReadOnly?: boolean;
  /** As `mount` prints them. */
  readonly source?: Bytes;
  readonly type?: Bytes;
}

export interface FailedMount {
  readonly path: Bytes;
  readonly error: Errno;
}

const ROOT_USER: FilesUser = { pid: 0, uid: 0, gid: 0, groups: [], folder: '/', umask: 0, descriptors: new Map() };

export class MountTable {
  readonly root: Mount;
  readonly mounts: Mount[];
  readonly failed: FailedMount[] = [];
  readonly #nowS: number;

  constructor(rootVolume: Volume, requests: readonly MountRequest[], nowS: number) {
    this.root = createMount({ path: '/', volume: rootVolume, isReadOnly: false, source: 'overlay', type: 'overlay' });
    this.mounts = [this.root];
    this.#nowS = nowS;
    const byDepth = [...requests].sort((a, b) => depth(a.path) - depth(b.path));
    for (const request of byDepth) {
      const error = this.#add(request);
      if (error !== undefined) this.failed.push({ path: request.path, error });
    }
  }

  #add({
    path,
    volume,
    subPath = '',
    isReadOnly = false,
    source = 'tmpfs',
    type = 'tmpfs',
  }: MountRequest): Errno | undefined {
    // The kubelet makes missing folders before it mounts them, also for a read-only mount.
    const whole = createMount({ path, volume, isReadOnly: false, source, type });
    const from = subPath === '' ? whole.inode : this.#find(whole, subPath, 'folder');
    if (typeof from === 'string') return from;
    const inode = 'inode' in from ? from.inode : from;
    const isFolder = inode.type === 'folder';
    const point = this.#find(this.root, path, isFolder ? 'folder' : 'file');
    if (typeof point === 'string') return point;
    if ((point.inode.type === 'folder') !== isFolder) return 'ENOTDIR';
    // A node keeps parts of /sys on its disk, but they must not stand for that disk in `df`.
    const device =
      this.mounts.find((other) => other.volume === volume && type !== 'sysfs')?.device ?? this.mounts.length + 1;
    const mount = createMount({ path, volume, isReadOnly, source, type, inode, device });
    point.mount.covered.set(point.inode.number, mount);
    this.mounts.push(mount);
    return undefined;
  }

  /** Finds a path, and makes what is missing: folders on the way, and a file or folder at its end. */
  #find(root: Mount, path: Bytes, type: 'file' | 'folder'): Place | Errno {
    const names = path.split('/').filter((name) => name !== '');
    for (let length = 1; ; length++) {
      const found = walk(root, `/${names.slice(0, length).join('/')}`, ROOT_USER, true);
      if (typeof found === 'string') return found;
      const isLast = length >= names.length;
      if (found.place !== undefined) {
        if (isLast) return found.place;
        continue;
      }
      const folder = found.folders.at(-1);
      if (folder === undefined || folder.inode.type !== 'folder') return 'ENOTDIR';
      if (folder.mount.isReadOnly) return 'EROFS';
      const content =
        isLast && type === 'file' ? ({ type: 'file', content: '' } as const) : ({ type: 'folder' } as const);
      // In a volume, the new folder has the rights of its parent, as the kubelet makes it.
      const { mode, gid } = root === this.root ? { mode: 0o755, gid: 0 } : folder.inode;
      const birth = { uid: 0, gid, mode, nowS: this.#nowS };
      const inode = folder.mount.volume.create(folder.inode, found.name, content, birth);
      if (typeof inode === 'string') return inode;
      if (isLast) return { mount: folder.mount, inode, name: found.name };
    }
  }
}

function depth(path: Bytes): number {
  return path.split('/').length;
}
