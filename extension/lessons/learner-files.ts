// The folder in which a learner edits the files of one lesson. Before it replaces or removes an edit, it keeps a copy.
import { host } from '#host';
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import type { LessonFolder } from '../../lab-cluster/index.ts';
import { earlierDrillFolder } from '../../lab-cluster/migrations/drill-folder.ts';
import { contentProblem, nameProblem, portableName } from '../terminal/file-names.ts';
import { PathCheck } from '../terminal/real-folder.ts';
import { vscode } from '../vscode.ts';
import { readFolder } from './folder-files.ts';
import { isInside, lessonsFolder } from './folder-paths.ts';

/** The name of the folder for `id`, and a key that tells it from others of that name. */
export function folderNames(id: string): { readonly key: string; readonly name: string } {
  return { key: host.sha256(id).slice(0, 8), name: portableName(posix.basename(id).replace(/[^\w-]/g, '_')) };
}

/** The prompt shows the folder, and the drill's own name could give its cause away. */
async function drillFolderName(home: string, ownName: string): Promise<string> {
  const entries = (await host.files.exists(home)) ? await host.files.list(home) : [];
  const present = entries.map(({ name }) => name);
  return earlierDrillFolder(ownName, present) ?? 'drill';
}

export class LearnerFiles {
  readonly folder: string;
  /** The paths of what Kubelab keeps about the folder begin with this. */
  readonly notesPrefix: string;
  readonly #copies: string;
  /** Has what the lesson wrote last. Files that differ from it are the learner's work. */
  readonly #writtenFile: string;
  readonly #newestCopies = new Map<string, string>();

  /** `storage`: a folder of the extension. `id`: that of the lesson. */
  static async open(storage: string, id: string): Promise<LearnerFiles> {
    const { key, name: ownName } = folderNames(id);
    const home = host.path.join(lessonsFolder(storage), key);
    const name = id.startsWith('drills/') ? await drillFolderName(home, ownName) : ownName;
    const files = LearnerFiles.at(host.path.join(home, name));
    await files.#findCopies();
    return files;
  }

  /** Unlike `open`, it does not look for earlier copies. */
  static at(folder: string, notesPrefix = folder): LearnerFiles {
    return new LearnerFiles(folder, notesPrefix);
  }

  private constructor(folder: string, notesPrefix: string) {
    this.folder = folder;
    this.notesPrefix = notesPrefix;
    this.#copies = `${notesPrefix}.earlier`;
    this.#writtenFile = `${notesPrefix}.json`;
  }

  pathOf(name: string): string {
    const file = host.path.join(this.folder, name);
    if (!isInside(this.folder, file)) throw new Error(`${name} is not inside the lesson's folder`);
    const problem = name
      .split('/')
      .flatMap((each) => (each === '.' ? [] : (nameProblem(each, host.platform) ?? [])))[0];
    if (problem !== undefined) throw new Error(`The lesson cannot use ${name}: ${problem}.`);
    return file;
  }

