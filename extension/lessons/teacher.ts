// The commands for teachers: create a lesson in the workspace, record one from what they do, and check one.
import type { Steps } from '../activity/destination.ts';
import { vscode } from '../vscode.ts';
import { host } from '#host';
import type { LessonFolder, ReleaseChoice } from '../../lab-cluster/index.ts';
import { counted } from '../../webview/lesson/protocol.ts';
import { showInformation, showWarning } from '../notifications.ts';
import { portableName } from '../terminal/file-names.ts';
import { type Catalog, type CatalogEntry, lessonFile } from './catalog.ts';
import { filesOfLine, readLessonFolder } from './folder-files.ts';
import { isInside } from './folder-paths.ts';
import { lessonTemplate } from './lesson-template.ts';
import { LessonWorker } from './lesson-worker.ts';
import { saveFiles } from './open-files.ts';
import { Recording } from './recording.ts';
import type { CourseServices } from './services.ts';

interface Recorder {
  readonly title: string;
  readonly root: vscode.Uri;
  readonly recording: Recording;
  readonly choice: ReleaseChoice;
  readonly item: vscode.StatusBarItem;
  readonly subscriptions: vscode.Disposable;
}

export class Teacher implements vscode.Disposable {
  readonly #services: CourseServices;
  readonly #catalog: Catalog;
  /** A check takes seconds, and the lessons stay readable meanwhile. */
  readonly #worker: LessonWorker;
  #recorder: Recorder | undefined;
  /** Reading files takes time, and the commands must keep their order. */
  #queue = Promise.resolve();

  constructor(services: CourseServices, catalog: Catalog, workerFile: string) {
    this.#services = services;
    this.#catalog = catalog;
    this.#worker = new LessonWorker(workerFile);
  }

  /** Asks the user for the titles that the caller does not give. */
  async create(givenTitle?: string): Promise<void> {
    const root = workspaceRoot();
    const title = givenTitle ?? (await askTitle('New lesson', 'Lesson title'));
    if (title !== undefined) await this.#write(root, title, lessonTemplate(title));
  }

  async record(givenTitle?: string, givenTask?: string): Promise<void> {
    const { activities } = this.#services;
    const root = workspaceRoot();
    activities.assertMayLeave();
    const title = givenTitle ?? (await askTitle('Record a lesson', 'Lesson title'));
    const task =
      title === undefined ? undefined : (givenTask ?? (await askTitle('Record a lesson', 'Title of the first task')));
    if (title === undefined || task === undefined) return;
    const steps: Steps = {
      start: () => this.#services.starter.start('lesson-cluster', { afresh: true }),
      arrange: async (started) => (await started) && this.#beginRecording(root, title, task),
    };
    await activities.go(() => ({ to: { kind: 'recording' }, mode: 'start', prepare: () => steps }));
  }

