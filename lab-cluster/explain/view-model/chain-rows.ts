// Builds the table of an endpoint chain after a sync of kube-proxy.
import { chainShares } from '../../base/sim/chain-shares.ts';
import type { Chain } from '../../base/sim/netfilter.ts';
import type { ChainTable } from '../../components/network/packet-walk-types.ts';

/** Marks new endpoints as chosen. Undefined if the chain no longer exists. */
export function changedChainTable(
  service: string,
  before: Chain | undefined,
  after: Chain | undefined,
  scheduler?: string,
): ChainTable | undefined {
  if (after === undefined) return undefined;
  const old = new Map(before === undefined ? [] : chainShares(before).map(({ target, share }) => [target, share]));
  const rows = chainShares(after).map(({ target, towards, probability, share }) => {
    const shareBefore = old.get(target);
    const chosen = before !== undefined && shareBefore === undefined;
    return { endpoint: towards, probability, share, chosen, ...(shareBefore === undefined ? {} : { shareBefore }) };
  });
  if (scheduler !== undefined)
    return { service, chain: 'IPVS', scheduler, rows: rows.map((row) => ({ ...row, probability: row.share })) };
  return { service, chain: after.name, rows };
}