  /** The files that have a copy, also from an earlier window. */
  get copiedNames(): readonly string[] {
    return [...this.#newestCopies.keys()].sort();
  }

  /** The newest copy of a file that `replace` or `write` has kept. */
  copyOf(name: string): string | undefined {
    return this.#newestCopies.get(name);
  }

  async read(): Promise<LessonFolder> {
    await host.folder(this.folder).makeFolder('');
    return readFolder(this.folder);
  }

  /**
   * Makes these the only files of the folder. Returns the names of those that now have a copy.
   * `edited`: those of them that are the learner's work from another computer, so that a later reset keeps a copy of
   * them too.
   */
  async replace(files: LessonFolder, edited: LessonFolder = {}): Promise<readonly string[]> {
    const others = Object.keys(await this.read()).filter((name) => !Object.hasOwn(files, name));
    return this.#change([...others.map((name) => [name, undefined] as const), ...Object.entries(files)], edited);
  }

  /** Returns the names of the files that now have a copy. */
  write(files: LessonFolder): Promise<readonly string[]> {
    return this.#change(Object.entries(files));
  }

  /** Whether the folder has a file that `write` has not written like this. Hidden and binary files count too. */
  async hasOwnWork(): Promise<boolean> {
    const written = await this.#written();
    const folders = (await host.files.exists(this.folder)) ? [''] : [];
    for (const below of folders)
      for (const { name, type } of await host.files.list(host.path.join(this.folder, below))) {
        const text = type === 'file' ? written.get(below + name) : undefined;
        if (type === 'folder') folders.push(`${below}${name}/`);
        else if (text === undefined || text !== (await host.files.readSource(host.path.join(this.folder, below, name))))
          return true;
      }
    return false;
  }

  async remove(): Promise<void> {
    if (await host.files.exists(this.folder))
      await vscode.workspace.fs.delete(host.uriOf(this.folder), { recursive: true });
    await host.files.remove(this.#writtenFile);
    const home = host.path.dirname(this.folder);
    if ((await host.files.exists(home)) && (await host.files.list(home)).length === 0)
      await vscode.workspace.fs.delete(host.uriOf(home));
  }

  async #change(
    changes: readonly (readonly [name: string, text: string | undefined])[],
    edited: LessonFolder = {},
  ): Promise<readonly string[]> {
    const present = new Map(Object.entries(await this.read()));
    const written = await this.#written();
    const copies = await this.#freeCopyFolder();
    const copied: string[] = [];
    const check = new PathCheck(host.folder(this.folder));
    for (const [name, text] of changes) {
      const file = host.path.join(this.folder, name);
      if (!isInside(this.folder, file)) throw new Error(`${name} is not inside the lesson's folder`);
      // A solution may write any file in the simulation. As in the terminal, some of them must not become real.
      const isAllowed = await check.allow(name).then(
        () => contentProblem(name, text ?? '') === undefined,
        () => false,
      );
      if (!isAllowed) continue;
      const own = present.get(name) ?? (await this.#unlistedText(file));
      if (own !== undefined && own !== text && own !== written.get(name)) {
        await host.files.writeText(host.path.join(copies, name), own);
        this.#newestCopies.set(name, host.path.join(copies, name));
        copied.push(name);
      }
      if (text === undefined) {
        await host.files.remove(file);
        written.delete(name);
      } else {
        if (own !== text) await host.files.writeText(file, text);
        if (Object.hasOwn(edited, name)) written.delete(name);
        else written.set(name, text);
      }
    }
    await host.files.writeText(this.#writtenFile, JSON.stringify([...written]));
    return copied;
  }

  /** `read` leaves out hidden files, but an edit of one needs a copy too. */
  async #unlistedText(file: string): Promise<string | undefined> {
    return (await host.files.exists(file)) ? host.files.readSource(file).catch(() => undefined) : undefined;
  }

  async #written(): Promise<Map<string, string>> {
    try {
      return new Map(JSON.parse(await host.files.readText(this.#writtenFile)) as [string, string][]);
    } catch {
      // Then every file counts as the learner's work.
      return new Map();
    }
  }

  /** Each replacement has a numbered folder, and a higher number is newer. */
  async #findCopies(): Promise<void> {
    if (!(await host.files.exists(this.#copies))) return;
    const numbered = (await host.files.list(this.#copies)).filter(
      ({ name, type }) => type === 'folder' && /^\d+$/.test(name),
    );
    for (const { name: number } of numbered.sort((a, b) => Number(a.name) - Number(b.name))) {
      const folders = [''];
      for (const below of folders)
        for (const { name, type } of await host.files.list(host.path.join(this.#copies, number, below))) {
          if (type === 'folder') folders.push(`${below}${name}/`);
          else if (type === 'file')
            this.#newestCopies.set(below + name, host.path.join(this.#copies, number, below, name));
        }
    }
  }

  async #freeCopyFolder(): Promise<string> {
    let number = 1;
    while (await host.files.exists(host.path.join(this.#copies, String(number)))) number += 1;
    return host.path.join(this.#copies, String(number));
  }
}
