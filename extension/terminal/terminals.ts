// The terminals with the shell of the simulated computer: opens them, keeps their history, and answers what they ask of the editor.
import { posix } from 'node:path';
import { vscode } from '../vscode.ts';
import type { TerminalAnswer, TerminalChange, TerminalQuestion } from '../../lab-cluster/index.ts';
import { Emitter } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import type { Lab } from '../lab/lab.ts';
import type { EditorColumns } from '../views/editor-columns.ts';
import { terminalProfile } from '../views/registry.ts';
import { editCopy, editFile } from './edit-file.ts';
import { FolderReader } from './folder-reader.ts';
import { uriInside, writeChanges } from './folder-writer.ts';
import { ignoreFailure, ShellTerminal } from './shell-terminal.ts';

export interface TerminalPlace {
  /** The working folder. Without it: the workspace folder of the active file, or the first one. */
  readonly folder?: vscode.Uri | undefined;
  /** A new terminal opens as an editor in this column. Without it, in the panel. */
  readonly viewColumn?: vscode.ViewColumn;
  readonly preserveFocus?: boolean;
}

export interface FinishedLine {
  /** With a here-document or a loop, it has several lines. */
  readonly line: string;
  readonly exitCode: number;
  readonly folder: vscode.Uri | undefined;
}

export interface TerminalServices {
  readonly extension: vscode.ExtensionContext;
  readonly lab: Lab;
  readonly columns: Pick<EditorColumns, 'forFiles'>;
  readonly ensureCluster: () => Promise<boolean>;
}

interface OpenTerminal {
  readonly pty: ShellTerminal;
  readonly folder: vscode.Uri | undefined;
  /** Undefined if VS Code has created it from the profile. */
  created?: vscode.Terminal;
}

const HISTORY = 'terminalHistory';
const MOST_HISTORY = 500;

export class Terminals implements vscode.Disposable {
  readonly #services: TerminalServices;
  readonly #open = new Map<number, OpenTerminal>();
  readonly #folders = new Map<string, { readonly root: vscode.Uri; readonly reader: FolderReader }>();
  readonly #lines = new Emitter<FinishedLine>();
  readonly #subscriptions: vscode.Disposable;
  #next = 1;
  /** Counts the workers, so that no answer reaches a later one. */
  #workers = 0;

  /** Fires when a typed command has ended, and its changes are in the workspace. */
  readonly onLine = this.#lines.event;

  constructor(services: TerminalServices) {
    const { lab } = services;
    this.#services = services;
    this.#subscriptions = vscode.Disposable.from(
      lab.onTerminal(({ terminal, change }) => this.#take(terminal, change)),
      lab.onNewCluster(() => this.#open.forEach(({ pty }) => pty.regainShell())),
      lab.onState((state) => {
        if (state !== null) return;
        this.#workers++;
        this.#open.forEach(({ pty }) => pty.loseShell());
      }),
      vscode.window.registerTerminalProfileProvider(terminalProfile.id, {
        provideTerminalProfile: () => new vscode.TerminalProfile(optionsOf(this.#add(defaultFolder()))),
      }),
    );
  }

  dispose(): void {
    this.#subscriptions.dispose();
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

  /** Closes the terminals of the folder, or all. */
  close(folder?: vscode.Uri): void {
    for (const open of [...this.#open.values()]) {
      if (folder !== undefined && String(open.folder) !== String(folder)) continue;
      open.pty.close();
      terminalOf(open)?.dispose();
    }
  }

  #show({ folder = defaultFolder(), viewColumn, preserveFocus = false }: TerminalPlace): OpenTerminal {
    const known = [...this.#open.values()].findLast((open) => String(open.folder) === String(folder) && terminalOf(open) !== undefined);
    const open = known ?? this.#add(folder);
    if (known === undefined)
      open.created = vscode.window.createTerminal({
        ...optionsOf(open),
        location: viewColumn === undefined ? vscode.TerminalLocation.Panel : { viewColumn, preserveFocus },
      });
    if (known !== undefined || viewColumn === undefined) terminalOf(open)?.show(preserveFocus);
    return open;
  }

  #add(folder: vscode.Uri | undefined): OpenTerminal {
    const { lab, ensureCluster } = this.#services;
    const number = this.#next++;
    const key = String(folder);
    if (folder !== undefined && !this.#folders.has(key)) this.#folders.set(key, { root: folder, reader: new FolderReader(folder) });
    const pty = new ShellTerminal({
      number,
      lab,
      ensureCluster,
      folder: folder && { key, name: posix.basename(folder.path) },
      history: () => this.#history,
      onClose: () => void this.#open.delete(number),
    });
    const open = { pty, folder };
    this.#open.set(number, open);
    return open;
  }

  get #history(): readonly string[] {
    const saved = this.#services.extension.workspaceState.get(HISTORY);
    return Array.isArray(saved) ? saved.filter((line) => typeof line === 'string') : [];
  }

  #take(number: number, change: TerminalChange): void {
    const open = this.#open.get(number);
    if (change.type === 'question') return void this.#reply(change.number, change.question, open);
    if (change.type !== 'line') return open?.pty.show(change);
    const { line, exitCode } = change;
    const lines = [...this.#history, ...line.split('\n')].filter((each, at, all) => each.trim() !== '' && each !== all[at - 1]);
    void this.#services.extension.workspaceState.update(HISTORY, lines.slice(-MOST_HISTORY));
    this.#lines.fire({ line, exitCode, folder: open?.folder });
  }

  async #reply(number: number, question: TerminalQuestion, open: OpenTerminal | undefined): Promise<void> {
    const worker = this.#workers;
    const answer = await this.#answer(question).catch((error: unknown) => ({ problems: [textOf(error)] }));
    if (worker !== this.#workers) return;
    if (question.type !== 'sync' && open !== undefined) terminalOf(open)?.show();
    ignoreFailure(this.#services.lab.call('answerTerminal', { question: number, ...answer }));
  }

  async #answer(question: TerminalQuestion): Promise<TerminalAnswer> {
    const { extension, columns } = this.#services;
    if (question.type === 'editCopy') return { content: await editCopy(extension.globalStorageUri, question, await columns.forFiles()) };
    const folder = this.#folders.get(question.folder);
    if (folder === undefined) return {};
    const { root, reader } = folder;
    if (question.type === 'editFile') {
      await editFile(await uriInside(root, question.path), await columns.forFiles());
      return {};
    }
    if (question.wantsAll) reader.forget();
    const written = await writeChanges(root, question.changes);
    for (const path of written.settled) reader.forget(path);
    const { updates, problems } = await reader.read();
    return { updates, problems: [...written.problems, ...problems] };
  }
}

function defaultFolder(): vscode.Uri | undefined {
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
