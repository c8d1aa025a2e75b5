// The terminals with the shell of the simulated computer: opens them, keeps their history, and answers what they ask of
// the editor.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import { hasPath, sharedStorage, workspaceStorage } from '../host/places.ts';
import type { NamedPath, TerminalAnswer, TerminalChange, TerminalQuestion } from '../../lab-cluster/index.ts';
import type { MissingTerminal } from '../../webview/lesson/protocol.ts';
import type { AskForFile, EditorDownloads } from '../downloads/editor-downloads.ts';
import { loadEditorDownloads } from '../downloads/load-editor-downloads.ts';
import { Emitter } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { isOfCourse } from '../lessons/folder-paths.ts';
import type { Question } from '../notifications.ts';
import { readSetting } from '../settings.ts';
import type { Columns } from '../layout/editor-columns.ts';
import { terminalProfile } from '../window/registry.ts';
import { editCopy, editFile } from './edit-file.ts';
import { EditorFolder } from './editor-folder.ts';
import { RealFiles } from './real-files.ts';
import { ignoreFailure, ShellTerminal } from './shell-terminal.ts';
import { SHELL_IS_ACTIVE } from './terminal-keys.ts';

export interface TerminalPlace {
  /** The working folder. Without it: the workspace folder of the active file, or the first one. */
  readonly folder?: vscode.Uri | undefined;
  /** A new terminal opens as an editor in this column. Without it, in the panel. */
  readonly viewColumn?: vscode.ViewColumn;
  readonly preserveFocus?: boolean;
  /** In a new terminal, `vi` and `nano` draw in the terminal, whatever the setting says. */
  readonly editor?: 'terminal';
  /** Plain text that a new terminal shows above its first prompt. */
  readonly intro?: string | undefined;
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
  readonly activities: { readonly linkFolder: string | undefined };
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
  isUsed?: true;
  /** It was opened because the user's own terminal was busy. */
  isSpare?: boolean;
}

const HISTORY = 'terminalHistory';
/** A lesson must not read what the user has typed elsewhere, or leave its commands there. */
const LESSON_HISTORY = 'lessonTerminalHistory';
const MAX_HISTORY = 500;

export class Terminals implements vscode.Disposable {
  readonly #services: TerminalServices;
  readonly #open = new Map<number, OpenTerminal>();
  readonly #files: RealFiles;
  readonly #changes = new Emitter<void>();
  readonly #firstUses = new Emitter<void>();
  readonly #lines = new Emitter<FinishedLine>();
  readonly #paths = new Emitter<UsedPaths>();
  readonly #subscriptions: vscode.Disposable;
  #downloads: Promise<EditorDownloads> | undefined;
  #next = 1;
  /** Counts the workers, so that no answer reaches a later one. */
  #workers = 0;
  #isShellActive = false;

