// A real folder on a disk of this computer. It uses Node, because the file system of VS Code has no permission bits.
import { chmod, lstat, mkdir, readdir, readFile, rmdir, unlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { RealFacts } from '../terminal/real-folder.ts';
import type { Disk } from './host-types.ts';

export class DiskFolder implements Disk {
  readonly platform: string = process.platform;
  readonly #root: string;

  constructor(root: string) {
    this.#root = root;
  }

  async facts(path: string): Promise<RealFacts | undefined> {
    const stats = await lstat(join(this.#root, path)).catch(() => undefined);
    if (stats === undefined) return undefined;
    return {
      type: stats.isSymbolicLink() ? 'link' : stats.isDirectory() ? 'folder' : stats.isFile() ? 'file' : 'other',
      sizeBytes: stats.size,
      version: `${stats.mtimeMs} ${stats.ctimeMs} ${stats.size}`,
      ...(process.platform !== 'win32' && { mode: stats.mode & 0o777 }),
    };
  }

  list(path: string): Promise<readonly string[]> {
    return readdir(join(this.#root, path));
  }

  read(path: string): Promise<string> {
    return readFile(join(this.#root, path), 'latin1');
  }

  isUnsaved(_path: string): boolean {
    return false;
  }

  async write(path: string, content: string, mode?: number): Promise<void> {
    const file = join(this.#root, path);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, content, { encoding: 'latin1', mode });
    await this.changeMode(path, mode);
  }

  async makeFolder(path: string, mode?: number): Promise<void> {
    await mkdir(join(this.#root, path), { recursive: true });
    // Its files come next.
    await this.changeMode(path, mode && mode | 0o700);
  }

  async changeMode(path: string, mode: number | undefined): Promise<void> {
    // Some disks have no modes, and only the owner of a file may change its mode.
    if (mode !== undefined) await chmod(join(this.#root, path), mode & 0o777).catch(() => undefined);
  }

  async remove(path: string): Promise<void> {
    await ((await this.facts(path))?.type === 'folder' ? rmdir : unlink)(join(this.#root, path));
  }

  moveToTrash(_path: string): Promise<boolean> {
    return Promise.resolve(false);
  }
}
