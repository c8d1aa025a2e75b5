// The terminals with the shell of the simulated computer: opens them, keeps their history, and answers what they ask of the editor.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import { globalStorage, hasPath, workspaceStorage } from '../host/places.ts';
import type { NamedPath, TerminalAnswer, TerminalChange, TerminalQuestion } from '../../lab-cluster/index.ts';
import { Emitter } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { isInside, lessonsFolder } from '../lessons/folder-paths.ts';
import type { Question } from '../notifications.ts';
import { readSetting } from '../settings.ts';
import type { Columns } from '../views/editor-columns.ts';
import { terminalProfile } from '../views/registry.ts';
import { editCopy, editFile } from './edit-file.ts';
import { EditorFolder } from './editor-folder.ts';
import { EDITOR_IN_TERMINAL } from './editor-keys.ts';
import { RealFiles } from './real-files.ts';
import { ignoreFailure, ShellTerminal } from './shell-terminal.ts';

export interface TerminalPlace {
  /** The working folder. Without it: the workspace folder of the active file, or the first one. */
  readonly folder?: vscode.Uri | undefined;
  /** A new terminal opens as an editor in this column. Without it, in the panel. */
  readonly viewColumn?: vscode.ViewColumn;
  readonly preserveFocus?: boolean;
  /** In a new terminal, `vi` and `nano` draw in the terminal, whatever the setting says. */
  readonly editor?: 'terminal';
}

export interface FinishedLine {
  /** With a here-document or a loop, it has several lines. */
  readonly line: string;
  readonly exitCode: number;
  readonly folder: vscode.Uri | undefined;
}

export interface UsedPaths {
  /** Where the relative paths begin. */
  readonly folder: vscode.Uri;
  readonly paths: readonly NamedPath[];
}

export interface TerminalServices {
  readonly extension: vscode.ExtensionContext;
  readonly lab: LabClient;
  readonly columns: Pick<Columns, 'forFiles'>;
  readonly keeper: { readonly linkFolder: string | undefined };
  readonly ensureCluster: () => Promise<boolean>;
  readonly confirm: (question: Question) => Promise<boolean>;
}

interface OpenTerminal {
  readonly pty: ShellTerminal;
  readonly folder: vscode.Uri | undefined;
  /** The key of its history. */
  readonly history: string;
  /** Undefined if VS Code has created it from the profile. */
  created?: vscode.Terminal;
}

const HISTORY = 'terminalHistory';
/** A lesson must not read what the user has typed elsewhere, or leave its commands there. */
const LESSON_HISTORY = 'lessonTerminalHistory';
const MAX_HISTORY = 500;

export class Terminals implements vscode.Disposable {
  readonly #services: TerminalServices;
  readonly #open = new Map<number, OpenTerminal>();
  readonly #files: RealFiles;
  readonly #lines = new Emitter<FinishedLine>();
  readonly #paths = new Emitter<UsedPaths>();
  readonly #subscriptions: vscode.Disposable;
  #next = 1;
  /** Counts the workers, so that no answer reaches a later one. */
  #workers = 0;
  #hasEditor = false;

  /** Fires when a typed command has ended, and its changes are in the workspace. */
  readonly onLine = this.#lines.event;
  /** Fires when a program in a terminal has used files or folders. */
  readonly onPaths = this.#paths.event;

