// The packet rules of the network plugin that let pods reach the internet: routers outside know no addresses of pods,
// so the node puts its own address in. Models ip-masq-agent.
import { type Machine, slot } from '../../base/sim/machine.ts';
import { type Chain, EMPTY_RULESET, type Match, type Ruleset } from '../../base/sim/netfilter.ts';
import { podCidrOf } from './cni.ts';

/** Nodes, pods and Services have addresses in this range. */
export const CLUSTER_RANGE = '10.0.0.0/8';

const comment = (text: string): Match => ({ kind: 'comment', text });

/** By the range of all pods. */
const rulesets = new Map<string, Ruleset>();

function rulesFor(range: string): Ruleset {
  const postrouting: Chain = {
    name: 'POSTROUTING',
    rules: [{ source: { range }, matches: [comment('packets of pods')], target: { kind: 'jump', chain: 'IP-MASQ' } }],
  };
  const kept = (range.startsWith('10.') ? [CLUSTER_RANGE] : [CLUSTER_RANGE, range]).map(
    (inside): Chain['rules'][number] => ({
      destination: { range: inside },
      matches: [comment('keeps the address of the pod in the cluster')],
      target: { kind: 'return' },
    }),
  );
  const masquerade: Chain = {
    name: 'IP-MASQ',
    rules: [...kept, { matches: [comment('leaves the cluster')], target: { kind: 'masquerade', randomPort: true } }],
  };
  return { nat: new Map([postrouting, masquerade].map((chain) => [chain.name, chain])), filter: new Map() };
}

/** Simplified: the range of all pods is the /16 around the node's own range. */
export function masqueradeRules(machine: Machine): Ruleset {
  const own = podCidrOf(machine);
  if (own === '') return EMPTY_RULESET;
  const range = `${own.split('.', 2).join('.')}.0.0/16`;
  return slot(rulesets, range, () => rulesFor(range));
}
