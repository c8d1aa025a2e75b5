// Keeps one sitting in a folder: a file with its tasks and clock, and one with the cluster of each task that was
// opened.
import { host } from '#host';
import { isFinished, isSitting, type Sitting } from '../../lab-cluster/index.ts';
import type { KeptFolder } from '../host/host-types.ts';
import { waitForLock } from '../lab/cluster-keeper.ts';
import { readOrAsk } from '../lab/unreadable-work.ts';

const sittingFile = 'sitting.json';

interface TaskText {
  readonly task: number;
  readonly text: string;
}

/** What the lab sends when a sitting changes. */
export interface SittingChange {
  readonly sitting: Sitting;
  readonly desk?: TaskText | undefined;
  readonly work?: TaskText | undefined;
}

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
  async readAgain({ mayAsk = true } = {}): Promise<void> {
    const saving = this.#saving;
    const text = await saving.then(() =>
      mayAsk ? readOrAsk(this.#folder, sittingFile, 'Your saved exam work') : this.#folder.read(sittingFile),
    );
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
  desks(): Promise<Readonly<Record<string, string>>> {
    return this.#textsByTask((index) => this.#readTask(deskFile(index), index));
  }

  /** The texts for replays of the graded tasks, by their index. It leaves out those that cannot be read. */
  async works({ mayAsk = true } = {}): Promise<Readonly<Record<string, string>>> {
    await this.#saving;
    return this.#textsByTask((index) =>
      (mayAsk ? this.#readTask(workFile(index), index) : this.#folder.read(workFile(index))).catch(() => undefined),
    );
  }

  async #textsByTask(read: (index: number) => Promise<string | undefined>): Promise<Readonly<Record<string, string>>> {
    const texts: Record<string, string> = {};
    for (const index of this.#sitting?.tasks.keys() ?? []) {
      const text = await read(index);
      if (text !== undefined) texts[index] = text;
    }
    return texts;
  }

  /** Rejects if the disk fails. The sitting is then still in memory. */
  save({ sitting, desk, work }: SittingChange): Promise<void> {
    const isNew = sitting.startedMs !== this.#sitting?.startedMs;
    this.#sitting = sitting;
    const saved = this.#saving.then(async () => {
      this.#isOnDisk = false;
      if (isNew) await this.#remove(/^(?:task|work)-/);
      if (work !== undefined) await this.#folder.write(workFile(work.task), work.text);
      if (desk !== undefined) await this.#folder.write(deskFile(desk.task), desk.text);
      await this.#folder.write(sittingFile, JSON.stringify(sitting));
      this.#isOnDisk = true;
      // A review needs no clusters.
      if (isFinished(sitting)) await this.#remove(/^task-/);
    });
    this.#saving = saved.catch(() => undefined);
    return saved;
  }

  #readTask(name: string, index: number): Promise<string | undefined> {
    return readOrAsk(this.#folder, name, `Your work on exam task ${index + 1}`);
  }

  async #remove(names: RegExp): Promise<void> {
    for (const name of await this.#folder.names()) if (names.test(name)) await this.#folder.remove(name);
  }
}

function workFile(index: number): string {
  return `work-${index + 1}.json`;
}

function deskFile(index: number): string {
  return `task-${index + 1}.json`;
}
