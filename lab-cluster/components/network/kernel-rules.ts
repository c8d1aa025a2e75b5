// The packet rules in a machine's kernel as text, for `iptables-save`, `ipvsadm` and `nft` on a node.
import type { Machine } from '../../base/sim/machine.ts';
import { ipvsText } from '../../base/sim/ipvs.ts';
import { type Chain, EMPTY_RULESET, NETFILTER_SLOT, type Ruleset, saveText } from '../../base/sim/netfilter.ts';
import { nftText } from '../../base/sim/nftables-text.ts';
import type { RuleFormat } from '../../unix/network.ts';
import { masqueradeRules } from './masquerade.ts';
import { POLICY_SLOT } from './policy/policy-rules.ts';

/** Simplified: `nft` does not list the rules of iptables. */
export function kernelRules(machine: Machine, format: RuleFormat): string {
  const proxied = (machine.kernel.get(NETFILTER_SLOT) as Ruleset | undefined) ?? EMPTY_RULESET;
  const policies = (machine.kernel.get(POLICY_SLOT) as Ruleset | undefined) ?? EMPTY_RULESET;
  switch (format) {
    case 'nftables':
      return proxied.format === 'nftables' ? nftText(proxied, machine.address) : '';
    case 'ipvs':
      return ipvsText(proxied.ipvs ?? { virtualServers: new Map(), addresses: new Set() }, machine.address);
    case 'iptables': {
      const rulesets = [policies, ...(proxied.format === 'nftables' ? [] : [proxied]), masqueradeRules(machine)];
      return saveText({
        nat: merged(rulesets.map(({ nat }) => nat)),
        filter: merged(rulesets.map(({ filter }) => filter)),
      });
    }
  }
}

/** The rules of a policy come first in the kernel's own chains. */
function merged(tables: readonly ReadonlyMap<string, Chain>[]): ReadonlyMap<string, Chain> {
  const chains = new Map<string, Chain>();
  for (const table of tables) {
    for (const [name, { rules }] of table)
      chains.set(name, { name, rules: [...(chains.get(name)?.rules ?? []), ...rules] });
  }
  return chains;
}
