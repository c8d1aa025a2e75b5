// Starts every process again, with etcd's state of an earlier revision.
import { loadTime } from '../time/load-time.ts';
import { defineCommand, when } from './command.ts';

export const restore = defineCommand({
  id: 'kubelab.restore',
  title: 'Restore a Past Revision and Restart Every Process',
  palette: when.running,
  menus: [{ menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '6_past@3' }],
  run: async (app, argument) => (await loadTime()).restore(app, argument),
});
