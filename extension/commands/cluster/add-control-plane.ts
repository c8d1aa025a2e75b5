// Adds a control-plane node to a highly available cluster.
import { vscode } from '../../vscode.ts';
import { defineCommand } from '../command.ts';
import { hasCluster } from '../palette/picker-conditions.ts';

export const addControlPlane = defineCommand({
  id: 'kubelab.addControlPlane',
  title: 'Add a Control-Plane Node',
  palette: false,
  icon: '$(add)',
  picker: { name: 'cluster', hint: 'in a highly available cluster', when: hasCluster },
  menus: [
    {
      menu: 'view/item/context',
      when: 'view == kubelab.explorer && viewItem == section.replicated',
      group: '1_nodes@1',
    },
  ],
  async run(app) {
    if (!(await app.ensureCluster())) return;
    const { node } = await app.lab.call('changeControlPlane', {});
    vscode.window.setStatusBarMessage(`$(server) ${node} is joining the control plane`, 8000);
  },
});
