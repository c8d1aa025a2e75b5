// Removes a control-plane node, with its member of etcd, from a highly available cluster.
import type { App } from '../../app.ts';
import { parseNodeId } from '../../explorer/tree-node.ts';
import { vscode } from '../../vscode.ts';
import { defineCommand } from '../command.ts';
import { hasCluster } from '../palette/picker-conditions.ts';

const title = 'Remove a Control-Plane Node';

export const removeControlPlane = defineCommand({
  id: 'kubelab.removeControlPlane',
  title,
  palette: false,
  picker: { name: 'cluster', hint: 'with its etcd member', when: hasCluster },
  menus: [
    {
      menu: 'view/item/context',
      when: 'view == kubelab.explorer && viewItem == section.replicated',
      group: '1_nodes@2',
    },
  ],
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    // Another extension or a link may name the node.
    const remove = typeof argument === 'string' && parseNodeId(argument) === undefined ? argument : await pickNode(app);
    if (remove === undefined) return;
    await app.lab.call('changeControlPlane', { remove });
    vscode.window.setStatusBarMessage(`$(server) ${remove} is leaving the control plane`, 8000);
  },
});

async function pickNode(app: App): Promise<string | undefined> {
  const { components } = await app.lab.call('picture', { cursor: { at: 'live' } });
  const servers = components.filter(({ name }) => name.startsWith('kube-apiserver/'));
  // The cluster explains why its only node stays.
  if (servers.length <= 1) return servers[0]?.host ?? 'control-plane';
  const items = servers.map(({ host, standing }) => ({ label: host, description: `API server ${standing ?? 'down'}` }));
  return (await vscode.window.showQuickPick(items, { title, placeHolder: 'Which node?' }))?.label;
}
