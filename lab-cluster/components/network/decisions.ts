// What the network records in the trace: packets, the agent for NetworkPolicies, and the load balancer of the API
// servers.
import { defineDecision } from '../../base/sim/decision.ts';
import type { NetFault } from '../../base/sim/sim.ts';
import type { PacketWalk } from './packet-walk-types.ts';
import { type HopAct, hopText, verdictText, targetText } from './walk-words.ts';

export const packetSent = defineDecision<Pick<PacketWalk, 'outcome' | 'target' | 'end'>>({
  name: 'packet.send',
  outcome: ({ outcome }) => (outcome === 'answered' ? 'acted' : 'failed'),
  words({ target, end }) {
    const to = target === undefined ? '' : ` to ${targetText(target)}`;
    const what = target === undefined && end?.query ? 'DNS query' : target?.isDatagram ? 'datagram' : 'request';
    return { did: `sent a ${what}${to}`, decided: end && verdictText(end) };
  },
});

export type Passage =
  | { readonly type: 'arrives' | 'lookup' | 'answers' | 'ends' }
  | { readonly type: 'returns'; readonly to: string }
  | { readonly type: 'forwards'; readonly node: string; readonly place: string }
  | {
      readonly type: 'picks';
      readonly pod: string;
      readonly podUid: string | undefined;
      readonly count: number;
      readonly service: string;
      readonly serviceUid: string | undefined;
    };

export const packetPassed = defineDecision<{
  readonly passage: Passage;
  readonly source: string;
  readonly destination: string;
  readonly hops: readonly { readonly title: string; readonly act: HopAct }[];
}>({
  name: 'packet.pass',
  outcome: ({ passage }) => (passage.type === 'ends' ? 'failed' : 'acted'),
  words: ({ passage, source, destination, hops }) => ({
    did: passageText(passage, hops[0] ? hopText(hops[0].act) : ''),
    saw: `${source} → ${destination}`,
    decided: hops.map(({ title, act }) => `${title}: ${hopText(act)}`).join('; '),
  }),
});

function passageText(passage: Passage, firstHop: string): string {
  switch (passage.type) {
    case 'arrives':
      return '';
    case 'lookup':
      return `answers the lookup: ${firstHop}`;
    case 'answers':
      return 'answers the request';
    case 'ends':
      return firstHop;
    case 'returns':
      return `passes the answer on to the ${passage.to}`;
    case 'forwards':
      return `passes the packet on to ${passage.node || `the ${passage.place}`}`;
    case 'picks':
      return `picks ${passage.pod}, ${passage.count === 1 ? 'the only ready pod' : `one of ${passage.count} ready pods`} of Service ${passage.service}`;
  }
}

export const policiesSynced = defineDecision<{
  readonly node: string;
  readonly count: number;
  readonly isEnforcing: boolean;
}>({
  name: 'policy.sync',
  outcome: ({ isEnforcing }) => (isEnforcing ? 'acted' : 'unchanged'),
  words({ node, count, isEnforcing }) {
    if (!isEnforcing)
      return { saw: `The network plugin of ${node} ignores network policies.`, decided: 'Let every packet pass.' };
    return {
      saw: `${count} network ${count === 1 ? 'policy' : 'policies'}.`,
      decided:
        count === 0 ? 'Let every packet pass.' : `Filter the packets of the pods on ${node} that the policies select.`,
      wrote: `rules of policies in ${node}'s filter table, nothing in the API.`,
    };
  },
});

export const backendChecked = defineDecision<{
  readonly process: string;
  readonly isHealthy: boolean;
  readonly answer: number | NetFault;
}>({
  name: 'api-load-balancer.check',
  outcome: () => 'acted',
  words: ({ process, isHealthy, answer }) => ({
    did: isHealthy ? `sends connections to ${process}` : `took ${process} out`,
    because: isHealthy ? 'it is ready' : 'it failed its checks',
    saw: typeof answer === 'number' ? `/readyz answered ${answer}` : `/readyz gave no answer (${answer})`,
  }),
});
