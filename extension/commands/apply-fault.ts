// Breaks a part of the cluster, after it has said what will happen.
import { defineCommand } from './command.ts';

export const applyFault = defineCommand({
  id: 'kubelab.applyFault',
  title: 'Inject a Fault…',
  icon: '$(zap)',
  picker: { name: 'faults', hint: 'latency, packet loss, DNS outage, lost quorum, expired certificate and more' },
  menus: [
    {
      menu: 'view/item/context',
      when: 'view == kubelab.explorer && viewItem =~ /^(component\\.up|object\\.nodes(_cordoned)?)$/',
      group: '5_machine@0',
    },
  ],
  async run(app, argument) {
    if (await app.ensureCluster()) await (await import('../faults/apply.ts')).askAndApply(app, argument);
  },
});
