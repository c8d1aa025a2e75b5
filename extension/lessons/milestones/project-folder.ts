// The learner's folder of a project, which all its milestones share. Before anything replaces their work, it copies the
// whole folder.
import { host } from '#host';
import { sourceText } from '../../../lab-cluster/base/text/file-text.ts';
import { posix } from '../../../lab-cluster/base/text/slash-paths.ts';
import { isHidden } from '../../../lab-cluster/features/hand-in/privacy/read-files.ts';
import type { Lesson, LessonFolder } from '../../../lab-cluster/index.ts';
import type { ProjectName } from '../../host/host-types.ts';
import { isLeftOut } from '../../terminal/file-names.ts';
import { PathCheck } from '../../terminal/real-folder.ts';
import { vscode } from '../../vscode.ts';
import { folderNames, LearnerFiles } from '../learner-files.ts';
import { closeMissingFiles, reloadFiles, saveFiles } from '../open-files.ts';
import type { ExportedProject } from './exported-project.ts';
import { notesText, type ProjectNotes, readNotes, type Stage } from './project-notes.ts';
import { NOTES_SUFFIX, placeOf, presentPlaceOf } from './project-place.ts';

type FolderBytes = ReadonlyMap<string, Uint8Array>;

/** No manifest or source file is larger. A saved image may be. */
const MAX_TEXT_BYTES = 500_000;

export class ProjectFolder {
  readonly files: LearnerFiles;
  readonly #notesFile: string;

  /** `id`: that of a milestone. Projects of one name in different courses have different folders. */
  static open(extension: vscode.ExtensionContext, id: string, name: string): Promise<ProjectFolder> {
    return ProjectFolder.named(extension, projectName(id, name));
  }

  /** What `texts` would return after `enter`, without unsaved edits. It writes nothing. */
  static async textsAtStart(
    extension: vscode.ExtensionContext,
    id: string,
    name: string,
    lesson: Lesson,
  ): Promise<LessonFolder> {
    const { folder, notesPrefix } = await presentPlaceOf(extension, projectName(id, name));
    const project = new ProjectFolder(LearnerFiles.at(folder, notesPrefix));
    const [notes, present] = [await project.notes(), await bytesIn(folder)];
    const texts = holdsWork(present, notes)
      ? { ...textsOf(present), ...handedOut(lesson, notes, await project.paths()) }
      : lesson.files;
    return Object.fromEntries(sortedByPath(texts));
  }

  static async named(extension: vscode.ExtensionContext, { key, name }: ProjectName): Promise<ProjectFolder> {
    const { folder, notesPrefix } = await placeOf(extension, { key, name });
    return new ProjectFolder(LearnerFiles.at(folder, notesPrefix));
  }

  constructor(files: LearnerFiles) {
    this.files = files;
    this.#notesFile = files.notesPrefix + NOTES_SUFFIX;
  }

  /**
   * Read each time, because another window may work on the project too. Without notes, every file counts as the
   * learner's work.
   */
  async notes(): Promise<ProjectNotes> {
    return readNotes(await readJson(this.#notesFile));
  }

  /** The path of a folder ends with a slash. */
  paths(): Promise<readonly string[]> {
    return pathsIn(this.files.folder);
  }

  /** All files, with the edits in open editors. */
  async bytes(): Promise<FolderBytes> {
    await saveFiles(this.files.folder);
    return bytesIn(this.files.folder);
  }

  /** The text files, with hidden ones such as `.env`, and with the edits in open editors. */
  async texts(): Promise<LessonFolder> {
    return textsOf(await this.bytes());
  }

  async savedTexts(): Promise<LessonFolder> {
    return textsOf(await bytesIn(this.files.folder));
  }

  /**
   * Prepares the folder for a milestone. The learner's own files stay, and only get what is handed out for the first
   * time.
   */
  async enter(lesson: Lesson): Promise<void> {
    const [notes, present, number] = [await this.notes(), await this.bytes(), lesson.project?.number ?? 1];
    if (!holdsWork(present, notes)) return void (await this.giveReference(lesson, 'start'));
    if (number > notes.begun) await this.files.write(handedOut(lesson, notes, await this.paths()));
    await this.#note({ begun: Math.max(notes.begun, number) });
  }

  async notePass(number: number): Promise<void> {
    await this.#note({ passed: Math.max(number, (await this.notes()).passed) });
  }

  /** Replaces the folder with the reference files at one end of a milestone. Returns whether that needed a copy. */
  async giveReference({ files, project }: Lesson, end: 'start' | 'solution'): Promise<boolean> {
    const { number = 1, solved = files } = project ?? {};
    const reference = end === 'start' ? files : solved;
    const hasCopy = await this.keepCopy(end === 'start' ? 'the reference files' : 'our solution');
    await this.#removeAllBut(Object.keys(reference));
    await this.files.write(reference);
    await this.#followInEditors();
    const given = fingerprintOf(await this.savedTexts());
    await this.#note({
      begun: number,
      passed: end === 'start' ? number - 1 : number,
      given,
      isOwnWork: end === 'start' && number === 1,
    });
    return hasCopy;
  }

