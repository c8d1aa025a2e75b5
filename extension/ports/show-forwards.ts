// Lists the forwarded ports, to open one in the browser or to stop it.
import { vscode } from '../vscode.ts';
import { showInformation } from '../notifications.ts';
import { openInBrowser } from '../pods/open-in-browser.ts';
import { defineCommand } from '../commands/command.ts';
import type { DesktopApp } from './desktop-app.ts';

export const showForwards = defineCommand({
  id: 'kubelab.showForwards',
  title: 'Show Forwarded Ports',
  palette: false,
  needsCluster: false,
  picker: { name: 'network', hint: 'open or stop a port-forward' },
  async run(app: DesktopApp) {
    const items = app.forwards.list.flatMap((forward) => [
      {
        label: `$(globe) Open ${forward.target.name}`,
        description: forward.address,
        act: () => openInBrowser(forward),
      },
      {
        label: `$(debug-stop) Stop ${forward.target.name}`,
        description: forward.address,
        act: () => app.forwards.stop(forward),
      },
    ]);
    if (items.length === 0) void showInformation('No port is forwarded.');
    else (await vscode.window.showQuickPick(items, { title: 'Forwarded ports' }))?.act();
  },
});
