// Decides which changes of the shell reach the real folders, and undoes them. It knows nothing of VS Code.
import { host } from '#host';
import type { FileChange, TerminalAnswer, TerminalQuestion } from '../../lab-cluster/index.ts';
import { counted } from '../../webview/lesson/protocol.ts';
import { textOf } from '../lab/errors.ts';
import type { Question } from '../notifications.ts';
import { isLeftOut } from './file-names.ts';
import { FolderReader } from './folder-reader.ts';
import { movesOf, writeChanges } from './folder-writer.ts';
import { PathCheck, type RealFolder } from './real-folder.ts';
import { commandName, firstProblems, named } from './sentences.ts';
import { type Undone, undoChanges } from './undo-changes.ts';
import { UndoLog } from './undo-log.ts';

/** Folders are named by the keys that the terminals know. */
export interface RealFilesServices {
  /** A folder of the extension. */
  readonly undoStorage: string;
  readonly open: (key: string) => RealFolder;
  readonly nameOf: (key: string) => string;
  /** The folder of a lesson belongs to the extension, so it needs no trust. */
  readonly isLesson: (key: string) => boolean;
  readonly isTrusted: () => boolean;
  readonly confirm: (question: Question) => Promise<boolean>;
}

type Sync = Extract<TerminalQuestion, { readonly type: 'sync' }>;

interface Shared {
  readonly folder: RealFolder;
  readonly reader: FolderReader;
  /** The paths that have changed only in the terminal, because the user did not trust the folder. */
  readonly withheld: Set<string>;
}

/** The terminal asks before it removes or overwrites this many files. */
const MANY_FILES = 5;
const UNDO_HINT = 'To undo it, run: kubelab undo-files';

export class RealFiles {
  readonly #services: RealFilesServices;
  readonly #log: UndoLog;
  readonly #shared = new Map<string, Shared>();
  #worker = host.randomId();
  /** Two terminals, or a terminal and an undo, must not change files at the same time. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor(services: RealFilesServices) {
    this.#services = services;
    this.#log = new UndoLog(services.undoStorage);
  }

  /** Call this when the worker has ended, because the next one numbers its commands anew. */
  forgetWorker(): void {
    this.#worker = host.randomId();
  }

