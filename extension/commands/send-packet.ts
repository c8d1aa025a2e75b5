// Sends a packet to a Service from outside the cluster, and shows its path in the cluster view.
import { defineCommand } from './command.ts';
import { showPacketPath } from './packet-path.ts';
import { serviceTarget } from './targets.ts';

export const sendPacket = defineCommand({
  id: 'kubelab.sendPacket',
  title: 'Send a Request to a Service',
  icon: '$(rocket)',
  picker: { name: 'network', hint: 'trace its packet from outside to a pod' },
  menus: [{ menu: 'view/item/context', when: 'view == kubelab.explorer && viewItem == object.services', group: 'inline' }],
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const service = await serviceTarget(app, argument);
    if (service === undefined) return;
    await showPacketPath(app, { service });
  },
});
