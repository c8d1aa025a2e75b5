// Opens the events of a namespace or of an object as a live table.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { showKubectl } from '../../kube/kubectl-line.ts';
import { parseNodeId } from '../../explorer/tree-node.ts';
import { defineCommand } from '../command.ts';
import { refOfArgument } from '../targets.ts';

export const showEvents = defineCommand({
  id: 'kubelab.showEvents',
  title: ACTION_NAMES.showEvents,
  picker: { name: 'inspect', hint: 'kubectl events, as a live table' },
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const row = typeof argument === 'string' ? parseNodeId(argument) : undefined;
    const ref = refOfArgument(argument) ?? {
      plural: 'namespaces',
      name: row?.type === 'group' ? row.namespace : app.namespace,
    };
    // The events of cluster-wide objects are in `default`. The name of a workload also finds its pods.
    const scope =
      ref.plural === 'namespaces'
        ? { namespace: ref.name, search: '' }
        : { namespace: ref.namespace ?? 'default', search: ref.name };
    showKubectl(app, `kubectl events -n ${scope.namespace}`);
    await (await import('../../events/events-panel.ts')).showEventTable(app, scope);
  },
});
