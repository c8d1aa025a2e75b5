// Serves the cluster to kubectl on 127.0.0.1, and offers a terminal that is set up for it.
import { vscode } from '../vscode.ts';
import { hasRealTerminals, type Served } from '../lab/kubectl-server.ts';
import { isShellIntegrationOn } from '../lab/kubectl-terminal.ts';
import { showInformation } from '../notifications.ts';
import { defineCommand } from '../commands/command.ts';
import type { DesktopApp } from './desktop-app.ts';

export const serve = defineCommand({
  id: 'kubelab.serve',
  title: 'Serve the Cluster to kubectl',
  palette: false,
  icon: '$(plug)',
  picker: {
    name: 'cluster',
    hint: 'write a kubeconfig, and listen on 127.0.0.1',
    when: (app: DesktopApp) => app.kubectl.served === undefined,
  },
  async run(app: DesktopApp) {
    if (!(await app.ensureCluster())) return;
    await serveThen(app, (served) => void offerTerminal(app, served));
  },
});

/**
 * Serves the cluster and then calls `then`. If that fails, for example because the port is taken, offers a free port.
 */
export async function serveThen(app: DesktopApp, then: (served: Served) => void): Promise<void> {
  try {
    then(await app.kubectl.start());
  } catch (error) {
    app.kubectl.offerFreePort(error, then);
  }
}

async function offerTerminal(app: DesktopApp, { server, kubeconfig }: Served): Promise<void> {
  const warnings = terminalWarnings();
  if (app.clusterView.isVisible && warnings === '') {
    // The status bar keeps showing the port, and its tooltip names the kubeconfig.
    vscode.window.setStatusBarMessage(`$(check) kubectl reaches this cluster at ${server}`, 8000);
    return;
  }
  const choice = await showInformation(
    `kubectl reaches this cluster at ${server} from new terminals of this window.${warnings}`,
    'Open a Terminal',
    'Copy KUBECONFIG',
  );
  if (choice === 'Open a Terminal') await vscode.commands.executeCommand('kubelab.openTerminal');
  if (choice === 'Copy KUBECONFIG') await vscode.env.clipboard.writeText(kubeconfig);
}

/** Says in which terminals kubectl still uses another cluster. */
function terminalWarnings(): string {
  const open = hasRealTerminals() ? ' In terminals that are already open, kubectl still uses your own clusters.' : '';
  const start = isShellIntegrationOn()
    ? ''
    : ' Shell integration is off: if a shell start-up file sets KUBECONFIG, kubectl uses another cluster.';
  return open + start;
}
