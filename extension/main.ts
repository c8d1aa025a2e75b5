// Entry point of the extension in Node. It adds what needs real ports, and loads the course from its own bundle.
import { createRequire } from 'node:module';
import { vscode } from './vscode.ts';
import { createApp, registerCommands } from './activation.ts';
import { shippedPath } from './host/places.ts';
import { createAccessNotices } from './lab/access-notices.ts';
import { textOf } from './lab/errors.ts';
import { KubectlServer } from './lab/kubectl-server.ts';
import type { Course } from './lessons/course.ts';
import { Forwards } from './pods/forwards.ts';
import type { DesktopApp } from './ports/desktop-app.ts';
import { portCommands } from './ports/registry.ts';
import { createStatusBar } from './views/status-bar.ts';
import { welcome } from './views/welcome.node.ts';

/** For tests inside the extension host. */
export interface Exports {
  readonly app: DesktopApp;
}

let stopCluster: (() => Promise<void>) | undefined;

export function activate(extension: vscode.ExtensionContext): Exports {
  const courseFile = shippedPath(extension, 'dist/extension/course.cjs');
  const shared = createApp(extension, () => (createRequire(courseFile)(courseFile) as { readonly Course: typeof Course }).Course);
  const { lab, clusterView } = shared;
  const kubectl = new KubectlServer(lab, extension, (line) => shared.log(line));
  const forwards = new Forwards(lab, shared.api, (line) => shared.log(line));
  const app = Object.assign(shared, { kubectl, forwards });
  extension.subscriptions.push(
    kubectl,
    forwards,
    createAccessNotices(app),
    createStatusBar(lab, shared.keeper, clusterView, kubectl),
    vscode.workspace.onDidGrantWorkspaceTrust(() => reachComputer(app)),
    ...registerCommands(app, portCommands),
  );
  stopCluster = () => lab.stop();
  welcome(app).catch((error: unknown) => app.log(`The sample did not open: ${textOf(error)}`));
  return { app };
}

/** VS Code waits for the result, so the cluster is saved before the window closes. */
export async function deactivate(): Promise<void> {
  await stopCluster?.();
}

function reachComputer({ addresses, lab }: DesktopApp): void {
  addresses.openPorts();
  // Without a cluster there is nothing to allow.
  lab.call('callComputer', { on: true }).catch(() => undefined);
}
