// Prepares a learner's work for leaving their computer: it removes the hidden files that nothing reads. Pure.
import { taggedJson } from '../../../cluster/time/session-json.ts';
import { CONFIG_FILE } from '../../../manifests/project/project-root.ts';
import { GZIP_START } from '../../../unix/compress/gzip-format.ts';
import type { Lesson, LessonFolder } from '../../course/lesson.ts';
import { readWork } from '../read-work.ts';
import { type Begin, commandsOf, type Entry, type Note, type Work } from '../work.ts';
import { isHidden, neededHiddenFiles } from './read-files.ts';
import type { NeededPaths } from './script-paths.ts';
import { blankSentImages, hiddenFilesInImages, hiddenNamesIn, namesInLesson } from './sent-images.ts';

/** What a lesson is taken to need if nothing is known about it. This file holds kubelab's settings. */
export const USUAL_LESSON_FILES: NeededPaths = { read: [CONFIG_FILE], present: [] };

export interface SharedWork {
  readonly work: Work;
  /** The paths of the files that it still holds. They include files that the learner has deleted since. */
  readonly files: readonly string[];
  /** The paths of the files that it has lost in at least one version. */
  readonly removed: readonly string[];
}

/**
 * A replay needs the learner's folder at each start, check and answer.
 * `lessons`: the one that the work answers, if it is known. Otherwise `recorded` says what it needs.
 */
export function sharedWork(work: Work, lessons: readonly Lesson[], recorded?: NeededPaths): SharedWork {
  const readers = { lessons, recorded, commands: commandsOf(work).map(({ line }) => line) };
  const [kept, removed] = [new Set<string>(), new Set<string>()];
  const withoutUnread = <Step extends Begin | Entry[2]>(step: Step): Step => {
    const files = folderOf(step as Begin | Note);
    if (files === undefined) return step;
    const { read, present } = neededHiddenFiles(files, readers);
    const shared: [path: string, text: string][] = [];
    for (const [path, text] of Object.entries(files)) {
      const isKept = !isHidden(path) || read.includes(path);
      (isKept ? kept : removed).add(path);
      // An empty file lets a script's `ls` or `rm` succeed as it did for the learner.
      if (isKept || present.includes(path)) shared.push([path, isKept ? text : '']);
    }
    return { ...step, files: Object.fromEntries(shared) };
  };
  const runs = work.runs.map((run) => ({
    ...run,
    begin: withoutUnread(run.begin),
    entries: run.entries.map(([eventCount, atUs, what]): Entry => [eventCount, atUs, withoutUnread(what)]),
  }));
  const needed = [...lessons.flatMap(namesInLesson), ...(recorded?.read ?? []).flatMap(hiddenNamesIn)];
  const { work: shared, blanked } = blankSentImages({ ...work, runs }, needed);
  return { work: shared, files: [...kept], removed: [...removed, ...blanked] };
}

/** Whether a work text has hidden files that only its lesson could need. */
export function hasUnreadHiddenFiles(text: string): boolean {
  return mayHaveHiddenFiles(text) && sharedWork(readWork(text), []).removed.length > 0;
}

/**
 * The hidden files of a work text that only its lesson needs. With these names, the work can be shared without the
 * lesson.
 */
export function lessonFilesOf(text: string, lesson: Lesson): NeededPaths {
  if (!mayHaveHiddenFiles(text)) return { read: [], present: [] };
  const work = readWork(text);
  const commands = commandsOf(work).map(({ line }) => line);
  const steps = work.runs.flatMap(({ begin, entries }) => [begin, ...entries.map(([, , what]) => what as Note)]);
  const [read, present] = [new Set<string>(), new Set<string>()];
  for (const files of steps.map(folderOf).filter((folder) => folder !== undefined)) {
    const readAnyway = neededHiddenFiles(files, { lessons: [], commands }).read;
    const needed = neededHiddenFiles(files, { lessons: [lesson], commands });
    for (const path of needed.read) if (!readAnyway.includes(path)) read.add(path);
    for (const path of needed.present) present.add(path);
  }
  const inImages = new Set(blankSentImages(work, []).blanked.flatMap(hiddenNamesIn));
  for (const name of namesInLesson(lesson)) if (inImages.has(name)) read.add(name);
  return { read: [...read], present: [...present] };
}

/** Like `sharedWork`, for a work text. Throws an error if the text is damaged. */
export function sharedWorkText(text: string, lessons: readonly Lesson[], recorded?: NeededPaths) {
  const { work, removed } = sharedWork(readWork(text), lessons, recorded);
  return { text: taggedJson(work), removed };
}

/** The hidden files that the images in a work text hold. */
export function hiddenFilesInImagesOf(text: string): readonly string[] {
  return mayHaveHiddenFiles(text) ? hiddenFilesInImages(readWork(text)) : [];
}

/**
 * A text needs no parsing if no name in it begins with a dot, and nothing is compressed. In a tar archive, a name
 * follows a zero byte.
 */
function mayHaveHiddenFiles(text: string): boolean {
  return /(?:["/]|\\u0000)\./.test(text) || text.includes(JSON.stringify(GZIP_START).slice(1, -1));
}

function folderOf(step: Begin | Note): LessonFolder | undefined {
  return step.type === 'start' || step.type === 'check' || step.type === 'choice' ? step.files : undefined;
}
