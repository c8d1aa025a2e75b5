// Restarts a killed process. It continues from the state in etcd.
import { vscode } from '../../vscode.ts';
import { defineCommand } from '../command.ts';
import { componentTarget } from '../targets.ts';

export const restartComponent = defineCommand({
  id: 'kubelab.restartComponent',
  title: 'Restart a Component',
  palette: false,
  icon: '$(debug-restart)',
  picker: { name: 'faults', hint: 'bring a killed component back' },
  menus: [
    { menu: 'view/item/context', when: 'view == kubelab.explorer && viewItem == component.down', group: 'inline' },
  ],
  async run(app, argument) {
    if (!(await app.ensureCluster())) return;
    const process = await componentTarget(app, argument, false);
    if (process === undefined) return;
    await app.lab.call('restart', { process });
    vscode.window.setStatusBarMessage(`$(debug-restart) ${process} is up again`, 5000);
    await (await import('../../faults/short-forms.ts')).announceFault(app, 'kill', process, 'ended');
  },
});
