// Starts a new cluster in the starting state of a lesson, or of one of its tasks. Imported work or a kept cluster
// continues instead.
import { LessonFeed } from '../lesson-feed.ts';
import { Keeper } from '../keeper.ts';
import { isSavedDisk, type SavedDisk } from '../../features/computer/saved-disk.ts';
import type { Lesson, LessonFolder } from '../../features/course/lesson.ts';
import { type LessonRun, optionsOf, prepareAtTask, solvedRun } from '../../features/course/lesson-run.ts';
import { Progress } from '../../features/course/progress.ts';
import { earlierEditions } from '../../features/course/read-lesson.ts';
import { setupOf } from '../../features/course/revisions/revision.ts';
import { hasSavedGoals, loadAttempts } from '../../features/course/saved-attempts.ts';
import type { LessonRecording } from '../../features/hand-in/record/lesson-recorder.ts';
import type { Lab } from '../lab.ts';
import type { LabState } from '../lab-messages.ts';
import { ImportedLesson } from '../prepared/imported-lesson.ts';
import type { NotedState } from '../saved-notes.ts';
import { PreparedLesson } from '../prepared/prepared-lesson.ts';
import { TerminalFeed } from '../terminal-feed.ts';
import { check, isMap, isText, optional, wholeFrom } from './checks.ts';
import { files, lessonIn } from './lesson-checks.ts';
import { defineMethod } from './method.ts';
import { type LabOptions, params } from './start-options.ts';

export interface StartedLesson extends LabState {
  /** The learner's files that the solutions of the earlier tasks changed. */
  readonly files: Lesson['files'];
  readonly isContinued?: true;
  /** An earlier edition of the lesson, if that continues. */
  readonly edition?: Lesson;
  /** Why the imported work could not be replayed, as a sentence. The solutions have then done the earlier tasks. */
  readonly importProblem?: string;
}

/** The work text of an unfinished lesson, and the files of its simulated computer. */
export interface ImportedWork {
  readonly work: string;
  readonly disk?: SavedDisk | undefined;
}

const RESTART_LIMIT_US = 30_000_000;

const labOptions = check<LabOptions>(
  'the options of a start',
  (value) => isMap(value) && Object.entries(params).every(([name, { holds }]) => holds(value[name])),
);

const importedWork = check<ImportedWork>(
  'a work text with the files of its computer',
  (value) => isMap(value) && isText(value['work']) && (value['disk'] === undefined || isSavedDisk(value['disk'])),
);

const startParams = {
  folder: files,
  task: optional(wholeFrom(0, 50, 'the index of a task')),
  options: optional(labOptions),
  files: optional(files),
  imported: optional(importedWork),
};

/** A later `startLesson` with the same parameters takes over the prepared cluster. */
export const prepareLesson = defineMethod({
  name: 'prepareLesson',
  params: startParams,
  async run(lab, { folder, task = 0, options = {}, files: learners, imported }) {
    const lesson = lessonIn(folder);
    if (imported !== undefined) lab.feature(ImportedLesson).rebuild(imported.work, folder);
    else await lab.feature(PreparedLesson).prepare({ lesson, task, options: optionsIn(lesson, options), learners });
    return null;
  },
});

export const startLesson = defineMethod({
  name: 'startLesson',
  params: startParams,
  run(lab, { folder, task = 0, options = {}, files: learners, imported }) {
    const lesson = lessonIn(folder);
    const fromSolutions = (): Promise<StartedLesson> => startAtTask(lab, lesson, task, options, { learners });
    const continued =
      imported === undefined
        ? (continueEarlier(lab, lesson, folder, options) ?? continueSaved(lab, lesson, options))
        : continueImported(lab, lesson, { ...imported, folder, options }, fromSolutions);
    return (continued ?? fromSolutions()).then((started) => {
      // The editor needs the progress before the answer.
      lab.feature(LessonFeed).update();
      return started;
    });
  },
});

function continueImported(
  lab: Lab,
  lesson: Lesson,
  { work, disk, folder, options }: ImportedWork & { readonly folder: LessonFolder; readonly options: LabOptions },
  fromSolutions: () => Promise<StartedLesson>,
): Promise<StartedLesson> | undefined {
  const rebuilt = lab.feature(ImportedLesson).rebuild(work, folder);
  if ('problem' in rebuilt) return fromSolutions().then((started) => ({ ...started, importProblem: rebuilt.problem }));
  const { kept, edition } = rebuilt;
  return continueSaved(lab, edition ?? lesson, options, kept)?.then((started) => {
    if (disk !== undefined) lab.feature(TerminalFeed).giveToLesson(disk);
    return { ...started, ...(edition && { edition }) };
  });
}

