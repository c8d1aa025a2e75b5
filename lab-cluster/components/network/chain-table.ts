// Turns a chain that chooses an endpoint into a table: each rule's probability, the random number drawn, and the chosen
// endpoint.
import type { Chain } from '../../base/sim/netfilter.ts';
import { chainShares } from '../../base/sim/chain-shares.ts';
import type { TriedRule } from '../../base/sim/netfilter-walk.ts';
import type { ChainTable } from './packet-walk-types.ts';

/** `tried` has all rules that were compared with the packet on that node. */
export function chainTable(chain: Chain, chosen: TriedRule, tried: readonly TriedRule[]): ChainTable {
  const drawn = new Map<string, number>();
  for (const each of tried) {
    if (each.chain === chain.name && each.rule.target?.kind === 'jump' && each.drawn !== undefined) {
      drawn.set(each.rule.target.chain, each.drawn);
    }
  }
  const verdict = chosen.verdict?.target ?? chosen.rule.target;
  const winner = verdict?.kind === 'jump' || verdict?.kind === 'goto' ? verdict.chain : '';
  return {
    service: chosen.rule.purpose?.name.service ?? serviceOfChain(chain.name),
    chain: chain.name,
    rows: chainShares(chain).map(({ target, towards, probability, share }) => {
      const draw = drawn.get(target);
      return {
        endpoint: towards,
        probability,
        share,
        chosen: target === winner,
        ...(draw === undefined ? {} : { drawn: draw }),
      };
    }),
  };
}

/** nftables names the Service in its chains: `service-ULMVA6XW-ns1/svc1/tcp/p80`. */
function serviceOfChain(name: string): string {
  return /^\w+-\w{8}-([^/]+\/[^/]+)/.exec(name)?.[1] ?? '';
}
