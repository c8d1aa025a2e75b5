// Takes a backup of etcd, which the fault "Restore a backup of etcd" can restore.
import { showInformation } from '../notifications.ts';
import { defineCommand, when } from './command.ts';

export const takeBackup = defineCommand({
  id: 'kubelab.takeBackup',
  title: 'Take a Backup of etcd',
  palette: when.running,
  menus: [{ menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '5_faults@2' }],
  async run(app) {
    if (!(await app.ensureCluster())) return;
    const { backup } = await app.lab.call('fault', { action: 'backup' });
    if (backup === undefined) return;
    const { name, keys, revision } = backup;
    const text = `The backup ${name} has ${keys} keys, at revision ${revision}. Restore it with "Apply a Fault…".`;
    void showInformation(text);
  },
});
