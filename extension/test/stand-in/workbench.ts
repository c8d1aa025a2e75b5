// One window of the stand-in for VS Code: it joins the parts into the namespaces of the API, and has the commands and
// settings.
import type * as api from 'vscode';
import { EXTENSION_ID } from '../../extension-id.ts';
import { Debugger } from './debugger.ts';
import { Dialogs } from './dialogs.ts';
import { Documents } from './documents.ts';
import { Files } from './files.ts';
import { Languages } from './languages.ts';
import { Panels } from './panels.ts';
import { later, Screen } from './screen.ts';
import { type Tab, type TabGroup, Tabs } from './tabs.ts';
import { Terminals } from './terminals.ts';
import { Trees } from './trees.ts';
import { EventEmitter, Uri } from './values.ts';

/** Commands of VS Code whose effect the stand-in leaves out. The transcript names them. */
const SHOWN_COMMANDS =
  /^(?:workbench\.actions?\.|vscode\.open(?:Folder)?$|revealInExplorer$|editor\.action\.showHover$)/;

export interface Settings {
  readonly user: Map<string, unknown>;
  readonly workspace: Map<string, unknown>;
}

/** The members that a namespace of the stand-in has must exist in VS Code's. */
type Part<Namespace> = Partial<Record<keyof Namespace, unknown>>;

export class Workbench {
  isTrusted = true;
  readonly settings: Settings;
  readonly screen = new Screen();
  readonly dialogs = new Dialogs(this.screen);
  readonly files = new Files(this.screen);
  readonly documents = new Documents(this.screen, this.files);
  readonly tabs = new Tabs(this.screen, this.documents);
  readonly panels = new Panels(this.screen, this.tabs);
  readonly terminals = new Terminals(this.screen, this.tabs);
  readonly trees = new Trees(this.screen);
  readonly languages = new Languages(this.screen, this.documents, this.tabs);
  readonly debugger = new Debugger(this.screen);
  readonly terminalLinks = new Map<string, api.TerminalLinkProvider>();
  readonly uriHandlers = new Map<string, api.UriHandler>();
  readonly trustGrants = new EventEmitter<void>();
  readonly focusChanges = new EventEmitter<{ readonly focused: boolean }>();
  readonly #settingChanges = new EventEmitter<api.ConfigurationChangeEvent>();
  readonly #commands = new Map<string, (...args: unknown[]) => unknown>();
  readonly context = new Map<string, unknown>();

  constructor(settings: Settings) {
    this.settings = settings;
  }

  changeSetting(name: string, value: unknown, scope: keyof Settings = 'user'): void {
    this.settings[scope].set(name, value);
    this.#settingChanges.fire({ affectsConfiguration: (section) => `${name}.`.startsWith(`${section}.`) });
  }

