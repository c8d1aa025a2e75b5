// The steps that start or continue a lesson: its cluster starts and its files are written, while the editors move.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import type { LabOptions } from '../../lab-cluster/host/protocol.ts';
import { entryName } from '../../webview/lesson/protocol.ts';
import { isOwn, shelfOf } from '../activity/activity.ts';
import type { ContinuableWork } from '../hand-in/kept-work.ts';
import { withChanges } from '../hand-in/unfinished-work.ts';
import { globalStorage } from '../host/places.ts';
import type { GuidingPage } from '../layout/layout.ts';
import type { LayoutKind } from '../layout/terminal-height.ts';
import { readSetting } from '../settings.ts';
import type { CatalogEntry, LoadedLesson } from './catalog.ts';
import { LearnerFiles } from './learner-files.ts';
import type { NotedLesson } from './noted-lesson.ts';
import { closeMissingFiles, reloadFiles, saveCourseFiles } from './open-files.ts';
import type { SessionParts } from './running-lesson.ts';
import type { CourseServices } from './services.ts';
import { importedNotes, importNotice, importParams } from './transfer/imported-lessons.ts';
import { ProjectFolder } from './milestones/project-folder.ts';

export interface LessonStart extends LoadedLesson {
  readonly entry: CatalogEntry;
  readonly task: number;
  /** Of the lesson that should continue. */
  readonly noted: NotedLesson | undefined;
  /** The work of another computer, from which the lesson continues. */
  readonly imported: ContinuableWork | undefined;
}

export type BegunLesson = Omit<SessionParts, 'onChange' | 'requiresOptional' | 'checker'>;

const STOPPED = 'The cluster was stopped.';

export function lessonOptions(): LabOptions {
  return { timeOfDay: true, speed: readSetting(vscode.workspace.getConfiguration(), 'kubelab.speed') };
}

export type LessonPanel = GuidingPage & { readonly hasCoveredTab: boolean };

interface LessonSteps {
  /** Resolves as soon as the cluster runs, so that the learner can read the task. */
  start(): Promise<BegunLesson>;
  /** Rejects if the cluster doesn't start. */
  arrange(started: Promise<boolean>): Promise<void>;
}

interface Work extends LessonStart {
  readonly files: LearnerFiles;
  readonly project: ProjectFolder | undefined;
  /** The texts of a milestone's project. */
  readonly own: Readonly<Record<string, string>> | undefined;
}

export async function prepareLesson(
  services: CourseServices,
  page: LessonPanel,
  start: LessonStart,
): Promise<LessonSteps> {
  const { activities, keeper, extension } = services;
  const { lesson, noted } = start;
  // A teacher may have changed the lesson since it was listed.
  const entry = {
    ...start.entry,
    kind: lesson.kind,
    project: lesson.project?.name,
    title: lesson.title,
    taskTitles: lesson.tasks.map(({ title }) => title),
  };
  const project = lesson.project && (await ProjectFolder.open(extension, entry.id, lesson.project.name));
  const files = project?.files ?? (await LearnerFiles.open(globalStorage(extension), entry.id));
  if (project && (noted === undefined || (await project.paths()).length === 0)) await project.enter(lesson);
  const work = { ...start, entry, files, project, own: project && (await project.texts()) };
  services.log('', `# ${entryName(entry)}: ${entry.title}`);
  const owner = entry.example === undefined ? 'Lesson' : 'Example';
  if (keeper.isKept && isOwn(activities.current) && activities.current.hasCluster)
    vscode.window.setStatusBarMessage(`Your cluster is saved. Click “${owner}’s cluster” to switch back.`, 10_000);
  let isContinued = false;
  return {
    async start() {
      const started = await startCluster(services, work);
      isContinued = started.isContinued;
      return started.begun;
    },
    arrange(started) {
      const continued = started.then((hasStarted) => (hasStarted ? isContinued : Promise.reject(new Error(STOPPED))));
      // The layout may fail before it waits for this promise.
      continued.catch(() => undefined);
      return arrange(services, page, work, continued);
    },
  };
}

async function startCluster(services: CourseServices, work: Work) {
  const { lab, keeper, activities, extension } = services;
  const { entry, lesson, folder, task, noted, imported, files, project, own } = work;
  const isSaved = noted !== undefined;
  const keep = (): Promise<unknown> =>
    keeper.open(shelfOf(activities.current), { afresh: !isSaved, isExpected: isSaved });
  const params = { folder, task, options: lessonOptions(), ...(own && { files: own }), ...importParams(imported) };
  const started = await lab.startLesson(params, keep);
  const isContinued = started.isContinued === true && imported === undefined;
  await saveCourseFiles(extension);
  await project?.write(started.files);
  const played = started.edition ?? lesson;
  const changes = imported?.unfinished.folder;
  const wanted = changes === undefined ? { ...lesson.files, ...started.files } : withChanges(played.files, changes);
  const replaced = isContinued || project ? [] : await files.replace(wanted, changes?.changed);
  await reloadFiles(files.folder);
  const state = lab.lesson;
  if (state === undefined) throw new Error(STOPPED);
  const notice = imported && importNotice(imported, started.importProblem);
  const continued = isContinued ? noted : imported && importedNotes(entry.id, imported);
  const begun: BegunLesson = { services, entry, lesson: played, files, state, replaced, notice, task, continued };
  return { isContinued, begun };
}

/** `started` resolves to whether a saved cluster has continued. */
async function arrange(services: CourseServices, page: LessonPanel, work: Work, started: Promise<boolean>) {
  const { lesson, noted, imported, files, own } = work;
  const layout = services.layout();
  const folder = host.uriOf(files.folder);
  const open = firstFile(work);
  // A solution may write the file, and the learner may have removed it before a reload.
  const isNew = noted === undefined && imported === undefined;
  const isCertain = isNew && (open === undefined || Object.hasOwn(own ?? lesson.files, open));
  // A lesson that continues does not open a page that the learner has closed.
  if (!isCertain && (await started) && !page.isOpen) {
    if (page.hasCoveredTab && !services.terminals.needsTrust)
      await layout.openTerminal(folder, { preserveFocus: true });
    return;
  }
  const hasFile = open !== undefined && (isCertain || (await host.files.exists(files.pathOf(open))));
  const file = hasFile ? host.uriOf(files.pathOf(open)) : undefined;
  await layout.show({ place: 'lesson', page, kind: layoutKindOf(work), folder, file, started });
  await started;
  // A reset may have removed files.
  await closeMissingFiles(files.folder);
}

function firstFile({ lesson: { tasks }, task, own }: Work): string | undefined {
  // A task without a file of its own continues with that of the task before.
  const named = [...tasks.slice(0, task + 1).reverse(), ...tasks].find((each) => each.open !== undefined)?.open;
  if (own === undefined || Object.hasOwn(own, named ?? '')) return named;
  // In a project, the learner may have renamed it.
  return Object.keys(own).find((path) => /\.ya?ml$/.test(path));
}

function layoutKindOf({ lesson, project }: Work): LayoutKind {
  if (project !== undefined) return 'milestone';
  return lesson.kind === 'lesson' && lesson.tasks.some(({ box }) => box !== undefined) ? 'box' : lesson.kind;
}
