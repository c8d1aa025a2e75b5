// The packet rules of the network plugin that let pods reach the internet: routers outside know no addresses of pods, so the node puts its
// own address in. Models ip-masq-agent.
import type { Machine } from '../../base/sim/machine.ts';
import { type Chain, EMPTY_RULESET, type Match, type Ruleset } from '../../base/sim/netfilter.ts';
import { podCidrOf } from './cni.ts';

/** Nodes, pods and Services have addresses in this range. */
export const CLUSTER_RANGE = '10.0.0.0/8';
const POD_RANGE = '10.244.0.0/16';

const comment = (text: string): Match => ({ kind: 'comment', text });

const postrouting: Chain = {
  name: 'POSTROUTING',
  rules: [{ source: { range: POD_RANGE }, matches: [comment('packets of pods')], target: { kind: 'jump', chain: 'IP-MASQ' } }],
};

const masquerade: Chain = {
  name: 'IP-MASQ',
  rules: [
    {
      destination: { range: CLUSTER_RANGE },
      matches: [comment('keeps the address of the pod in the cluster')],
      target: { kind: 'return' },
    },
    { matches: [comment('leaves the cluster')], target: { kind: 'masquerade', randomPort: true } },
  ],
};

const rules: Ruleset = { nat: new Map([postrouting, masquerade].map((chain) => [chain.name, chain])), filter: new Map() };

export function masqueradeRules(machine: Machine): Ruleset {
  return podCidrOf(machine) === '' ? EMPTY_RULESET : rules;
}
