// Opens a terminal that shows the log of a container, or those of all pods of a workload or Service.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { shellLine } from '../../../lab-cluster/base/text/shell-word.ts';
import { showKubectl } from '../../kube/kubectl-line.ts';
import { podSelector } from '../../pods/container-ref.ts';
import { defineCommand } from '../command.ts';
import { refOfArgument } from '../targets.ts';
import { defineTerminalCommand } from './terminal-command.ts';

const ofOnePod = defineTerminalCommand({
  id: 'kubelab.followLogs',
  title: ACTION_NAMES.followLogs,
  icon: 'output',
  withInit: true,
  kubectl: { verb: 'logs -f', end: '' },
  open: (app, container) => app.logTerminals.open({ container }),
});

export const followLogs = defineCommand({
  ...ofOnePod,
  async run(app, argument) {
    const ref = refOfArgument(argument);
    if (ref === undefined || ref.plural === 'pods') return ofOnePod.run(app, argument);
    if (!(await app.ensureCluster())) return;
    const pods = shellLine(['-l', await podSelector(app.api, ref), '-n', ref.namespace ?? app.namespace]);
    showKubectl(app, `kubectl logs -f ${pods} --all-containers --prefix --max-log-requests=20`);
    app.logTerminals.open({ ref });
  },
});