  async #beginRecording(root: vscode.Uri, title: string, task: string): Promise<void> {
    const { terminals, sentManifests } = this.#services;
    const { choice } = await this.#services.kubernetes.forNewCluster();
    const recording = new Recording();
    const item = vscode.window.createStatusBarItem('kubelab.recording', vscode.StatusBarAlignment.Left, 14);
    Object.assign(item, {
      name: 'Kubelab: recording',
      command: 'kubelab.recordNextTask',
      tooltip: 'Begin the next task, or stop recording',
    });
    const subscriptions = vscode.Disposable.from(
      item,
      sentManifests.event(
        ({ verb, source, text, isAccepted }) =>
          isAccepted && this.#add(() => recording.addManifests(verb, source, text)),
      ),
      terminals.onLine(({ line, exitCode, folder = root }) => {
        if (exitCode === 0 && line.trim() !== '')
          this.#add(async () => recording.addLine(line, await filesOfLine(host.pathOf(folder), line)));
      }),
    );
    this.#recorder = { title, root, recording, choice, item, subscriptions };
    this.#add(() => recording.beginTask(task));
    void vscode.commands.executeCommand('setContext', 'kubelab.recording', true);
    await terminals.open({ folder: root });
  }

  async nextTask(givenTitle?: string): Promise<void> {
    const recorder = this.#recorder;
    if (recorder === undefined) return;
    const choices = ['Begin the next task', 'Stop, and write the lesson'];
    const choice =
      givenTitle === undefined
        ? await vscode.window.showQuickPick(choices, { title: `Recording ${recorder.title}` })
        : choices[0];
    if (choice === choices[1]) return this.stop();
    const title =
      choice === undefined ? undefined : (givenTitle ?? (await askTitle('Record a lesson', 'Title of the next task')));
    if (title !== undefined) this.#add(() => recorder.recording.beginTask(title));
  }

  async stop(): Promise<void> {
    if (this.#recorder === undefined) return;
    await this.#queue;
    const { title, root, recording, choice } = this.#recorder;
    const { steps, files } = recording;
    if (steps.length === 0) {
      void showInformation('The recording had no commands, so no lesson was written.');
    } else {
      // If this fails, the recording goes on, so that nothing is lost.
      const text = await this.#withProgress('Writing the lesson', () =>
        this.#worker.call('draftLesson', { title, steps, files, ...choice }),
      );
      if (text === undefined) return;
      const own = Object.entries(files).map(([name, content]) => [`files/${name}`, content] as const);
      await this.#write(root, title, { [lessonFile]: text, ...Object.fromEntries(own) });
    }
    this.#recorder?.subscriptions.dispose();
    this.#recorder = undefined;
    this.#services.activities.note({ kind: 'scratch', shelf: 'lesson-cluster' });
    void vscode.commands.executeCommand('setContext', 'kubelab.recording', false);
  }

  /** `target`: the id of a lesson, or the path of one of its files. Without it, the lesson of the active editor. */
  async find(title: string, target = activePath()): Promise<CatalogEntry | undefined> {
    await this.#catalog.scan();
    return (
      this.#catalog.workspace.findLast(({ id, folder }) => id === target || isInside(folder, target)) ??
      this.#pick(title)
    );
  }

  async check(target?: string): Promise<void> {
    const entry = await this.find('Check a lesson', target);
    if (entry === undefined) return;
    await saveFiles(entry.folder);
    const folder = await readLessonFolder(entry.folder);
    const result = await this.#withProgress('Checking the lesson', () => this.#worker.call('checkLesson', { folder }));
    if (result === undefined) return;
    await this.#catalog.noteCheck(entry.id, result);
    const { problems, warnings } = result;
    const counts = [
      problems.length > 0 && counted(problems.length, 'problem'),
      warnings.length > 0 && counted(warnings.length, 'warning'),
    ].filter((count) => count !== false);
    if (counts.length > 0) {
      void showWarning(`The lesson has ${counts.join(' and ')}.`);
      await vscode.commands.executeCommand('workbench.actions.view.problems');
    } else {
      void showInformation(
        'The lesson works: tasks start unsolved, the solutions pass, and each mistake gets its hint.',
      );
    }
  }

  dispose(): void {
    this.#recorder?.subscriptions.dispose();
    this.#worker.dispose();
  }

  async #pick(title: string): Promise<CatalogEntry | undefined> {
    const { workspace } = this.#catalog;
    if (workspace.length === 0)
      throw new Error(
        `The workspace has no folder with a ${lessonFile}. “Kubelab: More Commands… > New Lesson” creates one.`,
      );
    const items = workspace.map((entry) => ({
      label: entry.title,
      description: vscode.workspace.asRelativePath(host.uriOf(entry.folder)),
      entry,
    }));
    return workspace.length === 1 ? workspace[0] : (await vscode.window.showQuickPick(items, { title }))?.entry;
  }

  #add(change: () => void | Promise<void>): void {
    this.#queue = this.#queue.then(change).then(() => {
      if (this.#recorder === undefined) return;
      const { item, recording } = this.#recorder;
      item.text = `$(record) Recording task ${recording.task}: ${counted(recording.commandCount, 'command')}`;
      item.show();
    });
  }

  /** Returns undefined if the user cancels. */
  #withProgress<T>(title: string, work: () => Promise<T>): Thenable<T | undefined> {
    return vscode.window.withProgress(
      { location: vscode.ProgressLocation.Notification, title, cancellable: true },
      (_, token) => {
        token.onCancellationRequested(() => this.#worker.dispose());
        return work().catch((error: unknown) =>
          token.isCancellationRequested ? undefined : Promise.reject(error as Error),
        );
      },
    );
  }

  /** Writes into a new folder, so that no file is replaced. */
  async #write(root: vscode.Uri, title: string, files: LessonFolder): Promise<void> {
    const name = portableName((title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['lesson']).join('-').slice(0, 60));
    let folder = vscode.Uri.joinPath(root, name);
    for (let number = 2; await host.files.exists(host.pathOf(folder)); number += 1)
      folder = vscode.Uri.joinPath(root, `${name}-${number}`);
    for (const [file, text] of Object.entries(files)) {
      await vscode.workspace.fs.writeFile(vscode.Uri.joinPath(folder, file), new TextEncoder().encode(text));
    }
    await this.#catalog.scan();
    await vscode.window.showTextDocument(vscode.Uri.joinPath(folder, lessonFile), {
      viewColumn: await this.#services.columns.forFiles(),
    });
  }
}

function activePath(): string {
  const uri = vscode.window.activeTextEditor?.document.uri;
  return uri === undefined ? '' : host.pathOf(uri);
}

function workspaceRoot(): vscode.Uri {
  const root = vscode.workspace.workspaceFolders?.[0]?.uri;
  if (root === undefined) throw new Error('Open a folder first. The lesson will be created inside it.');
  return root;
}

async function askTitle(title: string, prompt: string): Promise<string | undefined> {
  const validateInput = (text: string): string | undefined => (text.trim() === '' ? 'Type a title.' : undefined);
  return (await vscode.window.showInputBox({ title, prompt, validateInput, ignoreFocusOut: true }))?.trim();
}
