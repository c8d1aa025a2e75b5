// Entry point of the extension in Node. It adds what needs real ports, and loads the course from its own bundle.
import { createRequire } from 'node:module';
import { vscode } from './vscode.ts';
import { createApp, registerCommands } from './activation.ts';
import { withOrderlyState } from './host/orderly-state.ts';
import { shippedPath } from './host/places.ts';
import { offerStorage, otherHosts, reclaimStorage } from './host/storage-handover.node.ts';
import { createAccessNotices } from './lab/access-notices.ts';
import { textOf } from './lab/errors.ts';
import { KubectlServer } from './lab/kubectl-server.ts';
import type { Course } from './lessons/course.ts';
import { moveStoredProjects } from './lessons/milestones/project-place.ts';
import { showWarning } from './notifications.ts';
import { Forwards } from './pods/forwards.ts';
import type { DesktopApp } from './ports/desktop-app.ts';
import { portCommands } from './ports/registry.ts';
import { createStatusBar } from './window/status-bar.ts';
import { welcome } from './window/welcome.node.ts';

/** For tests inside the extension host. */
export interface Exports {
  readonly app: DesktopApp;
}

let stopCluster: (() => Promise<void>) | undefined;
let stopOffering: (() => void) | undefined;

export function activate(extension: vscode.ExtensionContext): Exports | Thenable<Exports> {
  // A remote extension host can outlive its window for hours. A local one ends within seconds, so the keeper just waits
  // for its lock.
  const given = vscode.env.remoteName === undefined ? undefined : extension.storageUri?.fsPath;
  if (given === undefined) return start(extension);
  const startIn = (used: string): Exports => {
    // Only the window knows all commands. The host answers many other calls itself.
    stopOffering = offerStorage({
      given,
      used,
      pingWindow: () => vscode.commands.getCommands(),
      stop: () => handOver(extension),
    });
    return start(Object.create(extension, { storageUri: { value: vscode.Uri.file(used) } }) as vscode.ExtensionContext);
  };
  if (otherHosts(given).length === 0) return startIn(given);
  const progress = { location: vscode.ProgressLocation.Window, title: 'Looking for your saved cluster' };
  return vscode.window.withProgress(progress, () => reclaimStorage(given)).then(startIn);
}

function start(context: vscode.ExtensionContext): Exports {
  const extension = withOrderlyState(context);
  const courseFile = shippedPath(extension, 'dist/extension/course.cjs');
  const shared = createApp(
    extension,
    () => (createRequire(courseFile)(courseFile) as { readonly Course: typeof Course }).Course,
  );
  const { lab } = shared;
  const kubectl = new KubectlServer(lab, extension, (line) => shared.log(line));
  const forwards = new Forwards(lab, shared.api, (line) => shared.log(line));
  const app = Object.assign(shared, { kubectl, forwards });
  extension.subscriptions.push(
    kubectl,
    forwards,
    createAccessNotices(app),
    createStatusBar(app),
    vscode.workspace.onDidGrantWorkspaceTrust(() => reachComputer(app)),
    ...registerCommands(app, portCommands),
  );
  stopCluster = () => {
    lab.isWindowClosing = true;
    return lab.stop();
  };
  moveStoredProjects(extension).catch((error: unknown) => app.log(`Your projects were not moved: ${textOf(error)}`));
  welcome(app).catch((error: unknown) => app.log(`The sample did not open: ${textOf(error)}`));
  return { app };
}

/** VS Code waits for the result, so the cluster is saved before the window closes. */
export async function deactivate(): Promise<void> {
  await stopCluster?.();
  stopOffering?.();
}

/** The user sees the message only if the window connects again. */
async function handOver({ subscriptions }: vscode.ExtensionContext): Promise<void> {
  const stopping = stopCluster?.();
  for (const subscription of subscriptions.splice(0)) subscription.dispose();
  await stopping;
  const text =
    'This window lost its connection, so its cluster was saved for a newer window. Reload to use Kubelab here again.';
  void showWarning(text, 'Reload Window').then(
    (choice) => choice && vscode.commands.executeCommand('workbench.action.reloadWindow'),
  );
}

function reachComputer({ addresses, lab }: DesktopApp): void {
  addresses.openPorts();
  // Without a cluster there is nothing to allow.
  lab.call('callComputer', { on: true }).catch(() => undefined);
}
