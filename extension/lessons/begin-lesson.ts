// Starts or continues the cluster of a lesson, writes the learner's files, and arranges the window meanwhile.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import type { LabOptions } from '../../lab-cluster/host/protocol.ts';
import { entryName } from '../../webview/lesson/protocol.ts';
import type { ContinuableWork } from '../hand-in/kept-work.ts';
import { withChanges } from '../hand-in/unfinished-work.ts';
import { globalStorage } from '../host/places.ts';
import type { GuidingPage } from '../layout/layout.ts';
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

export function lessonOptions(): LabOptions {
  return { timeOfDay: true, speed: readSetting(vscode.workspace.getConfiguration(), 'kubelab.speed') };
}

/**
 * Calls `onRunning` as soon as the cluster runs, so that the learner can read the task. Resolves when the window is
 * arranged too.
 */
export async function beginLesson(
  services: CourseServices,
  page: GuidingPage & { readonly hasCoveredTab: boolean },
  { entry: listed, lesson, folder, task, noted, imported }: LessonStart,
  onRunning: (parts: BegunLesson) => void,
): Promise<void> {
  const { lab, keeper, extension } = services;
  // A teacher may have changed the lesson since it was listed.
  const entry = {
    ...listed,
    kind: lesson.kind,
    project: lesson.project?.name,
    title: lesson.title,
    taskTitles: lesson.tasks.map(({ title }) => title),
  };
  const project = lesson.project && (await ProjectFolder.open(extension, entry.id, lesson.project.name));
  const files = project?.files ?? (await LearnerFiles.open(globalStorage(extension), entry.id));
  if (project && (noted === undefined || (await project.paths()).length === 0)) await project.enter(lesson);
  const own = project && (await project.texts());
  services.log('', `# ${entryName(entry)}: ${entry.title}`);
  const [shelf, owner] =
    entry.example === undefined ? (['lesson-cluster', 'Lesson'] as const) : (['example-cluster', 'Example'] as const);
  if (keeper.keepsOwnCluster)
    vscode.window.setStatusBarMessage(`Your cluster is saved. Click “${owner}’s cluster” to switch back.`, 10_000);
  const keep = (): Promise<unknown> =>
    keeper.open(shelf, { afresh: noted === undefined, ...(project && { isProject: true }) });
  const started = lab
    .startLesson(
      { folder, task, options: lessonOptions(), ...(own && { files: own }), ...importParams(imported) },
      keep,
    )
    .then(async ({ files: changed, isContinued = false, edition, importProblem }) => {
      const isKept = isContinued && imported === undefined;
      await saveCourseFiles(extension);
      await project?.write(changed);
      const played = edition ?? lesson;
      const changes = imported?.unfinished.folder;
      const wanted = changes === undefined ? { ...lesson.files, ...changed } : withChanges(played.files, changes);
      const names = isKept || project ? [] : await files.replace(wanted, changes?.changed);
      await reloadFiles(files.folder);
      return {
        isContinued: isKept,
        replaced: names,
        played,
        notice: imported && importNotice(imported, importProblem),
      };
    });
  // A task without a file of its own continues with that of the task before.
  const named = [...lesson.tasks.slice(0, task + 1).reverse(), ...lesson.tasks].find(
    (each) => each.open !== undefined,
  )?.open;
  // In a project, the learner may have renamed it.
  const open =
    own === undefined || Object.hasOwn(own, named ?? '')
      ? named
      : Object.keys(own).find((path) => /\.ya?ml$/.test(path));
  const arrange = async (): Promise<void> => {
    const [layout, place] = [services.layout(), host.uriOf(files.folder)];
    // A solution may write the file, and the learner may have removed it before a reload.
    const isCertain =
      noted === undefined && imported === undefined && (open === undefined || Object.hasOwn(own ?? lesson.files, open));
    // A lesson that continues does not open a page that the learner has closed.
    if (!isCertain && (await started).isContinued && !page.isOpen) {
      if (page.hasCoveredTab && !services.terminals.needsTrust)
        await layout.openTerminal(place, { preserveFocus: true });
      return;
    }
    const file =
      open !== undefined && (isCertain || (await host.files.exists(files.pathOf(open))))
        ? host.uriOf(files.pathOf(open))
        : undefined;
    const hasBox = lesson.kind === 'lesson' && lesson.tasks.some(({ box }) => box !== undefined);
    const plainKind = hasBox ? 'box' : lesson.kind;
    await layout.show({ place: 'lesson', page, kind: project ? 'milestone' : plainKind, folder: place, file, started });
    await started;
    // A reset may have removed files.
    await closeMissingFiles(files.folder);
  };
  const running = started.then(({ isContinued, replaced, played, notice }) => {
    const state = lab.lesson;
    if (state === undefined) throw new Error('The cluster was stopped.');
    const continued = isContinued ? noted : imported && importedNotes(entry.id, imported);
    onRunning({ services, entry, lesson: played, files, state, replaced, notice, task, continued });
  });
  await Promise.all([running, arrange()]);
}
