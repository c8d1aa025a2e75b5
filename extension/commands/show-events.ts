// Opens the events of a namespace as a live table, with the newest first.
import { showKubectl } from '../kube/kubectl-line.ts';
import { eventsCommand } from '../views/event-table.ts';
import { parseNodeId } from '../views/tree-node.ts';
import { defineCommand } from './command.ts';

export const showEvents = defineCommand({
  id: 'kubelab.showEvents',
  title: 'Show Events',
  picker: { name: 'inspect', hint: 'kubectl events, as a live table' },
  menus: [{ menu: 'view/item/context', when: 'view == kubelab.explorer && viewItem == object.namespaces', group: '1_look@3' }],
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const row = typeof argument === 'string' ? parseNodeId(argument) : undefined;
    const namespace = row?.type === 'group' ? row.namespace : row?.type === 'namespace' ? row.name : app.namespace;
    showKubectl(app, eventsCommand(namespace));
    await app.documents.openEvents(namespace);
  },
});
