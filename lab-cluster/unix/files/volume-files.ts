// Reads and changes a volume from outside of containers, as the kubelet does it, with the rights of root.
import type { Volume } from './volume.ts';
import type { Files } from './files.ts';
import { createMount, type Mount } from './mounts.ts';
import { type FileHost, ProcessFiles } from './process-files.ts';

interface Clock {
  /** Seconds since 1970. */
  readonly nowS: number;
}

class VolumeHost implements FileHost {
  readonly root: Mount;
  readonly mounts: readonly Mount[];
  readonly #clock: Clock;

  constructor(volume: Volume, clock: Clock) {
    this.root = createMount({ path: '/', volume, isReadOnly: false, source: 'none', type: 'none' });
    this.mounts = [this.root];
    this.#clock = clock;
  }

  get nowS(): number {
    return this.#clock.nowS;
  }

  openDevice(): { readonly ok: false; readonly error: 'ENXIO' } {
    return { ok: false, error: 'ENXIO' };
  }
}

/** Paths are absolute in the volume. */
export function filesOf(volume: Volume, clock: Clock): Files {
  const root = { pid: 0, uid: 0, gid: 0, groups: [], folder: '/', umask: 0, descriptors: new Map() };
  return new ProcessFiles(new VolumeHost(volume, clock), root);
}