  /** Makes the changes of the shell, and returns those of the real folder. */
  sync(question: Sync): Promise<TerminalAnswer> {
    const command = `${this.#worker} ${question.command.number}`;
    return this.#inTurn(async () => {
      const shared = this.#share(question.folder);
      if (question.wantsAll) {
        shared.reader.forget();
        shared.withheld.clear();
      }
      const notes = this.#mayWrite(question.folder)
        ? await this.#write(shared, question, command)
        : withhold(shared, question);
      const { updates, problems } = await shared.reader.read();
      return { updates, problems: [...notes, ...problems] };
    });
  }

  /**
   * Undoes the last command that has changed real files. `from`: the terminal that asks, which cannot undo those of
   * another computer.
   */
  undo(from?: {
    readonly folder: string | undefined;
  }): Promise<{ readonly report: readonly string[]; readonly problems: readonly string[] }> {
    return this.#inTurn(async () => {
      const result: Undone = { restored: [], removed: [], kept: [], failures: [] };
      let line: string | undefined;
      for (const name of await this.#log.last(from && { lesson: this.#lessonOf(from.folder) })) {
        const record = await this.#log.read(name);
        if (!this.#mayWrite(record.folder))
          throw new Error('You have not trusted this folder, so the terminal does not change real files.');
        const failed = await undoChanges(this.#services.open(record.folder), record.done, result);
        // The next undo tries the failed changes once more. After that they no longer block the earlier commands.
        const isStuck = failed.length === record.done.length && record.hasFailed === true;
        if (isStuck) result.failures.unshift(...(await this.#setAside(failed)));
        await (failed.length === 0 || isStuck
          ? this.#log.remove(name)
          : this.#log.replace(name, { ...record, done: failed, hasFailed: true }));
        line = record.line;
      }
      if (line === undefined) return { report: [], problems: ['There are no changes to real files to undo.'] };
      const parts = (['restored', 'removed'] as const).flatMap((verb) =>
        result[verb].length === 0 ? [] : `${verb} ${named([...new Set(result[verb])].sort())}`,
      );
      const summary = `Undid ${commandName(line)}${parts.length === 0 ? '' : `: ${parts.join('; ')}`}.`;
      return { report: [summary, ...firstProblems(result.kept)], problems: firstProblems(result.failures) };
    });
  }

  /** False if the file exists only in the terminal, or if its changes there were withheld. */
  async isReal(key: string, path: string): Promise<boolean> {
    const { folder, withheld } = this.#share(key);
    try {
      await new PathCheck(folder).allow(path);
      return !withheld.has(path) && (await folder.facts(path))?.type === 'file';
    } catch {
      return false;
    }
  }

  /**
   * The record may have the only copy of an overwritten file, so its contents become plain files. Returns sentences for
   * the user.
   */
  async #setAside(failed: readonly FileChange[]): Promise<readonly string[]> {
    const root = host.path.join(this.#services.undoStorage, 'not-restored', host.randomId());
    const files = failed.flatMap(({ path, before }) => (typeof before === 'string' ? [{ path, before }] : []));
    for (const { path, before } of files) await host.folder(root).write(path, before);
    return files.length === 0 ? [] : [`The earlier versions of the files that are not restored are in ${root}`];
  }

  /** Returns sentences for the user. */
  async #write(
    { folder, reader, withheld }: Shared,
    { folder: key, changes, command: { line } }: Sync,
    command: string,
  ): Promise<readonly string[]> {
    for (const path of withheld) if ((await folder.facts(path)) !== undefined) reader.forget(path);
    withheld.clear();
    const lost = await filesLostBy(folder, changes);
    const isMuch = lost.length >= MANY_FILES || (lost.length > 1 && (await removesAll(folder, changes)));
    if (isMuch && !(await this.#services.confirm(questionAbout(lost, line, this.#services.nameOf(key))))) {
      for (const { path } of changes) reader.forget(path);
      return [`Cancelled. The files in ${this.#services.nameOf(key)} are as they were before the command.`];
    }
    const { done, settled, problems } = await writeChanges(folder, changes);
    for (const path of settled) reader.forget(path);
    if (done.length === 0) return problems;
    try {
      await this.#log.add(this.#lessonOf(key), command, { folder: key, line, done });
      return isMuch ? [...problems, `The command has changed your real files. ${UNDO_HINT}`] : problems;
    } catch (error) {
      return [...problems, `This command cannot be undone: ${textOf(error)}.`];
    }
  }

  #mayWrite(key: string): boolean {
    return this.#services.isTrusted() || this.#services.isLesson(key);
  }

  #lessonOf(key: string | undefined): string | undefined {
    return key !== undefined && this.#services.isLesson(key) ? key : undefined;
  }

  #share(key: string): Shared {
    const known = this.#shared.get(key);
    if (known !== undefined) return known;
    const folder = this.#services.open(key);
    const shared = { folder, reader: new FolderReader(folder), withheld: new Set<string>() };
    this.#shared.set(key, shared);
    return shared;
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => undefined);
    return result;
  }
}

function withhold({ withheld }: Shared, { changes }: Sync): readonly string[] {
  const paths = [...new Set(changes.map(({ path }) => path))].sort();
  for (const path of paths) withheld.add(path);
  return paths.length === 0
    ? []
    : [
        `You have not trusted this folder, so no real file has changed. Changed only in this terminal: ${named(paths)}.`,
      ];
}

/** The changes that remove or overwrite a real file, except moves. */
async function filesLostBy(folder: RealFolder, changes: readonly FileChange[]): Promise<readonly FileChange[]> {
  const moves = movesOf(changes);
  const replaced = changes.filter(({ path, before }) => typeof before === 'string' && !moves.has(path));
  const facts = await Promise.all(replaced.map(({ path }) => folder.facts(path)));
  return replaced.filter((_, at) => facts[at] !== undefined);
}

/** As `rm -r *` does, which spares hidden files. */
async function removesAll(folder: RealFolder, changes: readonly FileChange[]): Promise<boolean> {
  const removed = new Set(changes.flatMap(({ path, entry }) => (entry === false ? [path] : [])));
  const names = await folder.list('').catch(() => []);
  return removed.size > 0 && names.every((name) => name.startsWith('.') || isLeftOut(name) || removed.has(name));
}

function questionAbout(lost: readonly FileChange[], line: string, folder: string): Question {
  const removed = lost.filter(({ entry }) => entry === false).length;
  const verb = removed === lost.length ? 'Remove' : removed === 0 ? 'Overwrite' : 'Remove or overwrite';
  const paths = named(lost.map(({ path }) => path).sort());
  return {
    message: `${verb} ${counted(lost.length, 'real file')} in ${folder}?`,
    detail: `In the Kubelab terminal, ${commandName(line)} would change your own files, outside the simulation: ${paths}.\n\nYou can undo it afterwards with “kubelab undo-files”.`,
    action: removed === lost.length || removed === 0 ? `${verb} Files` : 'Change Files',
  };
}
