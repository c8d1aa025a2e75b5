// Saves the cluster with its history as one file.
import { loadTime } from '../time/load-time.ts';
import { defineCommand, when } from './command.ts';

export const saveSession = defineCommand({
  id: 'kubelab.saveSession',
  title: 'Save Session to a File',
  palette: when.running,
  menus: [{ menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '7_share@1' }],
  run: async (app, argument) => (await loadTime()).saveSession(app, argument),
});
