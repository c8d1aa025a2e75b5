// Lets the user choose what a new cluster is like, keeps the choice as a setting, and starts the cluster.
import { vscode } from '../vscode.ts';
import { presets } from '../../lab-cluster/index.ts';
import { readSetting } from '../settings.ts';
import { defineCommand } from './command.ts';

export const startPreset = defineCommand({
  id: 'kubelab.startPreset',
  title: 'New Cluster from a Preset…',
  picker: {
    name: 'cluster',
    hint: 'managed cloud, kubeadm or high availability',
    // It replaces the user's own cluster, which is out of sight during a lesson or a link's visit.
    when: ({ lab, keeper }) => lab.state === null || keeper.running?.shelf === 'cluster',
  },
  async run(app) {
    const configuration = vscode.workspace.getConfiguration();
    const present = readSetting(configuration, 'kubelab.preset');
    const items = presets.map(({ name, summary }) => ({ label: `${name === present ? '$(check) ' : ''}${name}`, detail: summary, name }));
    const chosen = await vscode.window.showQuickPick(items, { title: 'Preset for the new cluster' });
    if (chosen === undefined) return;
    const detail = 'A preset applies to a new cluster. The objects in your current one will be lost.';
    if (
      (app.lab.isRunning || (await app.keeper.hasOwnCluster())) &&
      !(await app.confirm({ message: 'Replace your saved cluster?', detail, action: 'Replace Cluster' }))
    )
      return;
    // Without a folder, only the user's settings can hold it.
    const isGlobal = vscode.workspace.workspaceFolders === undefined;
    if (chosen.name !== present) await configuration.update('kubelab.preset', chosen.name, isGlobal);
    await app.starter.startAfresh('cluster');
  },
});
