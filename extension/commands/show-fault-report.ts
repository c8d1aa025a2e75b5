// Shows what has happened since a fault began, beside its forecast.
import { defineCommand, when } from './command.ts';

export const showFaultReport = defineCommand({
  id: 'kubelab.showFaultReport',
  title: 'Show What a Fault Did',
  icon: '$(output)',
  palette: when.running,
  menus: [
    { menu: 'view/item/context', when: 'view == kubelab.explorer && viewItem == fault', group: 'inline@1' },
    { menu: 'view/item/context', when: 'view == kubelab.explorer && viewItem == fault', group: '1_fault@0' },
  ],
  async run(app, argument) {
    if (await app.ensureCluster()) await (await import('../faults/repair.ts')).report(app, argument);
  },
});
