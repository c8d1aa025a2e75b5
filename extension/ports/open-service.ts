// Opens a Service, or a rule of an Ingress or route, in your real browser. A Service without an address outside the
// cluster gets a forwarded port.
import { ACTION_NAMES } from '../../lab-cluster/base/text/object-actions.ts';
import { vscode } from '../vscode.ts';
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';
import type { App } from '../app.ts';
import { showInformation } from '../notifications.ts';
import { openAddress } from '../pods/open-in-browser.ts';
import { defineCommand, when } from '../commands/command.ts';
import { entranceItems, ROUTE_PLURALS } from '../commands/traffic/entrance-target.ts';
import { objectTarget } from '../commands/targets.ts';
import type { SitePage } from './open-site.ts';

const title = ACTION_NAMES.openService;

export const openService = defineCommand({
  id: 'kubelab.openService',
  title: ACTION_NAMES.openService,
  palette: false,
  icon: '$(link-external)',
  picker: { name: 'network', hint: 'or an Ingress; there its scripts run', when: () => vscode.workspace.isTrusted },
  enablement: when.trusted,
  async run(app, argument, page) {
    if (!(await app.ensureCluster())) return;
    if (isMap(page)) return openPage(app, page);
    const ref = argument === undefined ? undefined : await objectTarget(app, argument, title);
    const plurals = ROUTE_PLURALS.filter((plural) => plural === (ref?.plural ?? plural));
    const rules = await entranceItems(app, plurals, ref);
    const ports = app.addresses.ports
      .filter(({ service }) => ref === undefined || (rules.length === 0 && service === `${ref.namespace}/${ref.name}`))
      .map((port) => ({
        label: `${port.service.replace(/^default\//, '')}:${port.port}`,
        description: port.local || port.address,
        port,
      }));
    const items = [...rules, ...ports];
    if (items.length === 0) return offerForward(argument);
    const chosen =
      items.length === 1
        ? items[0]
        : await vscode.window.showQuickPick(items, { title, placeHolder: 'Which address?' });
    if (chosen === undefined) return;
    if ('entrance' in chosen) await openPage(app, chosen);
    else openAddress(await app.addresses.open(chosen.port), app.addresses);
  },
});

async function openPage(app: App, page: SitePage): Promise<void> {
  await (await import('./open-site.ts')).openSite(app, page);
}

async function offerForward(argument: unknown): Promise<void> {
  const text = 'No Service has a load balancer or a node port yet. “Port Forward” works with any Service.';
  if (argument === undefined) void showInformation(text);
  else await vscode.commands.executeCommand('kubelab.forwardPort', argument);
}
