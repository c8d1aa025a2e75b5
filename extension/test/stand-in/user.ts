// A user at a window with the real extension and the real cluster. Each action, and all that the user then sees, goes
// into a transcript.
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import type * as api from 'vscode';
import { parseAllDocuments } from 'yaml';
import { applyManifests } from '../../../lab-cluster/clients/kubectl/apply.ts';
import type { LabMethod, LabMethods } from '../../../lab-cluster/host/protocol.ts';
import type { ToView } from '../../../webview/protocol.ts';
import { activate, deactivate, type Exports } from '../../main.ts';
import type { DesktopApp } from '../../ports/desktop-app.ts';
import { finish, finishOutside, passTime } from './clock.ts';
import type { Contents, Installation } from './installation.ts';
import { joined } from './screen.ts';
import type { TextEditor } from './tabs.ts';
import type { Terminal } from './terminals.ts';
import type { Thread } from './threads.ts';
import type { Tree } from './trees.ts';
import { Range, Selection, TextEditorSelectionChangeKind, Uri } from './values.ts';
import { useWorkbench } from './vscode.ts';
import { type Settings, Workbench } from './workbench.ts';
import { stateInPage } from './cluster-page.ts';

/** The user looks at the window for this long after each action. */
const GLANCE_MS = 100;
/** `TerminalExitReason.Shutdown` */
const SHUTDOWN = 1;

export interface WindowOptions extends Contents {
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly isTrusted?: boolean;
  readonly hasFolder?: boolean;
  /** Without it, the test begins with a running cluster that has one worker node. */
  readonly hasCluster?: boolean;
}

export class User {
  window!: Workbench;
  app!: DesktopApp;
  readonly installation: Installation;
  readonly threads: Thread[] = [];
  readonly workspaceState = new Map<string, unknown>();
  readonly globalState = new Map<string, unknown>();
  readonly #options: WindowOptions;
  readonly #settings: Settings;
  readonly #earlierLines: string[] = [];
  #finish = finish;

