// A file system that is saved with the cluster. It counts its changes, so that it is saved only when it has changed.
import type { Inode } from '../../unix/files/inode.ts';
import { Volume } from '../../unix/files/volume.ts';

/** The slot of a disk that has its file system. */
export const FILES_SLOT = 'files';

export class DiskVolume extends Volume {
  changes = 0;

  override edit<T extends Inode>(inode: T): T {
    this.changes++;
    return super.edit(inode);
  }
}
