// Replaces the running or saved cluster with a new, empty one.
import { toEmpty } from '../../activity/own-cluster.ts';
import { defineCommand } from '../command.ts';

export const reset = defineCommand({
  id: 'kubelab.reset',
  title: 'Reset Cluster',
  icon: '$(discard)',
  picker: { name: 'cluster', hint: 'delete everything and start over' },
  menus: [{ menu: 'view/title', when: 'view == kubelab.explorer', group: '9_cluster@1' }],
  async run(app) {
    await app.activities.go(toEmpty);
  },
});