  /** The page sets it. */
  askForFile: AskForFile | undefined;
  /** Fires when the answer of `whyMissing` may have changed. */
  readonly onChange = this.#changes.event;
  /** Fires when a terminal gets its first key or script. */
  readonly onFirstUse = this.#firstUses.event;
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
        this.#endDownloads();
        this.#files.forgetWorker();
        this.#open.forEach(({ pty }) => pty.loseShell());
      }),
      vscode.window.onDidChangeActiveTerminal(() => this.#noteActive()),
      // VS Code does not call the pseudoterminal of a tab that it has refused to open.
      vscode.window.onDidCloseTerminal((closed) =>
        this.#open.forEach(({ pty: { tab } }) => tab === ptyOf(closed) && tab?.close()),
      ),
      vscode.workspace.onDidGrantWorkspaceTrust(() => this.#changes.fire()),
      vscode.window.registerTerminalProfileProvider(terminalProfile.id, {
        provideTerminalProfile: () => new vscode.TerminalProfile(newTabOf(this.#add(this.#defaultFolder()))),
      }),
    );
  }

  dispose(): void {
    this.#endDownloads();
    this.#subscriptions.dispose();
  }

  /** All callers wait for the same promise, so a cancellation cannot overtake its download. */
  loadDownloads(): Promise<EditorDownloads> {
    return (this.#downloads ??= Promise.resolve(loadEditorDownloads()).then(
      (Downloads) => new Downloads(sharedStorage(this.#services.extension), this.askForFile),
      (error: unknown) => {
        this.#downloads = undefined;
        throw error;
      },
    ));
  }

  #endDownloads(): void {
    this.#downloads?.then((downloads) => downloads.forgetWorker()).catch(() => undefined);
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

  /**
   * Runs the command of a button or a menu in an idle terminal, or else in a new one. Unlike a lesson's command, it is
   * never meant for the program or the remote shell that the user has started.
   */
  async runAction(script: string): Promise<void> {
    const folder = this.workingFolder;
    for (const open of this.#of(folder).toReversed()) {
      if (await open.pty.runIfIdle(script)) return this.#reveal(open, { preserveFocus: true });
    }
    const isSpare = this.#of(folder).length > 0;
    const added = Object.assign(this.#add(folder), { isSpare });
    this.#reveal(added, { preserveFocus: true });
    added.pty.run(script);
  }

  /** Undoes what the last command of any terminal did to real files. */
  undoFiles(): ReturnType<RealFiles['undo']> {
    return this.#files.undo();
  }

  /** Whether a terminal of the folder has a tab, which may still be opening. */
  has(folder: vscode.Uri): boolean {
    return this.#of(folder).some(({ pty }) => pty.tab !== undefined);
  }

  isUsed(folder: vscode.Uri): boolean {
    return this.#of(folder).some(({ isUsed }) => isUsed);
  }

  /** Whether the user can type into a terminal of the folder. */
  isReady(folder: vscode.Uri): boolean {
    return this.#of(folder).some(({ pty }) => pty.tab?.hasOpened === true);
  }

  /** Why the folder has no terminal. Undefined if it has one, or gets one without a question. */
  whyMissing(folder: vscode.Uri): MissingTerminal | undefined {
    if (this.isReady(folder)) return undefined;
    if (this.needsTrust) return 'untrusted';
    if (this.has(folder)) return undefined;
    return this.#of(folder).length > 0 ? 'hidden' : 'ended';
  }

  /**
   * Whether VS Code asks for trust before it opens a terminal, even one that runs no program. The question is older
   * than its setting.
   */
  get needsTrust(): boolean {
    if (vscode.workspace.isTrusted) return false;
    const isAllowed = vscode.workspace.getConfiguration().get<boolean>('terminal.integrated.allowInUntrustedWorkspace');
    return !(isAllowed ?? /^1\.10[0-5]\./.test(vscode.version));
  }

  /** Ends the shells of the folder, or all, and closes their tabs. */
  close(folder?: vscode.Uri): void {
    for (const open of folder === undefined ? [...this.#open.values()] : this.#of(folder)) {
      const terminal = terminalOf(open);
      open.pty.close();
      terminal?.dispose();
    }
  }

  #of(folder: vscode.Uri | undefined): readonly OpenTerminal[] {
    return [...this.#open.values()].filter((open) => String(open.folder) === String(folder));
  }

  #show({ folder = this.#defaultFolder(), editor, intro, ...place }: TerminalPlace): OpenTerminal {
    const withTab = this.#of(folder).filter((open) => terminalOf(open) !== undefined);
    // The next command of a lesson may be meant for the remote shell in the user's own terminal.
    const known = withTab.findLast(({ isSpare }) => isSpare !== true) ?? withTab.at(-1);
    const open = known ?? this.#hidden(folder) ?? this.#add(folder, editor);
    if (known === undefined && intro !== undefined) open.pty.print(intro);
    this.#reveal(open, place);
    return open;
  }

  #reveal(open: OpenTerminal, { viewColumn, preserveFocus = false }: TerminalPlace): void {
    const hasTab = terminalOf(open) !== undefined;
    if (!hasTab)
      open.created = vscode.window.createTerminal({
        ...newTabOf(open),
        location: viewColumn === undefined ? vscode.TerminalLocation.Panel : { viewColumn, preserveFocus },
      });
    if (hasTab || viewColumn === undefined) terminalOf(open)?.show(preserveFocus);
  }

  /** The shell that has outlived its tab. */
  #hidden(folder: vscode.Uri | undefined): OpenTerminal | undefined {
    return this.#of(folder).find(({ pty }) => pty.tab === undefined);
  }

  #add(
    folder: vscode.Uri | undefined,
    editor = readSetting(vscode.workspace.getConfiguration(), 'kubelab.terminal.editor'),
  ): OpenTerminal {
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
      isAlone: () => this.#of(folder).length === 1,
      onTab: () => this.#changes.fire(),
      onType: () => {
        if (open.isUsed) return;
        open.isUsed = true;
        this.#firstUses.fire();
      },
      onClose: () => {
        this.#open.delete(number);
        this.#changes.fire();
      },
    });
    const open: OpenTerminal = { pty, folder, history };
    this.#open.set(number, open);
    return open;
  }

  #noteActive(): void {
    const pty = ptyOf(vscode.window.activeTerminal);
    const isShellActive = pty !== undefined && 'hasShell' in pty && pty.hasShell === true;
    if (isShellActive !== this.#isShellActive)
      void vscode.commands.executeCommand('setContext', SHELL_IS_ACTIVE, isShellActive);
    this.#isShellActive = isShellActive;
  }

  #history(key: string): readonly string[] {
    const saved = this.#services.extension.workspaceState.get(key);
    return Array.isArray(saved) ? saved.filter((line) => typeof line === 'string') : [];
  }

  #take(number: number, change: TerminalChange): void {
    const open = this.#open.get(number);
    if (change.type === 'question') return void this.#reply(change.number, change.question, open);
    if (change.type === 'paths') return open?.folder && this.#paths.fire({ folder: open.folder, paths: change.paths });
    if (change.type === 'applied') return;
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
    if (question.type === 'show') return show(question.service);
    if (question.type === 'download') return { download: await (await this.loadDownloads()).download(question) };
    if (question.type === 'cancelDownload') {
      (await this.loadDownloads()).cancel(question.id);
      return {};
    }
    if (question.type === 'undo')
      return open === undefined ? {} : this.#files.undo({ folder: open.folder?.toString() });
    if (question.type === 'editFile' && (await this.#files.isReal(question.folder, question.path))) {
      await editFile(vscode.Uri.joinPath(vscode.Uri.parse(question.folder), question.path), await columns.forFiles());
      return {};
    }
    const name = question.type === 'editFile' ? posix.basename(question.path) : question.name;
    return {
      content: await editCopy(
        extension.globalStorageUri,
        { name, content: question.content },
        await columns.forFiles(),
      ),
    };
  }

  #defaultFolder(): vscode.Uri | undefined {
    const { linkFolder } = this.#services.activities;
    return linkFolder === undefined ? workspaceFolder() : host.uriOf(linkFolder);
  }

  #isLesson(folder: vscode.Uri | undefined): boolean {
    return folder !== undefined && hasPath(folder) && isOfCourse(this.#services.extension, host.pathOf(folder));
  }
}

