// Opens the terminal of the user's own cluster again after a reload. VS Code would put a real shell in its place.
import { isOwn, isStopped } from '../activity/activity.ts';
import type { Activities } from '../activity/activities.ts';
import type { Terminals } from '../terminal/terminals.ts';
import { terminalProfile } from '../window/registry.ts';
import { vscode } from '../vscode.ts';
import type { LabClient } from './lab-client.ts';

interface Services {
  readonly extension: vscode.ExtensionContext;
  readonly lab: LabClient;
  readonly activities: Activities;
  readonly terminals: Terminals;
}

const KEY = 'kubelab.hasTerminal';
/** `TerminalExitReason.Shutdown` */
const WINDOW_CLOSES: number = 1;

export function createReturningTerminal({
  extension: { workspaceState },
  lab,
  activities,
  terminals,
}: Services): vscode.Disposable {
  const note = (changed: vscode.Terminal): void => {
    if (!isInPanel(changed) || isClosedByWindow(changed) || !isOwn(activities.current)) return;
    void workspaceState.update(KEY, hasTerminal());
  };
  let isDue = !isStopped(activities.current);
  return vscode.Disposable.from(
    vscode.window.onDidOpenTerminal(note),
    vscode.window.onDidCloseTerminal(note),
    lab.onNewCluster(() => {
      // After a reload in a lesson, the terminal waits until the user comes back.
      if (!isOwn(activities.current)) return;
      if (isTerminalLost(workspaceState)) {
        // In an untrusted folder, a new terminal would make VS Code ask its question.
        if (isDue && !terminals.needsTrust) void terminals.open({ preserveFocus: true });
        else void workspaceState.update(KEY, false);
      }
      isDue = false;
    }),
  );
}

/** Whether the user's own cluster had a terminal in the panel that is gone now. */
export function isTerminalLost(workspaceState: vscode.Memento): boolean {
  return workspaceState.get(KEY) === true && !hasTerminal();
}

export function isClosedByWindow({ exitStatus }: vscode.Terminal): boolean {
  return exitStatus?.reason === WINDOW_CLOSES;
}

function hasTerminal(): boolean {
  return vscode.window.terminals.some((terminal) => isInPanel(terminal) && terminal.exitStatus === undefined);
}

/** Lessons and exams open theirs in editor groups. */
function isInPanel({ creationOptions: options }: vscode.Terminal): boolean {
  return 'pty' in options && options.name === terminalProfile.title && typeof options.location !== 'object';
}
