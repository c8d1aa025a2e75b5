// Collects the unfinished part of a running lesson's work. Like a hand-in, it leaves out the hidden files that nothing
// reads.
import { host } from '#host';
import { isNameList, unreadHiddenFiles } from '../../lab-cluster/features/hand-in/privacy/read-files.ts';
import { sharedDisk } from '../../lab-cluster/features/hand-in/privacy/shared-disk.ts';
import { readWork } from '../../lab-cluster/features/hand-in/read-work.ts';
import { commandsOf, type Work } from '../../lab-cluster/features/hand-in/work.ts';
import type { SavedDisk } from '../../lab-cluster/index.ts';
import { ProjectFolder } from '../lessons/milestones/project-folder.ts';
import { documentsIn } from '../lessons/open-files.ts';
import type { RunningLesson } from '../lessons/running-lesson.ts';
import { folderChanges, type UnfinishedWork } from './unfinished-work.ts';

/** The types of the entries that show that the learner has done something. */
const OWN_ENTRIES: ReadonlySet<string> = new Set(['command', 'api', 'choice', 'check']);

/** The number of things that the learner has done. Unlike the recording, it doesn't grow while they only wait. */
export function countActions({ runs }: Work): number {
  return runs.flatMap(({ entries }) => entries).filter(([, , { type }]) => OWN_ENTRIES.has(type)).length;
}

/** Undefined if the lesson is over, or the learner has only looked at it. `text`: the work text. */
export async function collectUnfinished(
  running: RunningLesson,
  text: string,
  disk: SavedDisk | undefined,
): Promise<UnfinishedWork | undefined> {
  const { isOver, state, attempt, drill, files, lesson, milestone } = running;
  if (isOver) return undefined;
  const work = readWork(text);
  const hasActed = countActions(work) > 0;
  const hasEdited = async (): Promise<boolean> =>
    documentsIn(files.folder).some(({ isDirty }) => isDirty) || files.hasOwnWork();
  const { id: _, ...notes } = attempt;
  const place = { task: state.current, savedMs: Date.now(), notes, drill: drill?.save() };
  if (!hasActed && (milestone !== undefined || !(await hasEdited()))) return undefined;

  const folder = new ProjectFolder(files);
  const { shared, unread } = await textsIn(folder, running, work);
  const computer = disk && sharedDisk(disk, { shared: Object.values(shared), unread: Object.values(unread) });
  const unfinished = { ...place, disk: computer?.disk, leftOutOfDisk: computer?.leftOut };
  if (milestone !== undefined) return unfinished;
  const paths = (await folder.paths()).filter((path) => !path.endsWith('/'));
  return { ...unfinished, folder: folderChanges(lesson.files, paths, shared) };
}

/**
 * Separates the files that may leave the computer from the others. It saves no editor, because the learner may be
 * typing.
 */
async function textsIn(folder: ProjectFolder, { files, lesson }: RunningLesson, work: Work) {
  const texts = { ...(await folder.savedTexts()) };
  for (const document of documentsIn(files.folder).filter(({ isDirty }) => isDirty)) {
    const path = host.path.relative(files.folder, host.pathOf(document.uri)).replaceAll(host.path.sep, '/');
    if (Object.hasOwn(texts, path)) texts[path] = document.getText();
  }
  const unread = unreadHiddenFiles(texts, { lessons: [lesson], commands: commandsOf(work).map(({ line }) => line) });
  const isShared = ([path, text]: readonly [string, string]): boolean =>
    !unread.includes(path) || isNameList(path) || text === lesson.files[path];
  const entries = Object.entries(texts);
  return {
    shared: Object.fromEntries(entries.filter(isShared)),
    unread: Object.fromEntries(entries.filter((each) => !isShared(each))),
  };
}
