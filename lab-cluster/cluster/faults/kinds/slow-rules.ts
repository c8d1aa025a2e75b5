// Lets the Service rules of all nodes take effect late, as in a large cluster.
import { beginRulesLag } from '../../../base/sim/timing.ts';
import { defineFault } from '../fault.ts';

/** Less than the time between two syncs, so that no older rules arrive after the repair's newer ones. */
export const RULES_LAG_MS = 900;

export const slowRules = defineFault({
  name: 'slow-rules',
  title: 'Delay the Service rules',
  summary: 'The rules of kube-proxy take effect late, as in a large cluster.',
  target: 'service',
  targets: () => ['kube-proxy'],
  plan: (world) => ({
    title: `the Service rules lag by ${RULES_LAG_MS / 1000} s`,
    badge: 'slow rules',
    repair: 'End the delay',
    action: ['slow down', 'the Service rules'],
    reverse: ['repair', 'the Service rules'],
    forecast: () => [
      {
        text: `A deleted pod gets requests for ${RULES_LAG_MS / 1000} s longer. They fail if it closes its port at once.`,
      },
      { text: 'A preStop hook that sleeps keeps the port open until the rules have changed.' },
    ],
    begin: () => beginRulesLag(world.kernel, RULES_LAG_MS),
  }),
});
