// Presents the parts of the page as the namespaces of VS Code's API.
import type * as api from 'vscode';
import type { Workbench } from '../host/workbench.ts';
import { clipboard } from './dialogs/clipboard.ts';
import { showInputBox } from './dialogs/input-box.ts';
import { createProgress } from './dialogs/progress.ts';
import { QuickPick, showQuickPick } from './dialogs/quick-pick.ts';
import type { Shell } from './shell.ts';
import { createOutput } from './terminal/output.ts';
import { EventEmitter } from './values/api-values.ts';

/** The page has one folder, which is trusted, one group of editors, and no other extension. */
const never = new EventEmitter<void>().event;

export function createWorkbench(shell: Shell): Workbench {
  const { commands, workspace, configuration, debug } = shell;
  return {
    commands: { executeCommand: commands.execute, registerCommand: commands.register },
    debug,
    env: { clipboard, remoteName: undefined, uriScheme: 'vscode' },
    languages: workspace.languages,
    window: createWindow(shell),
    workspace: {
      ...workspace.workspace,
      get textDocuments() {
        return workspace.documents.all;
      },
      isTrusted: true,
      onDidGrantWorkspaceTrust: never,
      onDidChangeWorkspaceFolders: never,
      getConfiguration: () => configuration,
      onDidChangeConfiguration: (listener: (change: api.ConfigurationChangeEvent) => void) =>
        workspace.settings.onDidChange((key) =>
          listener({ affectsConfiguration: (section) => `${key}.`.startsWith(`${section}.`) }),
        ),
    },
  };
}

function createWindow({
  commands,
  workspace,
  messages,
  status,
  frame,
  panels,
  terminals,
  trees,
}: Shell): Workbench['window'] {
  const { editors } = workspace;
  const states = new EventEmitter<{ readonly focused: boolean }>();
  // The window itself loses the focus to each of its frames.
  document.addEventListener('visibilitychange', () => states.fire({ focused: !document.hidden }));
  return {
    ...workspace.window,
    get activeTextEditor() {
      return editors.active;
    },
    get visibleTextEditors() {
      return editors.visible;
    },
    tabGroups: {
      all: [editors],
      close: (tabs: object) => editors.close(tabs),
      onDidChangeTabs: editors.onDidChangeTabs,
      onDidChangeTabGroups: never,
    },
    onDidChangeVisibleTextEditors: editors.onDidChangeTabs,
    onDidChangeWindowState: states.event,
    showInformationMessage: messages.show.bind(messages, 'info'),
    showWarningMessage: messages.show.bind(messages, 'warning'),
    showErrorMessage: messages.show.bind(messages, 'error'),
    withProgress: createProgress(messages, status),
    setStatusBarMessage: status.show.bind(status),
    createStatusBarItem: status.createItem.bind(status),
    showInputBox,
    showQuickPick,
    createQuickPick: () => new QuickPick(),
    createOutputChannel: () => createOutput(frame.terminals),
    createWebviewPanel: panels.create,
    registerWebviewPanelSerializer: panels.registerSerializer,
    createTreeView: (id: string, { treeDataProvider }: api.TreeViewOptions<unknown>) =>
      trees.create(id, treeDataProvider),
    registerTreeDataProvider: trees.create.bind(trees),
    createTerminal: terminals.create,
    get terminals() {
      return terminals.all;
    },
    get activeTerminal() {
      return terminals.active;
    },
    onDidChangeActiveTerminal: terminals.onDidChangeActive,
    onDidCloseTerminal: terminals.onDidClose,
    onDidOpenTerminal: terminals.onDidOpen,
    registerUriHandler: (handler: api.UriHandler) =>
      commands.register('kubelab.page.handleUri', (uri: api.Uri) => handler.handleUri(uri)),
    registerTerminalLinkProvider: terminals.registerLinkProvider,
    registerTerminalProfileProvider: (
      _id: string,
      provider: { provideTerminalProfile(): { options: api.ExtensionTerminalOptions } },
    ) =>
      commands.register('workbench.action.terminal.new', () =>
        terminals.create(provider.provideTerminalProfile().options).show(),
      ),
  };
}
