// Takes back the last change to the cluster, also after a reload. The files stay as they are.
import { loadTime } from '../../time/load-time.ts';
import { defineCommand, when } from '../command.ts';

export const undo = defineCommand({
  id: 'kubelab.undo',
  title: 'Undo the Last Change to the Cluster',
  icon: '$(discard)',
  palette: when.running,
  picker: { name: 'time', hint: 'take back an Apply, a deletion or a fault' },
  run: async (app) => (await loadTime()).undo(app),
});
