// Sends a request to a Service, or to a rule of an Ingress or route, and shows its path in the cluster view.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { defineCommand } from '../command.ts';
import { entranceButton, entranceTarget } from './entrance-target.ts';
import { showPacketPath } from './packet-path.ts';

export const sendPacket = defineCommand({
  id: 'kubelab.sendPacket',
  title: ACTION_NAMES.sendPacket,
  icon: '$(send)',
  picker: { name: 'network', hint: 'or to an Ingress; trace its packet' },
  menus: [entranceButton(2)],
  async run(app, ...args) {
    if (!(await app.ensureCluster())) return;
    const entrance = await entranceTarget(app, args, 'send');
    if (entrance !== undefined)
      await showPacketPath(app, { entrance: entrance.object, ...entrance.request, browser: 'page' });
  },
});
