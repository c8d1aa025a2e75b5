// Shows the cluster as it was at a revision or an instant. Nothing changes. For key bindings: the timeline does the
// same.
import { loadTime } from '../../time/load-time.ts';
import { defineCommand } from '../command.ts';

export const lookAt = defineCommand({
  id: 'kubelab.lookAt',
  title: 'Look at a Past Revision',
  palette: false,
  run: async (app, argument) => (await loadTime()).lookAt(app, argument),
});
