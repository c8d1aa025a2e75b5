// What a running lesson has in addition if it is a milestone: the learner's folder, the check, and the difference from
// our solution.
import { host } from '#host';
import { type Lesson, type LessonFolder, type LessonProject, untriedRequirements } from '../../../lab-cluster/index.ts';
import type { Difference, MilestoneAction, MilestoneState } from '../../../webview/lesson/protocol.ts';
import { globalStorage } from '../../host/places.ts';
import { throttle } from '../../lab/throttle.ts';
import { vscode } from '../../vscode.ts';
import { isInside } from '../folder-paths.ts';
import { showLessonFile } from '../show-file.ts';
import { closeMissingFiles, documentsIn } from '../open-files.ts';
import type { CourseServices } from '../services.ts';
import type { Checker } from './checker.ts';
import { createPath, deletePath, renamePath } from './file-actions.ts';
import { MilestoneCheck } from './milestone-check.ts';
import { openProject } from './open-project.ts';
import type { ProjectFolder } from './project-folder.ts';
import { NO_NOTES } from './project-notes.ts';
import { solutionDifference } from './solution-difference.ts';
import { takeAlong } from './take-along.ts';

interface MilestoneParts {
  readonly services: CourseServices;
  readonly checker: Checker;
  readonly lesson: Lesson;
  readonly project: LessonProject;
  readonly folder: ProjectFolder;
  readonly attempt: string;
  readonly onChange: () => void;
}

export const COPY_KEPT = 'Your files were replaced. To bring them back, open “Your files” below.';
const LOOK_EVERY_MS = 400;
/** The start of the milestone and the result of a check reach the screen before the next check is prepared. */
const PREPARE_AFTER_MS = 1_500;

export class RunningMilestone implements vscode.Disposable {
  readonly folder: ProjectFolder;
  readonly check: MilestoneCheck;
  readonly #parts: MilestoneParts;
  readonly #subscriptions: vscode.Disposable;
  readonly #requirements: MilestoneState['requirements'];
  #notes = NO_NOTES;
  #paths: readonly string[] = [];
  /** Undefined until the learner asks for it. */
  #differences: readonly Difference[] | undefined;
  #looks = 0;
  #preparing: ReturnType<typeof setTimeout> | undefined;
  #isDisposed = false;