  /** Writes what the solutions of skipped tasks have changed. Returns whether that needed a copy. */
  async write(changed: LessonFolder): Promise<boolean> {
    if (Object.keys(changed).length === 0) return false;
    const hasCopy = await this.keepCopy('a skipped task');
    await this.files.write(changed);
    await this.#note({ isOwnWork: false });
    await this.#followInEditors();
    return hasCopy;
  }

  /** Returns whether the replaced files needed a copy. */
  async restore(id: number): Promise<boolean> {
    const copy = (await this.notes()).copies.find((each) => each.id === id);
    const content = copy && (await bytesIn(this.#copyFolder(id)));
    if (copy === undefined || !content?.size) throw new Error('That copy is gone. Your files stay as they are.');
    const hasCopy = await this.keepCopy('you restored a copy');
    await this.#removeAllBut([...content.keys()]);
    // On this disk, a name could also stand for a file that no copy has.
    const check = new PathCheck(host.folder(this.files.folder));
    for (const path of content.keys()) await check.allowAnyName(path);
    await writeBytes(host.uriOf(this.files.folder), content);
    await this.#followInEditors();
    await this.#note({ begun: copy.begun, passed: copy.passed, given: '', isOwnWork: false });
    return hasCopy;
  }

  /**
   * An import only adds. If the folder has other work, the imported files become a copy that the learner can restore.
   */
  async import({ files, begun, passed }: ExportedProject): Promise<'in the folder' | 'as a copy'> {
    const [notes, present] = [await this.notes(), await this.bytes()];
    if (files.size === 0 || isExportOf(present, files)) return 'in the folder';
    if (holdsWork(present, notes) && (await this.#hasCopyOf(files))) return 'as a copy';
    const id = await this.#addCopy(files, 'you exported your progress', { begun, passed });
    if (holdsWork(present, notes)) return 'as a copy';
    await this.restore(id);
    return 'in the folder';
  }

  /** Returns false if the folder holds no work. `before` continues that word. */
  async keepCopy(before: string): Promise<boolean> {
    const [notes, content] = [await this.notes(), await this.bytes()];
    if (!holdsWork(content, notes)) return false;
    await this.#addCopy(content, before, notes);
    return true;
  }

  async #hasCopyOf(exported: FolderBytes): Promise<boolean> {
    for (const { id } of (await this.notes()).copies)
      if (isExportOf(await bytesIn(this.#copyFolder(id)), exported)) return true;
    return false;
  }

  async #addCopy(content: FolderBytes, before: string, { begun, passed }: Stage): Promise<number> {
    const { copies } = await this.notes();
    let id = (copies.at(-1)?.id ?? 0) + 1;
    while (await host.files.exists(this.#copyFolder(id))) id += 1;
    await writeBytes(host.uriOf(this.#copyFolder(id)), content);
    await this.#note({ copies: [...copies, { id, before, atMs: Date.now(), begun, passed }] });
    return id;
  }

  #copyFolder(id: number): string {
    return host.path.join(`${this.files.notesPrefix}.copies`, String(id));
  }

  /** A folder stays if it still has something that no copy has, such as a Git repository. */
  async #removeAllBut(kept: readonly string[]): Promise<void> {
    // The kept files are written next, and a link would stop that when the others are already gone.
    const check = new PathCheck(host.folder(this.files.folder));
    for (const path of kept) await check.refuseLinks(path);
    for (const path of (await this.paths()).toReversed()) {
      const place = host.path.join(this.files.folder, path.replace(/\/$/, ''));
      const isUnwanted = path.endsWith('/') ? (await host.files.list(place)).length === 0 : !kept.includes(path);
      if (isUnwanted) await vscode.workspace.fs.delete(host.uriOf(place), { recursive: true });
    }
  }

  async #followInEditors(): Promise<void> {
    await reloadFiles(this.files.folder);
    await closeMissingFiles(this.files.folder);
  }

  async #note(change: Partial<ProjectNotes>): Promise<void> {
    await host.files.writePrivate(this.#notesFile, notesText({ ...(await this.notes()), ...change }));
  }
}

export function fingerprintOf(texts: LessonFolder): string {
  return host.sha256(JSON.stringify(sortedByPath(texts)));
}

function sortedByPath(texts: LessonFolder): readonly (readonly [path: string, text: string])[] {
  return Object.entries(texts).sort(([a], [b]) => (a < b ? -1 : 1));
}

/** `id`: that of a milestone. */
export function projectName(id: string, name: string): ProjectName {
  return folderNames(`projects/${posix.dirname(id)}/${name}`);
}

/** The files of the milestones that the learner has not begun, unless one of `paths` is in their way. */
function handedOut(lesson: Lesson, { begun }: ProjectNotes, paths: readonly string[]): LessonFolder {
  const isFree = (name: string): boolean =>
    !paths.some(
      (path) => path.toLowerCase() === name.toLowerCase() || path === `${name}/` || name.startsWith(`${path}/`),
    );
  const added: Record<string, string> = {};
  for (let project = lesson.project; project !== undefined && project.number > begun; project = project.before?.project)
    Object.assign(added, project.added);
  return Object.fromEntries(Object.entries(added).filter(([name]) => isFree(name)));
}

/** Undefined for a missing or damaged file. */
export async function readJson<Value>(file: string): Promise<Value | undefined> {
  try {
    return JSON.parse(await host.files.readText(file)) as Value;
  } catch {
    return undefined;
  }
}

async function writeBytes(folder: vscode.Uri, content: FolderBytes): Promise<void> {
  for (const [path, bytes] of content) {
    await vscode.workspace.fs.createDirectory(vscode.Uri.joinPath(folder, posix.dirname(path)));
    await vscode.workspace.fs.writeFile(vscode.Uri.joinPath(folder, path), bytes);
  }
}

function holdsWork(content: FolderBytes, { given }: ProjectNotes): boolean {
  const texts = textsOf(content);
  return content.size > 0 && (content.size > Object.keys(texts).length || fingerprintOf(texts) !== given);
}

/** An export may lack hidden files. */
function isExportOf(folder: FolderBytes, exported: FolderBytes): boolean {
  const isInFolder = ([path, bytes]: readonly [string, Uint8Array]): boolean => {
    const own = folder.get(path);
    return own?.length === bytes.length && own.every((byte, index) => byte === bytes[index]);
  };
  return [...exported].every(isInFolder) && [...folder.keys()].every((path) => exported.has(path) || isHidden(path));
}

function textsOf(content: FolderBytes): LessonFolder {
  const small = [...content].filter(([, bytes]) => bytes.length <= MAX_TEXT_BYTES);
  return Object.fromEntries(
    small.map(([path, bytes]) => [path, sourceText(bytes)] as const).filter(([, text]) => !text.includes('\0')),
  );
}

async function bytesIn(folder: string): Promise<FolderBytes> {
  const read = async (path: string) =>
    [path, await vscode.workspace.fs.readFile(host.uriOf(host.path.join(folder, path)))] as const;
  return new Map(await Promise.all((await pathsIn(folder)).filter((path) => !path.endsWith('/')).map(read)));
}

/** Each folder comes before its content. Links are left out, because they could lead outside. */
async function pathsIn(root: string): Promise<readonly string[]> {
  const [folders, files] = [(await host.files.exists(root)) ? [''] : [], [] as string[]];
  for (const below of folders)
    for (const { name, type } of await host.files.list(host.path.join(root, below))) {
      if (type === 'folder' && !isLeftOut(name)) folders.push(`${below}${name}/`);
      if (type === 'file' && !isLeftOut(name)) files.push(below + name);
    }
  return [...folders.slice(1), ...files].sort();
}