  readonly commands = {
    registerCommand: (id: string, run: (...args: unknown[]) => unknown) =>
      this.screen.register(this.#commands, id, run),
    executeCommand: async (id: string, ...args: unknown[]): Promise<unknown> => {
      const own = this.#commands.get(id);
      return await (own === undefined ? later(() => this.#runBuiltIn(id, args)) : own(...args));
    },
  } satisfies Part<typeof api.commands>;

  readonly env = {
    shell: '/bin/bash',
    uriScheme: 'vscode',
    remoteName: undefined as string | undefined,
    clipboard: {
      writeText: (text: string) => later(() => this.screen.show(`clipboard: ${text}`)),
      readText: () => later(() => 'copied text'),
    },
    asExternalUri: (uri: Uri) =>
      later(() => (this.env.remoteName === undefined ? uri : uri.with({ authority: 'proxy.example.com:8443' }))),
    openExternal: (uri: Uri) => later(() => this.screen.show(`browser: ${uri.toString(true)}`)),
  } satisfies Part<typeof api.env>;

  readonly debug = withGetters(
    {
      ...this.debugger.api,
      onDidChangeBreakpoints: this.screen.event('onDidChangeBreakpoints', this.debugger.changes),
    },
    { breakpoints: () => this.debugger.breakpoints },
  ) satisfies Part<typeof api.debug>;

  readonly window = withGetters(
    {
      ...this.dialogs.window,
      ...this.tabs.window,
      ...this.panels.window,
      ...this.terminals.window,
      ...this.trees.window,
      registerTerminalLinkProvider: (provider: api.TerminalLinkProvider) =>
        this.screen.register(this.terminalLinks, EXTENSION_ID, provider),
      registerUriHandler: (handler: api.UriHandler) => this.screen.register(this.uriHandlers, EXTENSION_ID, handler),
      ...this.#events({
        onDidChangeActiveTextEditor: this.tabs.editorChanges,
        onDidChangeTextEditorSelection: this.tabs.selectionChanges,
        onDidChangeVisibleTextEditors: this.tabs.changes,
        onDidChangeWindowState: this.focusChanges,
        onDidChangeActiveTerminal: this.terminals.activations,
        onDidOpenTerminal: this.terminals.opened,
        onDidCloseTerminal: this.terminals.closed,
        onDidChangeTerminalShellIntegration: this.terminals.integrations,
        onDidStartTerminalShellExecution: this.terminals.executions,
      }),
      tabGroups: withGetters(
        {
          ...this.#events({ onDidChangeTabs: this.tabs.changes, onDidChangeTabGroups: this.tabs.groupChanges }),
          close: (closing: Tab | Tab[] | TabGroup) =>
            later(() =>
              'tabs' in closing
                ? this.tabs.closeGroup(closing)
                : [closing].flat().forEach((tab) => this.tabs.close(tab)),
            ),
        },
        // VS Code lists the groups in the order of their creation, which need not be that of the columns.
        { all: () => this.tabs.grid.groups.toReversed(), activeTabGroup: () => this.tabs.activeGroup },
      ),
    },
    {
      activeTextEditor: () => this.tabs.activeGroup.activeTab?.editor,
      visibleTextEditors: () => this.tabs.visibleEditors,
      activeTerminal: () => this.terminals.active,
      terminals: () => this.terminals.open,
    },
  ) satisfies Part<typeof api.window>;

  readonly workspace = withGetters(
    {
      ...this.files.workspace,
      ...this.documents.workspace,
      ...this.#events({
        onDidOpenTextDocument: this.documents.opened,
        onDidChangeTextDocument: this.documents.changed,
        onDidCloseTextDocument: this.documents.closed,
        onWillSaveTextDocument: this.documents.willSave,
        onDidSaveTextDocument: this.documents.saved,
        onDidChangeWorkspaceFolders: this.files.folderChanges,
        onDidRenameFiles: this.files.renames,
        onDidGrantWorkspaceTrust: this.trustGrants,
        onDidChangeConfiguration: this.#settingChanges,
      }),
      getConfiguration: (section?: string) => this.#configuration(section === undefined ? '' : `${section}.`),
    },
    {
      isTrusted: () => this.isTrusted,
      textDocuments: () => this.documents.all,
      workspaceFolders: () =>
        this.files.folders.length === 0 ? undefined : this.files.folders.map((uri) => ({ uri })),
    },
  ) satisfies Part<typeof api.workspace>;

  #events<Name extends string>(
    emitters: Record<Name, Pick<EventEmitter<unknown>, 'event'>>,
  ): Record<Name, api.Event<unknown>> {
    const events = Object.entries<Pick<EventEmitter<unknown>, 'event'>>(emitters).map(([name, emitter]) => [
      name,
      this.screen.event(name, emitter),
    ]);
    return Object.fromEntries(events) as Record<Name, api.Event<unknown>>;
  }

  #configuration(prefix: string): object {
    const { user, workspace } = this.settings;
    return {
      get: (name: string, usual?: unknown) => workspace.get(prefix + name) ?? user.get(prefix + name) ?? usual,
      inspect: (name: string) => ({
        globalValue: user.get(prefix + name),
        workspaceValue: workspace.get(prefix + name),
      }),
      update: (name: string, value: unknown, isGlobal: boolean) =>
        later(() => {
          if (!isGlobal && this.files.folders.length === 0) throw new Error('Unable to write to Workspace Settings');
          this.screen.show(
            `setting of the ${isGlobal ? 'user' : 'workspace'}: ${prefix}${name} = ${JSON.stringify(value)}`,
          );
          this.changeSetting(prefix + name, value, isGlobal ? 'user' : 'workspace');
        }),
    };
  }

  #runBuiltIn(id: string, args: readonly unknown[]): unknown {
    if (id === 'runCommands')
      return (args[0] as { commands: string[] }).commands.forEach((each) => this.#runBuiltIn(each, []));
    // The progress of the walkthrough would be in most transcripts.
    if (id === 'setContext' && String(args[0]).startsWith('kubelab.tried.'))
      return this.context.set(String(args[0]), args[1]);
    if (id === 'setContext') {
      const [key, value] = args as [string, unknown];
      // Nearly every transcript would have the keys for manifests. The places of `otherCluster` and `traffic` would
      // vary with the timing.
      if (this.context.get(key) !== value && !/manifest|otherCluster|traffic/i.test(key))
        this.screen.show(`context: ${key} = ${JSON.stringify(value)}`);
      return this.context.set(key, value);
    }
    const tree = id.endsWith('.focus') ? this.trees.all.get(id.slice(0, -'.focus'.length)) : undefined;
    const act = this.tabs.commands[id];
    if (tree === undefined && act === undefined && !SHOWN_COMMANDS.test(id))
      throw new Error(`command '${id}' not found`);
    const shown = args.map((each) => (each instanceof Uri ? each.fsPath : JSON.stringify(each)));
    if (id !== 'vscode.getEditorLayout' && id !== 'vscode.diff')
      this.screen.show(`workbench: ${[id, ...shown].join(' ')}`);
    tree?.setVisible(true);
    return act?.(...(args as never[]));
  }
}

function withGetters<Members, Getters extends Record<string, () => unknown>>(
  members: Members,
  getters: Getters,
): Members & { readonly [Name in keyof Getters]: ReturnType<Getters[Name]> } {
  for (const [name, get] of Object.entries(getters)) Object.defineProperty(members, name, { get });
  return members as never;
}
