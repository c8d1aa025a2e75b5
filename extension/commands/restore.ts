// Starts every process again, with etcd's state of an earlier revision.
import { loadTime } from '../time/load-time.ts';
import { defineCommand } from './command.ts';

export const restore = defineCommand({
  id: 'kubelab.restore',
  title: 'Restore a Past Revision',
  picker: { name: 'time', hint: 'roll etcd back, and restart every process' },
  run: async (app, argument) => (await loadTime()).restore(app, argument),
});
