// Shows the cluster as it was at a revision or an instant. Nothing changes.
import { loadTime } from '../time/load-time.ts';
import { defineCommand, when } from './command.ts';

export const lookAt = defineCommand({
  id: 'kubelab.lookAt',
  title: 'Look at a Past Revision',
  palette: when.running,
  menus: [{ menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '6_past@1' }],
  run: async (app, argument) => (await loadTime()).lookAt(app, argument),
});