/** Undefined if no cluster of this lesson is kept. */
function continueSaved(
  lab: Lab,
  lesson: Lesson,
  options: LabOptions,
  kept: NotedState | undefined = lab.feature(Keeper).kept,
): Promise<StartedLesson> | undefined {
  const attempts = kept?.lesson && loadAttempts(lesson, kept.lesson);
  if (kept === undefined || attempts === undefined) return undefined;
  const images = [...(options.images ?? []), ...(optionsOf(lesson).images ?? [])];
  const follow = (cluster: Lab['cluster']): void => {
    // Goals are tested only when the containers run again, because the restart is not the learner's doing.
    cluster.runToIdle(RESTART_LIMIT_US);
    const { writtenFields = [], deletions = [] } = kept.lesson ?? {};
    const progress = new Progress(lesson, cluster, { solved: () => solvedRun(lesson), attempts, writtenFields });
    progress.deletions = () => deletions;
    lab.feature(LessonFeed).set(progress);
    if (kept.work !== undefined) lab.feature(LessonFeed).record({ type: 'reload' }, kept.work);
  };
  const started = lab.start(lab.feature(Keeper).continue(kept, { ...options, images }), follow, kept.state);
  return started.then(async (state) => {
    const progress = lab.feature(LessonFeed).running;
    // A restarted cluster finishes the work in progress, so it has run past the moment that a paused question asks
    // about.
    const atQuestion =
      progress?.waitsForAnswer === true ? await restartAtTask(lab, progress.current, undefined) : state;
    return { ...atQuestion, files: {}, isContinued: true };
  });
}

/**
 * Goes on with the running lesson in a new cluster, in which the solutions have done the earlier tasks. The learner
 * keeps their results.
 */
export async function restartAtTask(
  lab: Lab,
  task: number,
  learners: LessonFolder | undefined,
): Promise<StartedLesson> {
  const { progress: before, recorder } = lab.feature(LessonFeed);
  const options = { speed: lab.pace.speed, timeOfDay: lab.followsDate, images: lab.options.images ?? [] };
  const started = await startAtTask(lab, before.lesson, task, options, { earlier: recorder?.save(), learners });
  lab.feature(LessonFeed).progress.keepResultsOf(before);
  return started;
}

/**
 * An earlier edition with the saved goals fits the saved cluster better than a lesson whose goals or scripts have
 * changed.
 */
function continueEarlier(
  lab: Lab,
  present: Lesson,
  folder: LessonFolder,
  options: LabOptions,
): Promise<StartedLesson> | undefined {
  const { lesson: saved, work } = lab.feature(Keeper).kept ?? {};
  const { revision, setup } = work?.marker ?? {};
  const isSame = (lesson: Lesson): boolean =>
    lesson.revision === revision && (setup === undefined || setupOf(lesson) === setup);
  if (saved === undefined || isSame(present)) return undefined;
  const editions = earlierEditions(folder).map(({ lesson }) => lesson);
  const fitting = hasSavedGoals(present, saved) ? undefined : editions.find((lesson) => hasSavedGoals(lesson, saved));
  const edition =
    editions.find(isSame) ?? [present, ...editions].find((lesson) => lesson.revision === revision) ?? fitting;
  if (edition === undefined || edition === present) return undefined;
  return continueSaved(lab, edition, options)?.then((started) => ({ ...started, edition }));
}

/** `earlier`: the learner's work before a skip. `learners`: their files in a project. */
async function startAtTask(
  lab: Lab,
  lesson: Lesson,
  task: number,
  options: LabOptions,
  {
    earlier,
    learners,
  }: { readonly earlier?: LessonRecording | undefined; readonly learners: LessonFolder | undefined },
): Promise<StartedLesson> {
  const wanted = optionsIn(lesson, options);
  const begin = { type: 'start', task, ...(learners && { files: learners }) } as const;
  let changed: Lesson['files'] = {};
  const follow = (run: LessonRun): void => {
    changed = run.changedFiles;
    lab.feature(LessonFeed).set(run.progress);
    lab.feature(LessonFeed).record({ ...begin, ...(lab.options.resume && { isStored: true }) }, earlier);
    if (task > 0 || lesson.project) lab.feature(TerminalFeed).giveToLesson(run.disk);
  };
  const waiting = lab.feature(PreparedLesson).take({ lesson, task, options: wanted, learners });
  const state = waiting
    ? lab.startWaiting(waiting, wanted, () => follow(waiting.run))
    : await lab.start(wanted, (cluster) => follow(prepareAtTask(lesson, cluster, task, learners)));
  return { ...state, files: changed };
}

/** A lesson describes its own cluster, so only the speed, the date and the images of the user's options count. */
function optionsIn(lesson: Lesson, { speed = 1, timeOfDay = false, images = [] }: LabOptions): LabOptions {
  const own = optionsOf(lesson);
  return { ...own, images: [...images, ...(own.images ?? [])], timeOfDay, speed };
}
