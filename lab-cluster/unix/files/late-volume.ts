// A volume that is filled when a path first leads into it. Mounting it does not fill it.
import type { Inode } from './inode.ts';
import { Volume } from './volume.ts';

export class LateVolume extends Volume {
  #fill: ((volume: Volume) => void) | undefined;

  constructor(fill: (volume: Volume) => void) {
    super();
    this.#fill = fill;
  }

  /** Fills the volume now, unless that has happened. */
  catchUp(): void {
    const fill = this.#fill;
    this.#fill = undefined;
    fill?.(this);
  }

  /** Each path enters a mount here. */
  override latest(inode: Inode): Inode {
    this.catchUp();
    return super.latest(inode);
  }

  override get usedBytes(): number {
    this.catchUp();
    return super.usedBytes;
  }

  override get files(): number {
    this.catchUp();
    return super.files;
  }
}
