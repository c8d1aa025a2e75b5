// Breaks a part of the cluster, after it has said what will happen.
import { defineCommand, when } from './command.ts';

export const applyFault = defineCommand({
  id: 'kubelab.applyFault',
  title: 'Apply a Fault…',
  icon: '$(zap)',
  palette: when.running,
  menus: [
    {
      menu: 'view/item/context',
      when: 'view == kubelab.explorer && viewItem =~ /^(component\\.up|object\\.nodes)$/',
      group: '5_machine@0',
    },
    { menu: 'view/title', when: `view == kubelab.explorer && ${when.running}`, group: '5_faults@1' },
  ],
  async run(app, argument) {
    if (await app.ensureCluster()) await (await import('../faults/apply.ts')).askAndApply(app, argument);
  },
});
