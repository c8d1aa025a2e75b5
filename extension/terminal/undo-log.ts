// Saves what the last shell commands did to real files, so that an undo also works after the window has closed.
import { host } from '#host';
import type { FileChange } from '../../lab-cluster/index.ts';

/** What a command did to one folder in one exchange. */
export interface UndoRecord {
  readonly folder: string;
  readonly line: string;
  readonly done: readonly FileChange[];
  /** An undo has failed for these changes. */
  readonly hasFailed?: boolean;
}

/** The parts of a record's file name. */
interface Listed {
  readonly name: string;
  readonly order: number;
  readonly owner: string;
  readonly command: string;
}

/** The user's own folders keep this many commands, and so do all lessons together. */
const MAX_COMMANDS = 20;
const OWN_FOLDERS = 'own';

export class UndoLog {
  readonly #storage: string;

  constructor(storage: string) {
    this.#storage = storage;
  }

  /**
   * `lesson`: the key of a lesson's folder, or undefined for the user's own folders. `command`: unique for the command.
   */
  async add(lesson: string | undefined, command: string, record: UndoRecord): Promise<void> {
    const listed = await this.#list();
    await this.replace(`${(listed[0]?.order ?? 0) + 1}-${ownerOf(lesson)}-${hashOf(command)}.json`, record);
    const commands = new Set([hashOf(command)]);
    for (const old of listed.filter(({ owner }) => (owner === OWN_FOLDERS) === (lesson === undefined))) {
      if (commands.add(old.command).size > MAX_COMMANDS) await this.remove(old.name);
    }
  }

  /**
   * The names of the records of the last command, the newest first. Without `of`, the command may come from any
   * terminal.
   */
  async last(of?: { readonly lesson: string | undefined }): Promise<readonly string[]> {
    const listed = (await this.#list()).filter(({ owner }) => of === undefined || owner === ownerOf(of.lesson));
    return listed.filter(({ command }) => command === listed[0]?.command).map(({ name }) => name);
  }

  /** Removes a damaged record, so that it does not block the earlier ones. */
  async read(name: string): Promise<UndoRecord> {
    const text = await host.files.readSource(host.path.join(this.#storage, name));
    try {
      return JSON.parse(text) as UndoRecord;
    } catch {
      await this.remove(name);
      throw new Error('The saved files of the last command are damaged, so it cannot be undone.');
    }
  }

  async replace(name: string, record: UndoRecord): Promise<void> {
    await host.files.writePrivate(host.path.join(this.#storage, name), JSON.stringify(record));
  }

  remove(name: string): Promise<void> {
    return host.files.remove(host.path.join(this.#storage, name));
  }

  /** The newest first. */
  async #list(): Promise<readonly Listed[]> {
    const entries = await host.files.list(this.#storage).catch(() => []);
    const listed = entries.flatMap(({ name }) => {
      const [, order, owner = '', command = ''] = /^(\d+)-(\w+)-(\w+)\.json$/.exec(name) ?? [];
      return order === undefined ? [] : [{ name, order: Number(order), owner, command }];
    });
    return listed.sort((left, right) => right.order - left.order);
  }
}

function ownerOf(lesson: string | undefined): string {
  return lesson === undefined ? OWN_FOLDERS : hashOf(lesson);
}

function hashOf(text: string): string {
  return host.sha256(text).slice(0, 16);
}
