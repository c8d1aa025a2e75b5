// Brings back the change that Undo has taken back.
import { loadTime } from '../../time/load-time.ts';
import { defineCommand, when } from '../command.ts';

export const redo = defineCommand({
  id: 'kubelab.redo',
  title: 'Redo the Change to the Cluster',
  icon: '$(redo)',
  palette: when.running,
  picker: { name: 'time', hint: 'bring back what you have undone' },
  run: async (app) => (await loadTime()).redo(app),
});
