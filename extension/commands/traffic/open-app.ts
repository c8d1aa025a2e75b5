// Shows the page of a Service, or of a rule of an Ingress or route, in a tab. Its requests pass the simulated network.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { showInformation } from '../../notifications.ts';
import { defineCommand } from '../command.ts';
import { entranceButton, entranceTarget } from './entrance-target.ts';

export const openApp = defineCommand({
  id: 'kubelab.openApp',
  title: ACTION_NAMES.openApp,
  needsCluster: true,
  icon: '$(globe)',
  keywords: 'Service, Ingress, Browser',
  menus: [entranceButton(1, 'database')],
  async run(app, ...args) {
    if (!(await app.ensureCluster())) return;
    const entrance = await entranceTarget(app, args, 'open');
    if (entrance === undefined) return;
    if (!entrance.canOpen)
      return void showInformation(`A browser needs TCP, so it cannot open ${entrance.label}. Send a request instead.`);
    await (await import('../../app-page/open-entrance.ts')).openEntrance(app, entrance);
  },
});
