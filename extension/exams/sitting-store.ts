// Keeps one sitting in a folder: a file with its tasks and clock, and one with the cluster of each task that was opened.
import { host } from '#host';
import { isFinished, isSitting, type Sitting } from '../../lab-cluster/index.ts';
import type { KeptFolder } from '../host/host-types.ts';
import { waitForLock } from '../lab/cluster-keeper.ts';

const sittingFile = 'sitting.json';

export class SittingStore {
  readonly #folder: KeptFolder;
  #sitting: Sitting | undefined;
  #isOnDisk = true;
  /** Saves keep their order. */
  #saving: Promise<unknown> = Promise.resolve();
  #release: (() => void) | undefined;

  constructor(folder: string) {
    this.#folder = host.keptFolder(folder);
  }

  /** Windows without a workspace folder share their storage, so another one may have changed the sitting. */
  async readAgain(): Promise<void> {
    const saving = this.#saving;
    const text = await saving.then(() => this.#folder.read(sittingFile));
    if (!this.#isOnDisk || saving !== this.#saving) return;
    try {
      const saved: unknown = JSON.parse(text ?? 'null');
      this.#sitting = isSitting(saved) ? saved : undefined;
    } catch {
      this.#sitting = undefined;
    }
  }

  /** Undefined if there is none, or if this release cannot read it. */
  get sitting(): Sitting | undefined {
    return this.#sitting;
  }

  /** Takes the folder for this window. Resolves to false if another one has it. */
  async hold(): Promise<boolean> {
    for (let attempt = 0; attempt < waitForLock.attempts; attempt++) {
      try {
        this.#release ??= await this.#folder.hold();
        if (this.#release !== undefined) return true;
      } catch {
        // The first save reports a disk that fails.
        return true;
      }
      await new Promise((resolve) => setTimeout(resolve, waitForLock.everyMs));
    }
    return false;
  }

  release(): void {
    this.#release?.();
    this.#release = undefined;
  }

  /** By the index of the task. */
  async desks(): Promise<Readonly<Record<string, string>>> {
    const texts = await Promise.all(
      (this.#sitting?.tasks ?? []).map(async (_, index) => [index, await this.#folder.read(deskFile(index))] as const),
    );
    return Object.fromEntries(texts.flatMap(([index, text]) => (text === undefined ? [] : [[index, text]])));
  }

  /** Rejects if the disk fails. The sitting is then still in memory. */
  save(sitting: Sitting, desk: { readonly task: number; readonly text: string } | undefined): Promise<void> {
    const isNew = sitting.startedMs !== this.#sitting?.startedMs;
    this.#sitting = sitting;
    const saved = this.#saving.then(async () => {
      this.#isOnDisk = false;
      if (isNew) await this.#removeDesks();
      if (desk !== undefined) await this.#folder.write(deskFile(desk.task), desk.text);
      await this.#folder.write(sittingFile, JSON.stringify(sitting));
      this.#isOnDisk = true;
      // A review needs no clusters.
      if (isFinished(sitting)) await this.#removeDesks();
    });
    this.#saving = saved.catch(() => undefined);
    return saved;
  }

  async #removeDesks(): Promise<void> {
    for (const name of await this.#folder.names()) if (name.startsWith('task-')) await this.#folder.remove(name);
  }
}

function deskFile(index: number): string {
  return `task-${index + 1}.json`;
}
