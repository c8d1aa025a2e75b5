// Removes a worker's machine and its Node from the running cluster.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import type { App } from '../../app.ts';
import { nodesId, parseNodeId } from '../../explorer/tree-node.ts';
import { vscode } from '../../vscode.ts';
import { defineCommand } from '../command.ts';
import { objectTarget } from '../targets.ts';
import { hasCluster } from '../palette/picker-conditions.ts';

const title = ACTION_NAMES.removeWorker;

export const removeWorker = defineCommand({
  id: 'kubelab.removeWorker',
  title,
  needsCluster: true,
  picker: { name: 'cluster', hint: 'delete the node and its disk', when: hasCluster },
  menus: [
    { menu: 'view/item/context', when: 'view == kubelab.explorer && viewItem == section.nodes', group: '1_nodes@2' },
  ],
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const remove = await workerOf(app, argument);
    if (remove === undefined) return;
    await app.lab.call('changeWorkers', { remove });
    vscode.window.setStatusBarMessage(`$(server) ${remove} was removed`, 8000);
  },
});

async function workerOf(app: App, argument: unknown): Promise<string | undefined> {
  // Another extension or a link may name the node.
  if (typeof argument === 'string' && parseNodeId(argument) === undefined) return argument;
  if (argument !== undefined && argument !== null && argument !== nodesId)
    return (await objectTarget(app, argument, title))?.name;
  // A machine that has not joined has no Node.
  const { machines = [] } = await app.lab.call('picture', { cursor: { at: 'live' } });
  const workers = machines.flatMap(({ name, role }) => (role === 'worker' ? name : []));
  return vscode.window.showQuickPick(workers, { title, placeHolder: 'Which worker node? Its disk will be deleted.' });
}
