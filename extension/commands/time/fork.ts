// Continues from an earlier point, and keeps the present timeline as a bookmark. For key bindings: the timeline does
// the same.
import { loadTime } from '../../time/load-time.ts';
import { defineCommand } from '../command.ts';

export const fork = defineCommand({
  id: 'kubelab.fork',
  title: 'Fork from a Past Instant',
  palette: false,
  run: async (app, argument) => (await loadTime()).fork(app, argument),
});
