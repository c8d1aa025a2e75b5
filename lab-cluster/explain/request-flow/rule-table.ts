// Shows the rules that choose an endpoint of a Service as the evidence of a card.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Evidence } from '../../pictures/flow-types.ts';
import type { ChainTable } from '../../components/network/packet-walk-types.ts';
import { code, nameOf } from './wording.ts';

export const RULE_NAMES = { iptables: 'rules', ipvs: 'IPVS rules', nftables: 'nftables rules' } as const;

export function modeOf({ chain, scheduler }: ChainTable): keyof typeof RULE_NAMES {
  return scheduler === undefined ? (chain.startsWith('KUBE-') ? 'iptables' : 'nftables') : 'ipvs';
}

/** At most three rules. The chosen one is among them. */
export function ruleTable(table: ChainTable, pods: readonly Pod[]): Evidence {
  const { service, scheduler, rows } = table;
  const mode = modeOf(table);
  const from = Math.max(0, rows.findIndex(({ chosen }) => chosen) - 2);
  // A probability applies only to the packets that the earlier rules have left.
  const isOrdered = mode === 'iptables' && rows.length > 1;
  return {
    columns: [
      isOrdered
        ? `Rules for ${nameOf(service)}, tried in order`
        : `${mode === 'ipvs' ? 'Real server' : 'Rule'} for ${nameOf(service)}`,
      'Share',
      'Sends to',
      'On',
    ],
    rows: rows.slice(from, from + 3).map(({ endpoint, probability, share, chosen }, index) => {
      const test =
        probability < 1 ? `--probability ${probability.toFixed(3)}` : rows.length === 1 ? 'always' : 'all the rest';
      const rule = {
        iptables: test,
        ipvs: `${scheduler}, weight 1`,
        nftables: `numgen random mod ${rows.length}: ${from + index}`,
      }[mode];
      const values = [
        code(rule),
        [`${Number((share * 100).toPrecision(2))}%`],
        code(endpoint),
        [podAt(pods, endpoint)?.spec.nodeName ?? ''],
      ];
      return { cells: values.map((value) => ({ value })), ...(chosen && { isChosen: true }) };
    }),
  };
}

export function podAt(pods: readonly Pod[], endpoint: string): Pod | undefined {
  return pods.find(({ status }) => status.phase === 'Running' && endpoint.startsWith(`${status.podIP}:`));
}