  constructor(installation: Installation, options: WindowOptions) {
    this.installation = installation;
    this.#options = options;
    // With a fixed version, a new minor release changes no generated name in the transcripts.
    const cluster = { 'kubelab.workers': 1, 'kubelab.kubernetes': '1.34' };
    this.#settings = {
      // By default, projects would be written to the real home folder.
      user: new Map(
        Object.entries({ ...cluster, 'kubelab.projectsFolder': installation.path('projects'), ...options.settings }),
      ),
      workspace: new Map(),
    };
  }

  get transcript(): string {
    const lines = [...this.#earlierLines, ...this.window.screen.lines].map((line) => line.trimEnd());
    return `${this.installation.withoutPaths(lines.join('\n')).trim()}\n`;
  }

  /** `prepare` acts before the extension is activated. */
  async openWindow(prepare?: (window: Workbench) => unknown): Promise<void> {
    const window = new Workbench(this.#settings);
    this.window = window;
    window.isTrusted = this.#options.isTrusted ?? true;
    if (this.#options.hasFolder !== false) window.files.folders = [this.uri('')];
    window.panels.created.event(({ viewType, posts }) => {
      if (viewType === 'kubelab.cluster') posts.event((message) => this.#showInView(message as ToView));
    });
    useWorkbench(window);
    await finish(Promise.resolve(prepare?.(window)));
    this.app = (activate(this.#context() as api.ExtensionContext) as Exports).app;
  }

  /** Also checks that the extension has disposed all that it registered, and has ended its threads. */
  async closeWindow(): Promise<void> {
    const { screen, terminals, tabs } = this.window;
    const shown = screen.lines.length;
    for (const terminal of terminals.open) terminal.dispose(SHUTDOWN);
    for (const tab of tabs.all) tabs.close(tab);
    await finish(deactivate());
    await passTime(1000);
    for (const subscription of this.app.extension.subscriptions) subscription.dispose();
    await passTime(1);
    expect([...screen.undisposed, ...this.threads.filter(({ hasEnded }) => !hasEnded).map(({ name }) => name)]).toEqual(
      [],
    );
    this.#earlierLines.push(...screen.lines.splice(0).slice(0, shown));
  }

  async reload(prepare?: (window: Workbench) => unknown): Promise<void> {
    await this.closeWindow();
    this.#earlierLines.push('', '> reloads the window');
    await this.openWindow(prepare);
    await passTime(GLANCE_MS);
  }

  /** Notes the action, runs it, and lets the window react. */
  async does<T>(action: string, act?: () => T): Promise<Awaited<T> | undefined> {
    this.#showTerminals();
    this.window.screen.lines.push('', `> ${action}`);
    const result = await this.#finish(Promise.resolve(act?.()));
    await passTime(GLANCE_MS);
    this.#showTerminals();
    return result;
  }

  /**
   * For actions that use a socket or compress a file. Their duration on this computer must not change the transcript.
   */
  async withoutTime<T>(act: () => Promise<T>): Promise<T> {
    this.#finish = finishOutside;
    return act().finally(() => (this.#finish = finish));
  }

  /** Leaves what happens meanwhile out of the transcript. */
  async quietly<T>(act: () => T): Promise<Awaited<T>> {
    const { lines } = this.window.screen;
    const count = lines.length;
    const result = await act();
    this.#showTerminals();
    lines.length = count;
    return result;
  }

  /** The answers to the next questions. For a quick pick, a part of an item is enough. */
  answers(...answers: readonly string[]): this {
    this.window.dialogs.answers.push(...answers);
    return this;
  }

  /** `command` is without `kubelab.`. */
  async runs(command: string, ...args: readonly unknown[]): Promise<void> {
    const action = [command, ...args.map((each) => (each instanceof Uri ? each.fsPath : JSON.stringify(each)))].join(
      ' ',
    );
    await this.does(`runs ${action}`, () => this.window.commands.executeCommand(`kubelab.${command}`, ...args));
    expect(this.window.dialogs.answers, `unused answers after ${action}`).toEqual([]);
  }

  /** Runs a command without waiting for its end. */
  async begins(command: string, ...args: readonly unknown[]): Promise<void> {
    await this.does(`begins ${command}`, () => void this.window.commands.executeCommand(`kubelab.${command}`, ...args));
  }

  async clicks(button: string): Promise<void> {
    await this.does(`clicks [${button}]`, () => this.window.dialogs.click(button));
  }

  async dismissesMessages(): Promise<void> {
    await this.does('closes the messages', () => this.window.dialogs.dismissAll());
  }

  async waits(seconds: number): Promise<void> {
    await this.does(`waits ${seconds} s`, () => new Promise((resolve) => setTimeout(resolve, seconds * 1000)));
  }

  /** Adds a fact to the transcript. */
  sees(what: string, ...values: readonly unknown[]): void {
    const texts = values.map((value) =>
      typeof value === 'string' ? value.trimEnd() : (JSON.stringify(value) ?? 'nothing'),
    );
    if (texts.length === 1 && !texts[0]?.includes('\n')) this.window.screen.show(`${what}: ${texts[0]}`);
    else this.window.screen.show(texts.length === 0 ? `${what}: nothing` : `${what}:`, ...texts);
  }

  seesStatusBar(): void {
    this.sees('status bar', ...this.window.dialogs.statusBar);
  }

  seesTabs(): void {
    this.sees('tabs', ...this.window.tabs.lines);
  }

  /** The text of the active editor, or only its lines that match. */
  seesText(pattern = /^/): void {
    const { document } = this.editor;
    const lines = document.getText().trimEnd().split('\n');
    this.sees(document.isDirty ? 'unsaved text' : 'text', ...lines.filter((line) => pattern.test(line)));
  }

  /** The two sides of the active diff editor. */
  seesDiff(pattern = /^/): void {
    const { original, modified } = (this.window.tabs.activeGroup.activeTab?.input ?? {}) as api.TabInputTextDiff;
    for (const uri of [original, modified]) {
      const lines = this.window.documents.find(uri)?.getText().trimEnd().split('\n') ?? [];
      this.sees(uri.toString(true), ...lines.filter((line) => pattern.test(line)));
    }
  }

  seesProblems(uri = this.editor.document.uri): void {
    const lines = this.window.languages.api
      .getDiagnostics(uri)
      .map(({ range, severity = 0, source, code, message }) => {
        return joined(
          rangeText(range),
          ['error', 'warning', 'information'][severity],
          source,
          typeof code === 'object' ? code.value : code,
          message,
        );
      });
    this.sees('problems', ...lines);
  }

  /** With labels, only the rows below that one. */
  seesTree(id: string, ...labels: readonly string[]): void {
    const tree = this.tree(id);
    this.sees(joined(`view ${id}`, ...labels, tree.description, tree.message), ...tree.lines(tree.row(...labels)));
  }

  /** `id` is without `kubelab.`. */
  tree(id: string): Tree {
    return found(this.window.trees.all.get(`kubelab.${id}`), `view ${id}`);
  }

  async showsTree(id: string): Promise<void> {
    await this.does(`shows the view ${id}`, () => this.tree(id).setVisible(true));
  }

  async expands(id: string, ...labels: readonly string[]): Promise<void> {
    await this.does(`expands ${labels.join(' > ')}`, () => this.tree(id).setOpen(this.tree(id).row(...labels), true));
  }

  async clicksRow(id: string, ...labels: readonly string[]): Promise<void> {
    const { command, arguments: args = [] } = found(this.tree(id).row(...labels).item.command, 'command of the row');
    await this.does(`clicks the row ${labels.join(' > ')}`, () =>
      this.window.commands.executeCommand(command, ...args),
    );
  }

  /** A file of the workspace. */
  uri(name: string): Uri {
    return Uri.file(this.installation.path(`shop/${name}`).replace(/[/\\]$/, ''));
  }

  read(name: string): string {
    return readFileSync(this.uri(name).fsPath, 'utf8');
  }

  async writes(name: string, text: string): Promise<void> {
    await this.does(`writes the file ${name}`, () => this.window.files.write(this.uri(name), text));
  }

  get editor(): TextEditor {
    return found(this.window.window.activeTextEditor, 'active editor');
  }

  async opens(name: string, viewColumn?: number): Promise<void> {
    await this.does(`opens ${name}`, () =>
      this.window.window.showTextDocument(this.uri(name), { preview: false, viewColumn }),
    );
  }

  /** Where the active editor first has this text. */
  rangeOf(text: string): Range {
    const { document } = this.editor;
    const start = document.getText().indexOf(text);
    if (start < 0) throw new Error(`The editor does not contain ${text}`);
    return new Range(document.positionAt(start), document.positionAt(start + text.length));
  }

  movesCursorTo(text: string): void {
    const { start } = this.rangeOf(text);
    this.editor.selection = new Selection(start, start);
  }

  async clicksAt(text: string): Promise<void> {
    this.movesCursorTo(text);
    const click = {
      textEditor: this.editor,
      selections: [this.editor.selection],
      kind: TextEditorSelectionChangeKind.Mouse,
    };
    await this.does(`clicks at ${JSON.stringify(text)}`, () => this.window.tabs.selectionChanges.fire(click));
  }

  async replaces(text: string, newText: string): Promise<void> {
    const action = `replaces ${JSON.stringify(text)} with ${JSON.stringify(newText)}`;
    await this.does(action, () => this.editor.document.edit([{ range: this.rangeOf(text), newText }]));
  }

  async saves(): Promise<void> {
    await this.does('saves', () => this.editor.document.save());
  }

  /** Without a label, the active tab. */
  async closesTab(label?: string): Promise<void> {
    const { tabs } = this.window;
    const tab = found(
      label === undefined ? tabs.activeGroup.activeTab : tabs.all.find((each) => each.label === label),
      'such tab',
    );
    await this.does(`closes the tab ${tab.label}`, () => tabs.close(tab));
  }

  /** The newest open terminal. */
  get terminal(): Terminal {
    return found(this.window.terminals.open.at(-1), 'terminal');
  }

  /** Types the line and Enter. */
  async types(line: string, terminal = this.terminal): Promise<void> {
    await this.does(`types ${line}`, () => terminal.pty?.handleInput?.(`${line}\r`));
  }

  /** The newest thread with this name, such as `The cluster`, that has had a request. */
  thread(name: string): Thread {
    return found(
      this.threads.findLast((thread) => thread.name === name && thread.methods.length > 0),
      `thread ${name}`,
    );
  }

  /** Calls the cluster past the user interface, to prepare or check a test. */
  call<M extends LabMethod>(method: M, params: LabMethods[M]['params']): Promise<LabMethods[M]['result']> {
    return finish(this.app.lab.call(method, params));
  }

  /** Applies manifests past the user interface, and lets the cluster work on them. */
  async has(manifests: string, seconds = 10): Promise<void> {
    const objects = parseAllDocuments(manifests).map((document) => document.toJS() as unknown);
    const outcomes = await finish(
      applyManifests(this.app.api, this.app.mapper, objects, { source: 'test', namespace: 'default' }),
    );
    expect(outcomes.flatMap(({ ok, lines }) => (ok ? [] : lines))).toEqual([]);
    await this.call('skip', { ms: seconds * 1000 });
  }

  /** Reads an object past the user interface. For a missing one, it returns the Status. */
  async get(path: string): Promise<unknown> {
    return (await this.call('api', { method: 'GET', path })).body;
  }

  #showTerminals(): void {
    for (const terminal of this.window.terminals.all) {
      const lines = terminal.takeLines();
      if (lines.length > 0) this.window.screen.show(`terminal ${terminal.name}:`, ...lines);
    }
  }

  #showInView(message: ToView): void {
    const show = (name: string, text: string | undefined) =>
      text === undefined || this.window.screen.show(`cluster view: ${name} ${text}`);
    const rejection = message.type === 'editorState' ? message.patch.rejection : undefined;
    if (rejection?.isEdited === false) show('rejection', `${rejection.source}: ${rejection.sentence}`);
    show(message.type, message.type === 'showKnown' ? stateInPage(this).known?.title : viewText(message));
  }

  #context(): object {
    const folder = (name: string): Uri => Uri.file(this.installation.path(name));
    const show = (text: string): void => this.window.screen.show(`environment of new terminals: ${text}`);
    return {
      subscriptions: [],
      extension: { packageJSON: { version: '1.2.3' } },
      extensionPath: this.installation.path('extension'),
      extensionUri: folder('extension'),
      storageUri: this.#options.hasFolder === false ? undefined : folder('workspace-storage'),
      globalStorageUri: folder('global-storage'),
      workspaceState: mementoOf(this.workspaceState),
      globalState: {
        ...mementoOf(this.globalState),
        setKeysForSync: (keys: readonly string[]) => this.globalState.set('synced', keys),
      },
      environmentVariableCollection: {
        replace: (name: string, value: string, options: object) => show(`${name}=${value} ${JSON.stringify(options)}`),
        append: () => undefined,
        clear: () => show('cleared'),
      },
    };
  }
}

export function rangeText({ start, end }: Range | api.Range): string {
  return `${start.line + 1}:${start.character + 1}-${end.line + 1}:${end.character + 1}`;
}

function found<T>(value: T | undefined, what: string): T {
  if (value === undefined) throw new Error(`There is no ${what}`);
  return value;
}

function mementoOf(values: Map<string, unknown>): object {
  return {
    get: (key: string, fallback?: unknown) => values.get(key) ?? fallback,
    update: (key: string, value: unknown) => Promise.resolve(void values.set(key, structuredClone(value))),
  };
}

/** Undefined for the messages that only keep the page up to date. */
function viewText(message: ToView): string | undefined {
  switch (message.type) {
    case 'showEpisode':
      return message.episode.title;
    case 'showResult':
      return 'of the folder';
    case 'select':
    case 'highlight':
      return message.object;
    case 'showPacket':
    case 'packetSeen':
      return message.walk.title;
    case 'showPast':
    case 'showRequests':
    case 'showStep':
    case 'showLive':
      return JSON.stringify({ ...message, type: undefined });
    default:
      return undefined;
  }
}
