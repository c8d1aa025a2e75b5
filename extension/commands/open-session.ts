// Replaces the cluster with that of a session file.
import { loadTime } from '../time/load-time.ts';
import { defineCommand } from './command.ts';

export const openSession = defineCommand({
  id: 'kubelab.openSession',
  title: 'Open a Session File',
  menus: [
    { menu: 'view/title', when: 'view == kubelab.explorer', group: '7_share@2' },
    { menu: 'explorer/context', when: 'resourceExtname == .kubelab', group: 'navigation@50' },
  ],
  run: async (app, argument) => (await loadTime()).openSession(app, argument),
});
