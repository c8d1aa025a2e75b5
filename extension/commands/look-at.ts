// Shows the cluster as it was at a revision or an instant. Nothing changes.
import { loadTime } from '../time/load-time.ts';
import { defineCommand } from './command.ts';

export const lookAt = defineCommand({
  id: 'kubelab.lookAt',
  title: 'Look at a Past Revision',
  picker: { name: 'time', hint: 'see the past without changing anything' },
  run: async (app, argument) => (await loadTime()).lookAt(app, argument),
});
