// Reads the folders of lessons and submissions from disk.
import { existsSync, lstatSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import {
  checkedWarnings,
  choiceIn,
  continuedFolder,
  FOLDER_LIMITS,
  joinedWith,
  MAX_MILESTONES,
  type Lesson,
  LESSON_FILE,
  type LessonFolder,
  nearestName,
  readLesson,
  type ReleaseChoice,
} from '../index.ts';
import { readSource } from '../manifests/validation/manifest-file.node.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { startOf } from './output-file.ts';
import { packageFolder } from './package-folder.ts';

export interface FolderContent {
  readonly files: LessonFolder;
  /** The files that did not fit. */
  readonly ignored: readonly string[];
}

const LESSON_PART = /^(?:lesson\.yaml$|(?:files|setup|images|earlier)\/)/;
const MAX_ENTRIES = 10_000;

/** `named` is a folder, its lesson.yaml, or a lesson of the course. Throws an error with the problems of the lesson. */
export function lessonAt(named: string): Lesson {
  const folder = folderOf(named);
  const read = readLesson(lessonFiles(folder));
  if ('problems' in read) throw new Error(read.problems.map((problem) => `${folder}${path.sep}${problem}`).join('\n'));
  return read.lesson;
}

/** The flags replace what the lesson names. Throws an error if its gates do not fit the version. */
export function withChoice(lesson: Lesson, flags: ReleaseChoice, output: Output): Lesson {
  const choice = choiceIn(flags);
  if (Object.keys(choice).length === 0) return lesson;
  const cluster = { ...lesson.cluster, ...choice };
  for (const warning of checkedWarnings(cluster, 'the feature gates')) output.err(`warning: ${warning}`);
  return { ...lesson, cluster };
}

/** Only the files that the lesson uses. A teacher's notes, or the work of learners, may be in the same folder. */
export function lessonFiles(folder: string, depth = 1): LessonFolder {
  const read = (part: RegExp): LessonFolder =>
    Object.fromEntries(
      Object.entries(readFolder(folder, (name) => part.test(name)).files).filter(([name]) => part.test(name)),
    );
  const plain = read(LESSON_PART);
  // In any other lesson, solution/ is the teacher's own, and must not be published.
  const own = /^\uFEFF?project:/m.test(plain[LESSON_FILE] ?? '') ? { ...plain, ...read(/^solution\//) } : plain;
  const name = depth < MAX_MILESTONES ? continuedFolder(own) : undefined;
  if (name === undefined || !existsSync(path.join(folder, '..', name, LESSON_FILE))) return own;
  return joinedWith(own, lessonFiles(path.join(folder, '..', name), depth + 1));
}

/**
 * Reads the files that are needed, and as many others as fit, the smallest first. So a screenshot does no harm. Links
 * are left out, because they could point to any file of the computer.
 */
export function readFolder(folder: string, needs = isScriptOrManifest, hidden?: RegExp): FolderContent {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new Error(`"${folder}" is not a folder`);
  const sized = filesBelow(folder, hidden).map((name) => ({
    name,
    size: lstatSync(path.join(folder, name)).size,
    isNeeded: needs(name, folder),
  }));
  const [files, ignored] = [new Map<string, string>(), [] as string[]];
  let bytes = 0;
  for (const { name, size, isNeeded } of sized.toSorted(
    (a, b) => Number(b.isNeeded) - Number(a.isNeeded) || a.size - b.size,
  )) {
    if (files.size < FOLDER_LIMITS.files && bytes + size <= FOLDER_LIMITS.characters) {
      bytes += size;
      files.set(name, readSource(path.join(folder, name)));
    } else if (isNeeded) throw new Error(tooLarge(folder, sized));
    else ignored.push(name);
  }
  return { files: Object.fromEntries([...files].toSorted(([a], [b]) => (a < b ? -1 : 1))), ignored };
}

/** A file without an extension may be a script too, unless it is binary, like a downloaded kubectl. */
function isScriptOrManifest(name: string, folder: string): boolean {
  if (/\.(?:sh|ya?ml|json)$/i.test(name)) return true;
  return !path.posix.basename(name).includes('.') && !startOf(path.join(folder, name)).includes(0);
}

function tooLarge(
  folder: string,
  files: readonly { readonly name: string; readonly size: number; readonly isNeeded: boolean }[],
): string {
  const needed = files.filter(({ isNeeded }) => isNeeded);
  const { name, size } = needed.reduce((largest, each) => (each.size > largest.size ? each : largest));
  const sizeText = size < 1e6 ? `${Math.ceil(size / 1e3)} KB` : `${(size / 1e6).toFixed(1)} MB`;
  const found =
    needed.length > FOLDER_LIMITS.files
      ? `It has ${needed.length}`
      : `Its largest is ${JSON.stringify(name)}, with ${sizeText}`;
  return `"${folder}" is too large: it may have at most ${FOLDER_LIMITS.files} files, with 2 MB in total. ${found}`;
}

/** In a project, a kustomization may generate its settings from a hidden file such as `.env`. */
export function readSubmitted(folder: string, { project }: { readonly project?: object }): FolderContent {
  return readFolder(folder, isScriptOrManifest, project && /\.env\b/);
}

/** Paths with `/`, in order. Of the names that begin with a dot, only files that match `hidden` are listed. */
export function filesBelow(folder: string, hidden?: RegExp): readonly string[] {
  const [files, folders] = [[] as string[], ['']];
  for (const inside of folders) {
    for (const entry of readdirSync(path.join(folder, inside), { withFileTypes: true })) {
      const isWanted = entry.isFile() && hidden?.test(entry.name) === true;
      if ((entry.name.startsWith('.') && !isWanted) || entry.name === 'node_modules' || entry.name === '__MACOSX')
        continue;
      if (entry.isDirectory()) folders.push(`${inside}${entry.name}/`);
      if (entry.isFile()) files.push(inside + entry.name);
    }
    if (files.length + folders.length > MAX_ENTRIES)
      throw new Error(`"${folder}" is too large: it has more than ${MAX_ENTRIES} files and folders`);
  }
  return files.sort();
}

/** Throws an error if there is no such lesson. */
export function folderOf(named: string): string {
  if (path.basename(named) === LESSON_FILE) return path.dirname(named);
  if (existsSync(path.join(named, LESSON_FILE))) return named;
  const course = courseFolders();
  const found = course.get(named.replace(/^\d+-/, ''));
  if (found !== undefined) return found;
  const near = nearestName(named, [...course.keys()]);
  throw new Error(
    `"${named}" is no folder with a ${LESSON_FILE}, and no lesson of the course${near === undefined ? '' : `; did you mean "${near}"?`}`,
  );
}

/** The lessons and drills that come with the command, by their names without the number. */
function courseFolders(): ReadonlyMap<string, string> {
  const root = path.join(packageFolder(), 'walkthroughs');
  const lists = ['lessons', 'drills'].map((list) => path.join(root, list)).filter((list) => existsSync(list));
  return new Map(
    lists.flatMap((list) =>
      readdirSync(list).map((name) => [name.replace(/^\d+-/, ''), path.join(list, name)] as const),
    ),
  );
}
