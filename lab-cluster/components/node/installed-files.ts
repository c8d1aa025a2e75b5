// The files that a machine has from its installation. They lie below the files that users write, as an image lies below
// a container: a content is made at its first reading, and only changes are saved. `cluster/wiring/installed-files.ts`
// lists the providers.
import { type Machine, slot } from '../../base/sim/machine.ts';
import { copyInode, type Inode } from '../../unix/files/inode.ts';
import { Volume } from '../../unix/files/volume.ts';
import type { Bytes } from '../../unix/open-file.ts';
import { type Layout, layoutOf } from './installed-layout.ts';
import { systemFiles } from './system-files.ts';
import type { InstalledFile, InstalledFiles } from './installed-types.ts';

export type { InstalledFiles };

const PROVIDERS = 'installedProviders';

/**
 * Call this once, before anything reads a file of the machine. A later file replaces an earlier one with the same path.
 */
export function installFiles(machine: Machine, provide: () => readonly InstalledFiles[]): void {
  machine.disk.set(PROVIDERS, provide);
}

export function installedFiles(machine: Machine): FileList {
  return slot(machine.disk, 'installedFiles', () => {
    const provide = machine.disk.get(PROVIDERS) as (() => readonly InstalledFiles[]) | undefined;
    return new FileList(systemFiles(machine).concat(provide?.() ?? []));
  });
}

class FileList {
  readonly layout: Layout;
  readonly #parts: readonly InstalledFiles[];

  constructor(parts: readonly InstalledFiles[]) {
    this.layout = layoutOf(parts);
    this.#parts = parts;
  }

  keys(): Iterable<string> {
    return this.layout.partOf.keys();
  }

  has(path: string): boolean {
    return this.layout.partOf.has(path);
  }

  get(path: string): InstalledFile | undefined {
    const index = this.layout.partOf.get(path);
    return index === undefined ? undefined : this.#parts[index]?.[path];
  }
}

/** The content that a file had when it was installed. */
export function installedContent(machine: Machine, path: string): Bytes | undefined {
  const file = installedFiles(machine).get(path);
  if (file === undefined || !('content' in file)) return undefined;
  if (typeof file.content === 'string') return file.content;
  const made = slot(machine.disk, 'installedContents', () => new Map<string, unknown>());
  return slot(made, path, file.content);
}

/** A frozen volume with the installed files. */
export function installedVolume(machine: Machine): Volume {
  return slot(machine.disk, 'installedVolume', () => new InstalledVolume(machine).freeze());
}

/** The layout that the machine shares with others, and its own contents. */
class InstalledVolume extends Volume {
  readonly #machine: Machine;
  readonly #paths: ReadonlyMap<number, string>;
  readonly #opened = new Map<string, Inode>();

  constructor(machine: Machine) {
    const { volume, paths } = installedFiles(machine).layout.empty;
    super({ base: volume });
    this.#machine = machine;
    this.#paths = paths;
  }

  override get(number: number): Inode {
    const path = this.#paths.get(number);
    if (path === undefined) return super.get(number);
    const content = { enumerable: true, get: () => installedContent(this.#machine, path) };
    return slot(this.#opened, path, () => Object.defineProperty(copyInode(super.get(number)), 'content', content));
  }

  override latest(inode: Inode): Inode {
    return this.#paths.has(inode.number) ? this.get(inode.number) : super.latest(inode);
  }
}
