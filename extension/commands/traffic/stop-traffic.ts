// Stops the steady requests that Send Traffic has started.
import { ACTION_NAMES } from '../../../lab-cluster/base/text/object-actions.ts';
import { vscode } from '../../vscode.ts';
import type { App } from '../../app.ts';
import { showInformation, showWarning } from '../../notifications.ts';
import { defineCommand } from '../command.ts';
import { refOfArgument } from '../targets.ts';
import { trafficKey } from './traffic-targets.ts';

const shownMs = 8000;

export const stopTraffic = defineCommand({
  id: 'kubelab.stopTraffic',
  title: ACTION_NAMES.stopTraffic,
  palette: 'kubelab.traffic',
  picker: { name: 'network', hint: 'end the steady load', when: ({ lab }) => lab.state?.trafficTo !== undefined },
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const ref = refOfArgument(argument);
    const chosen = ref === undefined ? await pickRunning(app) : { target: trafficKey(ref) };
    if (chosen === undefined) return;
    const { lines, isRejected } = await app.lab.call('setTraffic', { action: 'stop', ...chosen });
    app.log('', ...lines.map((line) => `# ${line}`));
    if (isRejected) void showWarning(lines.join(' '));
    else vscode.window.setStatusBarMessage(lines.join(' '), shownMs);
  },
});

/** Without a target, all traffic stops. */
async function pickRunning(app: App): Promise<{ readonly target?: string } | undefined> {
  const rows = await app.lab.call('runningTraffic', null);
  if (rows.length === 0) return void showInformation('No traffic is running. Start it with “Kubelab: Send Traffic”.');
  if (rows.length === 1) return {};
  const items = [
    { label: 'All traffic', order: {} },
    ...rows.map(({ target, text }) => ({ label: target, detail: text, order: { target } })),
  ];
  return (await vscode.window.showQuickPick(items, { title: ACTION_NAMES.stopTraffic, placeHolder: 'Which traffic?' }))
    ?.order;
}