/** Only a host with ports can show a Service in the browser. */
async function show(service: object | undefined): Promise<TerminalAnswer> {
  if (service === undefined) await vscode.commands.executeCommand('kubelab.openClusterView');
  else if (!host.hasPorts || !vscode.workspace.isTrusted) return {};
  else await vscode.commands.executeCommand('kubelab.openService', { plural: 'services', ...service });
  return { report: [] };
}

function nameOf(folder: vscode.Uri): string {
  return posix.basename(folder.path);
}

function workspaceFolder(): vscode.Uri | undefined {
  const active = vscode.window.activeTextEditor?.document.uri;
  return ((active && vscode.workspace.getWorkspaceFolder(active)) ?? vscode.workspace.workspaceFolders?.[0])?.uri;
}

function newTabOf({ pty }: OpenTerminal): vscode.ExtensionTerminalOptions {
  // VS Code cannot restore the shell in a later window.
  return {
    name: terminalProfile.title,
    pty: pty.createTab(),
    iconPath: new vscode.ThemeIcon(terminalProfile.icon),
    isTransient: true,
  };
}

function terminalOf({ pty: { tab }, created }: OpenTerminal): vscode.Terminal | undefined {
  return tab && (created ?? vscode.window.terminals.find((terminal) => ptyOf(terminal) === tab));
}

function ptyOf(terminal: vscode.Terminal | undefined): vscode.Pseudoterminal | undefined {
  return terminal !== undefined && 'pty' in terminal.creationOptions ? terminal.creationOptions.pty : undefined;
}
