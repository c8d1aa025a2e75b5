// Opens a Service in the browser, through its load balancer or node port. One without an address outside the cluster gets a forwarded port.
import { vscode } from '../vscode.ts';
import type { ServicePort } from '../../lab-cluster/host/protocol.ts';
import type { App } from '../app.ts';
import { showInformation } from '../notifications.ts';
import { openAddress } from '../pods/open-in-browser.ts';
import { defineCommand, when } from '../commands/command.ts';
import { objectTarget } from '../commands/targets.ts';

const title = 'Open a Service in the browser';

export const openService = defineCommand({
  id: 'kubelab.openService',
  title: 'Open Service in Browser',
  icon: '$(link-external)',
  palette: when.running,
  enablement: when.trusted,
  menus: [{ menu: 'view/item/context', when: 'view == kubelab.explorer && viewItem == object.services', group: 'inline@1' }],
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const ports = argument === undefined ? app.addresses.ports : await portsOf(app, argument);
    if (ports.length > 0) return openOne(app, ports);
    const text = 'No Service has a load balancer or a node port yet. “Forward a Port” works with any Service.';
    if (argument === undefined) void showInformation(text);
    else await vscode.commands.executeCommand('kubelab.forwardPort', argument);
  },
});

async function portsOf(app: App, argument: unknown): Promise<readonly ServicePort[]> {
  const ref = await objectTarget(app, argument, title);
  return app.addresses.ports.filter(({ service }) => service === `${ref?.namespace}/${ref?.name}`);
}

async function openOne(app: App, ports: readonly ServicePort[]): Promise<void> {
  const items = ports.map((each) => ({
    label: `${each.service.replace(/^default\//, '')}:${each.port}`,
    description: each.local || each.address,
    port: each,
  }));
  const chosen = items.length === 1 ? items[0] : await vscode.window.showQuickPick(items, { title, placeHolder: 'Which Service?' });
  if (chosen !== undefined) openAddress(await app.addresses.open(chosen.port), app.addresses);
}
