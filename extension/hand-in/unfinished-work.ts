// What another computer needs besides the recorded work, to continue a lesson or drill as the learner left it. Pure.
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';
import { isTextMap } from '../../lab-cluster/features/hand-in/read-work.ts';
import { isSavedDisk, type LessonFolder, type SavedDisk } from '../../lab-cluster/index.ts';
import type { SavedDrill } from '../lessons/drill-run.ts';
import { importProblem } from '../lessons/milestones/exported-project.ts';
import type { AttemptNotes } from '../lessons/noted-lesson.ts';
import { isCount } from '../lessons/saved-progress.ts';

/**
 * The changed files of one lesson may have this much text. All kept work shares a limit, and marks matter more than a
 * large download.
 */
const MAX_FILE_CHARACTERS = 2_000_000;

export interface UnfinishedWork {
  /** The index of the task that the learner was working on. */
  readonly task: number;
  readonly savedMs: number;
  readonly notes: Omit<AttemptNotes, 'id'>;
  readonly drill?: SavedDrill | undefined;
  /** The simulated computer outside the lesson's folder, with its kubeconfig, helm repositories and containers. */
  readonly disk?: SavedDisk | undefined;
  /** The images and files that `disk` lacks, because they hold a hidden file of the learner's folder. */
  readonly leftOutOfDisk?: readonly string[] | undefined;
  /** A milestone has none, because its files travel as a project. */
  readonly folder?: FolderChanges | undefined;
}

/** How the learner's folder differs from the lesson's own files. */
export interface FolderChanges {
  readonly changed: LessonFolder;
  readonly removed: readonly string[];
  /** The paths of the files that stay on their computer. */
  readonly leftOut: readonly string[];
}

/** `paths`: all files of the folder. `shared`: the texts of those that may leave the computer. */
export function folderChanges(given: LessonFolder, paths: readonly string[], shared: LessonFolder): FolderChanges {
  const smallestFirst = Object.entries(shared)
    .filter(([path, text]) => text !== given[path] && importProblem(path, text) === undefined)
    .sort(([, a], [, b]) => a.length - b.length);
  let room = MAX_FILE_CHARACTERS;
  const changed = Object.fromEntries(smallestFirst.filter(([, text]) => (room -= text.length) >= 0));
  const isGiven = (path: string): boolean => Object.hasOwn(given, path) && shared[path] === given[path];
  const present = new Set(paths);
  return {
    changed,
    removed: Object.keys(given).filter((path) => !present.has(path)),
    leftOut: paths.filter((path) => !Object.hasOwn(changed, path) && !isGiven(path)),
  };
}

export function withChanges(given: LessonFolder, { changed, removed }: FolderChanges): LessonFolder {
  return { ...Object.fromEntries(Object.entries(given).filter(([path]) => !removed.includes(path))), ...changed };
}

/** The file may be a stranger's, and the paths of its folder become real ones. */
export function isUnfinishedWork(value: unknown): value is UnfinishedWork {
  const { task, savedMs, notes, drill, disk, leftOutOfDisk = [], folder } = isMap(value) ? value : {};
  return (
    isCount(task) &&
    isCount(savedMs) &&
    isNotes(notes) &&
    (drill === undefined || isRunningDrill(drill)) &&
    (disk === undefined || isSavedDisk(disk)) &&
    isTexts(leftOutOfDisk) &&
    (folder === undefined || isFolderChanges(folder))
  );
}

function isNotes(value: unknown): boolean {
  const { hints, usedSolution, solutions = [], visited = '' } = isMap(value) ? value : {};
  return isTexts(hints) && typeof usedSolution === 'boolean' && isCounts(solutions) && typeof visited === 'string';
}

function isRunningDrill(value: unknown): boolean {
  return isMap(value) && isCounts(value['hints']) && Number.isFinite(value['leftMs']) && value['end'] === undefined;
}

function isFolderChanges(value: unknown): boolean {
  const { changed, removed, leftOut } = isMap(value) ? value : {};
  const isAllowed =
    isTextMap(changed) && Object.entries(changed).every(([path, text]) => importProblem(path, text) === undefined);
  return isAllowed && isTexts(removed) && isTexts(leftOut);
}

function isTexts(value: unknown): boolean {
  return Array.isArray(value) && value.every((each) => typeof each === 'string');
}

function isCounts(value: unknown): boolean {
  return Array.isArray(value) && value.every(isCount);
}
