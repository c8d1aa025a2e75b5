// Starts steady requests to a Service, Ingress, Gateway or route. The Application picture counts them on its lines.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { vscode } from '../../vscode.ts';
import { showInformation, showWarning } from '../../notifications.ts';
import { defineCommand } from '../command.ts';
import { stopTraffic } from './stop-traffic.ts';
import { pickObject, refOfArgument } from '../targets.ts';
import { TRAFFIC_PLURALS, trafficKey } from './traffic-targets.ts';

export const sendTraffic = defineCommand({
  id: 'kubelab.sendTraffic',
  title: ACTION_NAMES.sendTraffic,
  icon: '$(pulse)',
  picker: { name: 'network', hint: 'a steady load that reveals downtime' },
  async run(app, argument, picture) {
    if (!(await app.ensureCluster())) return;
    const ref = refOfArgument(argument) ?? (await pickObject(app, ACTION_NAMES.sendTraffic, TRAFFIC_PLURALS));
    if (ref === undefined) return;
    const { lines, isRejected } = await app.lab.call('setTraffic', { action: 'start', target: trafficKey(ref) });
    app.log('', ...lines.map((line) => `# ${line}`));
    if (isRejected) return void showWarning(lines.join(' '));
    if (picture === 'show') app.clusterView.showTab('Application');
    if (picture === 'show' || app.clusterView.showsLiveCard)
      return void vscode.window.setStatusBarMessage(lines.join(' '), 12_000);
    // The message may outlast the cluster, and its button must not start a new one.
    void showInformation(lines.join(' '), stopTraffic.title).then((button) =>
      button === undefined || !app.lab.isRunning ? undefined : stopTraffic.run(app, ref),
    );
  },
});
