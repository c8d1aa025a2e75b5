// Carries the learner's progress and work to another computer as a file. An import only adds, so importing a file twice
// changes nothing.
import { host } from '#host';
import { decodeText } from '../../../lab-cluster/base/text/file-text.ts';
import { counted, listed } from '../../../lab-cluster/base/text/phrases.ts';
import { withoutCopied } from '../../../lab-cluster/features/hand-in/privacy/sent-images.ts';
import { nameOf } from '../../../lab-cluster/features/paths/course-index.ts';
import { textOf } from '../../lab/errors.ts';
import { showError, showInformation, showWarning } from '../../notifications.ts';
import { vscode } from '../../vscode.ts';
import { importProject } from '../milestones/project-transfer.ts';
import { collectProgress, collectProjects, type HiddenFiles, hiddenFilesInSentImages } from './collect-progress.ts';
import { keepImportedLessons } from './imported-lessons.ts';
import { progressFileText, readProgressFile } from './progress-file.ts';
import type { TransferParts } from './transfer-parts.ts';

const MAX_FILE_MEGABYTES = 100;
export const MAX_FILE_BYTES = MAX_FILE_MEGABYTES * 1_000_000;
const filters = { 'Course progress': ['json'] };
const HOW_TO_LOAD = 'On the other computer, click “Load your progress” at the bottom of Home.';
const KEEP_PRIVATE =
  'Keep the file private, because it holds your commands and any Secrets that you created in the course.';
const INCLUDE_HIDDEN = 'Include Hidden Files';
const TOO_LARGE = 'Your project is too large for it, so get that under “Your files” in a milestone.';

export class ProgressTransfer implements vscode.Disposable {
  readonly #parts: TransferParts;
  readonly #subscription: vscode.Disposable;

  constructor(parts: TransferParts) {
    const { home } = parts;
    const showProblem = (error: unknown): void => home.post({ notice: textOf(error) });
    this.#parts = parts;
    this.#subscription = home.panel.onMessage(({ type }) => {
      if (type === 'exportProgress') this.exportFile().catch(showProblem);
      else if (type === 'importProgress') this.importFile().catch(showProblem);
    });
  }

  /** Without `target`, asks the user for the file. */
  async exportFile(target?: vscode.Uri): Promise<void> {
    const defaultUri = vscode.Uri.joinPath(host.homeFolder(), 'kubelab-progress.json');
    const uri =
      target ?? (await vscode.window.showSaveDialog({ title: 'Export course progress', defaultUri, filters }));
    if (uri !== undefined) await this.#export(uri, 'leave out');
  }

  /** A progress file without the projects. */
  async fileText(): Promise<string> {
    return progressFileText((await collectProgress(this.#parts)).file);
  }

  /** Without `source`, asks the user for the file. */
  async importFile(source?: vscode.Uri): Promise<void> {
    const { services, progress, handIns, home } = this.#parts;
    const uri = source ?? (await vscode.window.showOpenDialog({ title: 'Import course progress', filters }))?.[0];
    if (uri === undefined) return;
    const isTooLarge = (await vscode.workspace.fs.stat(uri)).size > MAX_FILE_BYTES;
    if (isTooLarge) throw new Error(`The file was not imported, because it is larger than ${MAX_FILE_MEGABYTES} MB.`);
    const imported = readProgressFile(decodeText(await vscode.workspace.fs.readFile(uri), uri.path), host.platform);
    if (typeof imported === 'string') throw new Error(`The file was not imported, because ${imported}.`);
    const { records, attempts, works, solutions, projects } = imported;
    const own = await handIns.allWork([...works.keys()]);
    // The work comes first, so that a full disk never leaves a passed lesson without it.
    await handIns.works.join(works);
    handIns.solutions.join(solutions);
    await progress.join(imported);
    const unfinished = await keepImportedLessons(this.#parts, works, own.works);
    const more = attempts.length === 0 ? '' : `, with ${counted(attempts.length, 'attempt')}`;
    const sentences = [`Loaded your progress in ${counted(Math.max(records.size, works.size), 'lesson')}${more}.`];
    if (unfinished > 0) sentences.push(continuesText(unfinished));
    for (const project of projects) sentences.push(await importProject(services.extension, project));
    home.post({ notice: null });
    handIns.refresh();
    void showInformation(sentences.join(' '));
  }

  dispose(): void {
    this.#subscription.dispose();
  }

  async #export(uri: vscode.Uri, hiddenFiles: HiddenFiles): Promise<void> {
    const { file, unreadableSteps, uncheckedSteps } = await collectProgress(this.#parts);
    const { projects, unreadPaths } = await collectProjects(this.#parts, file.works, hiddenFiles);
    const whole = new TextEncoder().encode(progressFileText({ ...file, projects }));
    const fits = projects.length === 0 || whole.length <= MAX_FILE_BYTES;
    await vscode.workspace.fs.writeFile(uri, fits ? whole : new TextEncoder().encode(progressFileText(file)));
    const saved =
      projects.length > 0 && fits
        ? 'Your progress is saved, with the files of your project.'
        : 'Your progress is saved.';
    const inImages = hiddenFilesInSentImages(file);
    const absent = withoutCopied(unreadPaths, inImages);
    const hasLeftOut = fits && unreadPaths.length > 0;
    const gaps = [
      ...(fits ? [] : [TOO_LARGE]),
      ...(fits && absent.length > 0
        ? [`It leaves out ${listed(absent)}, because hidden files can hold passwords.`]
        : []),
      ...(inImages.length > 0 ? [`An image in it still contains ${listed(inImages)}, which your work may read.`] : []),
      ...(unreadableSteps.length > 0
        ? [`It lacks your work on ${counted(unreadableSteps.length, 'step')}, which could not be read.`]
        : []),
      ...(uncheckedSteps.length > 0 ? [uncheckedText(uncheckedSteps)] : []),
    ];
    const show = gaps.length === 0 ? showInformation : showWarning;
    void show([saved, HOW_TO_LOAD, KEEP_PRIVATE, ...gaps].join(' '), ...(hasLeftOut ? [INCLUDE_HIDDEN] : [])).then(
      (choice) => choice && this.#export(uri, 'include').catch((error: unknown) => showError(textOf(error))),
    );
  }
}

function continuesText(lessons: number): string {
  if (lessons === 1) return 'Your unfinished lesson continues where you left it, with your own files and cluster.';
  return `Your ${lessons} unfinished lessons continue where you left them, with your own files and clusters.`;
}

function uncheckedText(steps: readonly string[]): string {
  const advice = 'To be sure, open the folder with your teacher’s lessons and save your progress again.';
  return `Your work on ${listed(steps.map(nameOf))} may lack hidden files that your teacher needs to grade it. ${advice}`;
}
