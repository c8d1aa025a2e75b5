// Creates the objects of another cluster, from the output of `kubectl get -o yaml`.
import { loadTime } from '../time/load-time.ts';
import { defineCommand } from './command.ts';

export const importObjects = defineCommand({
  id: 'kubelab.importObjects',
  title: 'Import Objects of Another Cluster',
  menus: [{ menu: 'view/title', when: 'view == kubelab.explorer', group: '7_share@3' }],
  run: async (app, argument) => (await loadTime()).importObjects(app, argument),
});
