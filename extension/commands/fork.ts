// Continues from an earlier point, and keeps the present timeline as a bookmark.
import { loadTime } from '../time/load-time.ts';
import { defineCommand, when } from './command.ts';

export const fork = defineCommand({
  id: 'kubelab.fork',
  title: 'Fork from a Past Instant',
  palette: when.running,
  menus: [{ menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '6_past@2' }],
  run: async (app, argument) => (await loadTime()).fork(app, argument),
});
