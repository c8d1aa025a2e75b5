// Opens a terminal for kubectl and checks which cluster kubectl uses there. Because of a start-up file or an alias, it
// may be a real one.
import { readFile } from 'node:fs/promises';
import { shownText } from '../../lab-cluster/base/text/file-text.ts';
import { vscode } from '../vscode.ts';
import { showWarning } from '../notifications.ts';
import { checkContext } from './context-check.ts';
import { type Served, variablesOf } from './kubectl-server.ts';

/** This command reads only the kubeconfig. It contacts no cluster. */
const checkCommand = 'kubectl config current-context';
/** A shell with a long start-up file needs seconds, and more on a busy computer. */
const timeoutMs = 15_000;
/** Interval between the checks for a new shell in the terminal. */
const pollMs = 500;

export async function openKubectlTerminal(served: Served): Promise<void> {
  const context = await contextOf(served);
  const terminal = vscode.window.createTerminal({
    name: 'kubectl (Kubelab)',
    iconPath: new vscode.ThemeIcon('symbol-structure'),
    env: variablesOf(served),
    message: `For the simulated cluster of this window, ${served.server}. "${checkCommand}" must print "${context}".`,
    // Otherwise VS Code would restore the terminal in a later window, without the cluster and without this check.
    isTransient: true,
  });
  terminal.show();
  readChecks(terminal, context);
  // The command ends here; the checks go on until the terminal is closed.
  void checkEachShell(terminal, context);
}

/**
 * "Relaunch Terminal" starts another shell. When the cluster has ended, a start-up file that exports KUBECONFIG leads
 * the new shell to the user's own cluster. VS Code fires no event for a relaunch: only the process ID changes.
 */
async function checkEachShell(terminal: vscode.Terminal, expected: string): Promise<void> {
  let checked: number | undefined;
  while (terminal.exitStatus === undefined) {
    const shell = await terminal.processId;
    if (shell !== checked) void checkShell(terminal, expected);
    checked = shell;
    await new Promise((resolve) => setTimeout(resolve, pollMs));
  }
}

async function checkShell(terminal: vscode.Terminal, expected: string): Promise<void> {
  // A relaunched terminal keeps the integration of its first shell. Its executeCommand may press Ctrl+C first, which
  // would end the start-up files of the new shell.
  if (terminal.shellIntegration !== undefined) {
    terminal.sendText(checkCommand);
    return;
  }
  // VS Code has no integration for these two shells of Windows.
  const isOn = isShellIntegrationOn() && !/\\(?:cmd|wsl)\.exe$/i.test(vscode.env.shell);
  // Send the text only now: later, it would end up in a command that the user types.
  if (!isOn) terminal.sendText(checkCommand);
  const integration = isOn ? await shellIntegrationOf(terminal) : undefined;
  if (integration === 'closed') return;
  if (integration === undefined) {
    await warn(
      terminal,
      `Kubelab cannot check this terminal, because VS Code's shell integration is not active in it. Use kubectl only if "${checkCommand}" prints "${expected}": because of a shell start-up file, it may use another cluster.`,
    );
    return;
  }
  integration.executeCommand(checkCommand);
}

/** Warns when the check command, in any shell of the terminal, finds another cluster. */
function readChecks(terminal: vscode.Terminal, expected: string): void {
  const subscription = vscode.Disposable.from(
    vscode.window.onDidStartTerminalShellExecution((event) => {
      if (event.terminal === terminal && event.execution.commandLine.value === checkCommand)
        void readCheck(terminal, event.execution, expected);
    }),
    vscode.window.onDidCloseTerminal((closed) => {
      if (closed === terminal) subscription.dispose();
    }),
  );
}

async function readCheck(
  terminal: vscode.Terminal,
  execution: vscode.TerminalShellExecution,
  expected: string,
): Promise<void> {
  let output = '';
  for await (const data of execution.read()) output += data;
  const check = checkContext(output, expected);
  if (check.found === 'missing') {
    void showWarning(
      'This terminal has no kubectl. Install kubectl 1.27 or newer to use it with the simulated cluster.',
    );
  } else if (check.found === 'other') {
    await warn(
      terminal,
      `kubectl in this terminal does not use the simulated cluster: "${checkCommand}" prints "${check.text}". An alias or a shell start-up file selects another cluster.`,
    );
  }
}

async function warn(terminal: vscode.Terminal, text: string): Promise<void> {
  const choice = await showWarning(text, 'Close the Terminal');
  if (choice !== undefined) terminal.dispose();
}

/** Without shell integration, a start-up file that exports KUBECONFIG decides which cluster kubectl uses. */
export function isShellIntegrationOn(): boolean {
  return vscode.workspace.getConfiguration('terminal.integrated.shellIntegration').get<boolean>('enabled') ?? true;
}

/** Resolves to undefined if VS Code does not support the shell. */
function shellIntegrationOf(
  terminal: vscode.Terminal,
): Promise<vscode.TerminalShellIntegration | 'closed' | undefined> {
  return new Promise((resolve) => {
    const finish = (found: vscode.TerminalShellIntegration | 'closed' | undefined): void => {
      clearTimeout(timer);
      subscription.dispose();
      resolve(found);
    };
    const subscription = vscode.Disposable.from(
      vscode.window.onDidChangeTerminalShellIntegration((event) => {
        if (event.terminal === terminal) finish(event.shellIntegration);
      }),
      vscode.window.onDidCloseTerminal((closed) => {
        if (closed === terminal) finish('closed');
      }),
    );
    const timer = setTimeout(() => finish(terminal.shellIntegration), timeoutMs);
  });
}

async function contextOf({ kubeconfig }: Served): Promise<string> {
  return /^current-context: (.+)$/m.exec(shownText(await readFile(kubeconfig)))?.[1] ?? '';
}
