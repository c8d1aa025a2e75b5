// Stops serving the cluster to kubectl. The cluster keeps running.
import { defineCommand } from '../commands/command.ts';
import type { DesktopApp } from './desktop-app.ts';

export const unserve = defineCommand({
  id: 'kubelab.unserve',
  title: 'Stop Serving the Cluster to kubectl',
  palette: 'kubelab.served',
  menus: [{ menu: 'view/title', when: 'view == kubelab.explorer && kubelab.served', group: '8_kubectl@2' }],
  async run(app: DesktopApp) {
    await app.kubectl.stop();
  },
});