  constructor(parts: MilestoneParts) {
    const { services, folder } = parts;
    this.#parts = parts;
    this.folder = folder;
    this.#requirements = untriedRequirements(parts.lesson);
    this.check = new MilestoneCheck({
      ...parts,
      lab: services.lab,
      films: services.clusterView.films,
      typedTexts: () => this.#typedTexts(),
    });
    const look = throttle(LOOK_EVERY_MS, () => void this.look());
    this.#subscriptions = vscode.Disposable.from(
      look,
      services.terminals.onLine(() => look()),
      vscode.workspace.onDidChangeTextDocument(
        ({ document }) => documentsIn(folder.files.folder).includes(document) && look(),
      ),
      vscode.window.onDidChangeActiveTextEditor(() => look()),
      // The learner may have changed the folder in another window, or with Git.
      vscode.window.onDidChangeWindowState(() => look()),
    );
    void this.check.load().then(() => this.look());
  }

  get state(): MilestoneState {
    const { name, number, application } = this.#parts.project;
    const { begun, passed, copies } = this.#notes;
    const files = { paths: this.#paths, copies, begun, passed, place: this.#place };
    return {
      name,
      number,
      application,
      ...files,
      requirements: this.#requirements,
      check: this.check.state,
      differences: this.#differences,
    };
  }

  get #place(): MilestoneState['place'] {
    const { folder } = this.folder.files;
    if (host.ownProject === undefined) return { in: 'browser' };
    return { in: isInside(globalStorage(this.#parts.services.extension), folder) ? 'storage' : 'own folder', folder };
  }

  /** Resolves to a notice for the page, which may be empty. */
  async act(action: MilestoneAction): Promise<string> {
    if (action.act === 'takeAlong') return takeAlong(this.#parts.services.lab, this.folder, this.#parts.project);
    await this.#act(action);
    await this.look();
    return '';
  }

  /** Reads the folder again. No watcher reports changes outside the workspace. */
  async look(): Promise<void> {
    const { lesson, project, onChange } = this.#parts;
    const look = ++this.#looks;
    // A command may move a file meanwhile. Its end causes the next look.
    const found = await Promise.all([this.folder.notes(), this.folder.paths(), this.#typedTexts()]).catch(
      () => undefined,
    );
    if (found === undefined || look !== this.#looks) return;
    const [[notes, paths, texts], before] = [found, JSON.stringify(this.state)];
    this.#notes = notes;
    this.#paths = paths;
    this.check.compareWith(texts);
    this.#prepareSoon();
    this.#differences &&= solutionDifference(texts, lesson.files, project.solved);
    if (JSON.stringify(this.state) !== before) onChange();
  }

  /** Skips the current task. The last one puts our solution in place of the learner's files. Resolves to a notice. */
  async skip(task: number): Promise<string> {
    const { services, lesson } = this.#parts;
    const isLast = task === lesson.tasks.length - 1;
    this.check.cancel();
    const { files } = await services.lab.call('skipTask', isLast ? {} : { files: await this.folder.texts() });
    const hasCopy = await (isLast ? this.folder.giveReference(lesson, 'solution') : this.folder.write(files));
    await this.look();
    return hasCopy ? COPY_KEPT : '';
  }

  dispose(): void {
    this.#isDisposed = true;
    clearTimeout(this.#preparing);
    this.#parts.checker.stopPreparing();
    this.check.cancel();
    this.#subscriptions.dispose();
  }

  #prepareSoon(): void {
    if (this.#isDisposed || this.#requirements.length === 0) return;
    this.#preparing ??= setTimeout(() => {
      this.#preparing = undefined;
      this.check.prepare();
    }, PREPARE_AFTER_MS);
  }

  async #act(action: Exclude<MilestoneAction, { act: 'takeAlong' }>): Promise<unknown> {
    const { services, folder, lesson, project } = this.#parts;
    switch (action.act) {
      case 'check':
        await this.check.run();
        return this.#showRejection();
      case 'cancel':
        return this.check.cancel();
      case 'compare':
        return (this.#differences = solutionDifference(await this.#typedTexts(), lesson.files, project.solved));
      case 'openApp':
        return openProject(services.lab, lesson.rehearsal);
      case 'fix':
        return this.#fix(action.requirement);
      case 'showLine': {
        const { file, line } = this.check.state.result?.requirements[action.requirement]?.place ?? {};
        return this.#open(file, { preserveFocus: false, line });
      }
      case 'openFolder':
        return host.showFolder?.(folder.files.folder);
      case 'create':
        return this.#open(await createPath(folder, action.path), { preserveFocus: false });
      case 'rename':
        await this.#open(await renamePath(folder, action.path), { preserveFocus: true });
        return closeMissingFiles(folder.files.folder);
      case 'delete':
        return deletePath(folder, action.path, services);
    }
  }

  async #showRejection(): Promise<void> {
    const { result, isStale, progress } = this.check.state;
    const { file, line } = result?.requirements.find(({ place }) => place !== undefined)?.place ?? {};
    if (!isStale && progress === undefined && !this.#isDisposed) await this.#open(file, { preserveFocus: true, line });
  }

  /** It's an ordinary edit, which Undo takes back. It only fits the file as it was checked. */
  async #fix(requirement: number): Promise<void> {
    this.check.compareWith(await this.#typedTexts());
    const { result, isStale } = this.check.state;
    const { place, rejection } = result?.requirements[requirement] ?? {};
    if (isStale || place === undefined || rejection?.fix === undefined) return;
    await this.#open(place.file, { preserveFocus: false, line: place.line });
    const document = await vscode.workspace.openTextDocument(host.uriOf(this.folder.files.pathOf(place.file)));
    // The offsets are those of a text with LF, and the document may have CRLF.
    const plain = document.getText().replaceAll('\r\n', '\n');
    const positionAt = (offset: number): vscode.Position => {
      const lines = plain.slice(0, offset).split('\n');
      return new vscode.Position(lines.length - 1, lines.at(-1)?.length ?? 0);
    };
    const edit = new vscode.WorkspaceEdit();
    for (const { start, end, text } of rejection.fix.changes)
      edit.replace(document.uri, new vscode.Range(positionAt(start), positionAt(end)), text);
    await vscode.workspace.applyEdit(edit);
  }

  async #open(
    path: string | undefined,
    options: { readonly preserveFocus: boolean; readonly line?: number | undefined },
  ): Promise<void> {
    if (path !== undefined) await showLessonFile(this.#parts.services, this.folder.files.pathOf(path), options);
  }

  /** It saves nothing, because a save may format the file while the learner types. */
  async #typedTexts(): Promise<LessonFolder> {
    const root = this.folder.files.folder;
    const pathOf = (uri: vscode.Uri): string =>
      host.path.relative(root, host.pathOf(uri)).replaceAll(host.path.sep, '/');
    const typed = documentsIn(root).flatMap((document) =>
      document.isDirty ? [[pathOf(document.uri), document.getText()] as const] : [],
    );
    return { ...(await this.folder.savedTexts()), ...Object.fromEntries(typed) };
  }
}
