// Stops the cluster. It is saved, and the next start continues it.
import { toStopped } from '../../activity/own-cluster.ts';
import { defineCommand, when } from '../command.ts';

export const stop = defineCommand({
  id: 'kubelab.stop',
  title: 'Stop Cluster',
  icon: '$(debug-stop)',
  palette: when.running,
  menus: [{ menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '9_cluster@2' }],
  async run(app) {
    // A reload keeps a pause, but Start Cluster must give a cluster that runs. The stop rejects this call.
    if (app.lab.state?.paused === true) app.lab.call('resume', null).catch(() => undefined);
    // The move would first wait for the end of the start.
    if (app.lab.state?.phase === 'starting') void app.lab.stop();
    await app.activities.go(toStopped);
  },
});
