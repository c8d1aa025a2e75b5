// Continues from an earlier point, and keeps the present timeline as a bookmark.
import { loadTime } from '../time/load-time.ts';
import { defineCommand } from './command.ts';

export const fork = defineCommand({
  id: 'kubelab.fork',
  title: 'Fork from a Past Instant',
  picker: { name: 'time', hint: 'go back, and keep the present as a bookmark' },
  run: async (app, argument) => (await loadTime()).fork(app, argument),
});