  constructor(services: TerminalServices) {
    const { lab, extension, confirm } = services;
    this.#services = services;
    this.#files = new RealFiles({
      undoStorage: host.path.join(workspaceStorage(extension), 'terminal-undo'),
      open: (key) => new EditorFolder(vscode.Uri.parse(key)),
      nameOf: (key) => nameOf(vscode.Uri.parse(key)),
      isLesson: (key) => this.#isLesson(vscode.Uri.parse(key)),
      isTrusted: () => vscode.workspace.isTrusted,
      confirm,
    });
    this.#subscriptions = vscode.Disposable.from(
      lab.onTerminal(({ terminal, change }) => this.#take(terminal, change)),
      lab.onNewCluster(() => this.#open.forEach(({ pty }) => pty.regainShell())),
      lab.onState((state) => {
        if (state !== null) return;
        this.#workers++;
        this.#files.forgetWorker();
        this.#open.forEach(({ pty }) => pty.loseShell());
      }),
      vscode.window.onDidChangeActiveTerminal(() => this.#noteEditor()),
      vscode.window.registerTerminalProfileProvider(terminalProfile.id, {
        provideTerminalProfile: () => new vscode.TerminalProfile(optionsOf(this.#add(this.#defaultFolder()))),
      }),
    );
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  /** That of the newest terminal, or else that of a new one. */
  get workingFolder(): vscode.Uri | undefined {
    return [...this.#open.values()].at(-1)?.folder ?? this.#defaultFolder();
  }

  /** Shows the terminal of the folder, and opens one if there is none. It starts the cluster if none runs. */
  async open(place: TerminalPlace = {}): Promise<void> {
    this.#show(place);
    await this.#services.ensureCluster();
  }

  /** Types the lines into the terminal of the folder. Without a folder, into the newest terminal. */
  run(script: string, place: TerminalPlace = {}): void {
    const folder = place.folder ?? [...this.#open.values()].at(-1)?.folder;
    this.#show({ preserveFocus: true, ...place, folder }).pty.run(script);
  }

  /** Undoes what the last command of any terminal did to real files. */
  undoFiles(): ReturnType<RealFiles['undo']> {
    return this.#files.undo();
  }

  has(folder: vscode.Uri): boolean {
    return [...this.#open.values()].some((open) => String(open.folder) === String(folder));
  }

  /** Closes the terminals of the folder, or all. */
  close(folder?: vscode.Uri): void {
    for (const open of [...this.#open.values()]) {
      if (folder !== undefined && String(open.folder) !== String(folder)) continue;
      open.pty.close();
      terminalOf(open)?.dispose();
    }
  }

  #show({ folder = this.#defaultFolder(), viewColumn, preserveFocus = false, editor }: TerminalPlace): OpenTerminal {
    const known = [...this.#open.values()].findLast((open) => String(open.folder) === String(folder) && terminalOf(open) !== undefined);
    const open = known ?? this.#add(folder, editor);
    if (known === undefined)
      open.created = vscode.window.createTerminal({
        ...optionsOf(open),
        location: viewColumn === undefined ? vscode.TerminalLocation.Panel : { viewColumn, preserveFocus },
      });
    if (known !== undefined || viewColumn === undefined) terminalOf(open)?.show(preserveFocus);
    return open;
  }

  #add(folder: vscode.Uri | undefined, editor = readSetting(vscode.workspace.getConfiguration(), 'kubelab.terminal.editor')): OpenTerminal {
    const { lab, ensureCluster } = this.#services;
    const number = this.#next++;
    const isLesson = this.#isLesson(folder);
    const history = isLesson ? LESSON_HISTORY : HISTORY;
    const pty = new ShellTerminal({
      number,
      lab,
      ensureCluster,
      editor,
      folder: folder && { key: String(folder), name: nameOf(folder), isLesson },
      history: () => this.#history(history),
      onScreen: () => this.#noteEditor(),
      onClose: () => void this.#open.delete(number),
    });
    const open = { pty, folder, history };
    this.#open.set(number, open);
    return open;
  }

  /** A program in a terminal of the real computer must not change the keys. */
  #noteEditor(): void {
    const { activeTerminal } = vscode.window;
    const hasEditor = [...this.#open.values()].some((open) => open.pty.hasEditor && [undefined, terminalOf(open)].includes(activeTerminal));
    if (hasEditor !== this.#hasEditor) void vscode.commands.executeCommand('setContext', EDITOR_IN_TERMINAL, hasEditor);
    this.#hasEditor = hasEditor;
  }

  #history(key: string): readonly string[] {
    const saved = this.#services.extension.workspaceState.get(key);
    return Array.isArray(saved) ? saved.filter((line) => typeof line === 'string') : [];
  }

  #take(number: number, change: TerminalChange): void {
    const open = this.#open.get(number);
    if (change.type === 'question') return void this.#reply(change.number, change.question, open);
    if (change.type === 'paths') return open?.folder && this.#paths.fire({ folder: open.folder, paths: change.paths });
    if (change.type !== 'line') return open?.pty.show(change);
    const { line, exitCode } = change;
    if (open === undefined) return;
    const lines = [...this.#history(open.history), ...line.split('\n')].filter(
      (each, at, all) => each.trim() !== '' && each !== all[at - 1],
    );
    void this.#services.extension.workspaceState.update(open.history, lines.slice(-MAX_HISTORY));
    this.#lines.fire({ line, exitCode, folder: open.folder });
  }

  async #reply(number: number, question: TerminalQuestion, open: OpenTerminal | undefined): Promise<void> {
    const worker = this.#workers;
    const answer = await this.#answer(question, open).catch((error: unknown) => ({ problems: [textOf(error)] }));
    if (worker !== this.#workers) return;
    if (question.type.startsWith('edit') && open !== undefined) terminalOf(open)?.show();
    ignoreFailure(this.#services.lab.call('answerTerminal', { question: number, ...answer }));
  }

  async #answer(question: TerminalQuestion, open: OpenTerminal | undefined): Promise<TerminalAnswer> {
    const { extension, columns } = this.#services;
    if (question.type === 'sync') return this.#files.sync(question);
    if (question.type === 'undo') return open === undefined ? {} : this.#files.undo({ folder: open.folder?.toString() });
    if (question.type === 'editFile' && (await this.#files.isReal(question.folder, question.path))) {
      await editFile(vscode.Uri.joinPath(vscode.Uri.parse(question.folder), question.path), await columns.forFiles());
      return {};
    }
    const name = question.type === 'editFile' ? posix.basename(question.path) : question.name;
    return { content: await editCopy(extension.globalStorageUri, { name, content: question.content }, await columns.forFiles()) };
  }

  #defaultFolder(): vscode.Uri | undefined {
    const { linkFolder } = this.#services.keeper;
    return linkFolder === undefined ? workspaceFolder() : host.uriOf(linkFolder);
  }

  #isLesson(folder: vscode.Uri | undefined): boolean {
    return folder !== undefined && hasPath(folder) && isInside(lessonsFolder(globalStorage(this.#services.extension)), host.pathOf(folder));
  }
}

function nameOf(folder: vscode.Uri): string {
  return posix.basename(folder.path);
}

function workspaceFolder(): vscode.Uri | undefined {
  const active = vscode.window.activeTextEditor?.document.uri;
  return ((active && vscode.workspace.getWorkspaceFolder(active)) ?? vscode.workspace.workspaceFolders?.[0])?.uri;
}

function optionsOf({ pty }: OpenTerminal): vscode.ExtensionTerminalOptions {
  // VS Code cannot restore the shell in a later window.
  return { name: terminalProfile.title, pty, iconPath: new vscode.ThemeIcon(terminalProfile.icon), isTransient: true };
}

function terminalOf({ pty, created }: OpenTerminal): vscode.Terminal | undefined {
  return created ?? vscode.window.terminals.find(({ creationOptions }) => 'pty' in creationOptions && creationOptions.pty === pty);
}
