// Describes in a sentence what a matching packet rule does, based on its chain, its target and its comment.
import { commentOf, type Verdict } from '../../base/sim/netfilter.ts';
import type { Packet, TriedRule } from '../../base/sim/netfilter-walk.ts';
import { remembered } from '../../base/text/remembered.ts';

export interface RuleWords {
  readonly text: string;
  /** The component that assigned the address on which this rule depends. */
  readonly assignedBy: string;
  /** What the packet's destination address belongs to, if the rule says so. */
  readonly named?: { readonly what: string; readonly by: string };
  /** True when the rule chose one endpoint among several. */
  readonly isChoice: boolean;
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth'];

/** Undefined for rules that only jump to the next chain. `packet` is the packet after the whole table. */
export function describeRule(tried: TriedRule, all: readonly TriedRule[], packet: Packet): RuleWords | undefined {
  const { chain, rule } = tried;
  const { target } = rule;
  const comment = commentOf(rule);
  if (tried.verdict !== undefined) return describeVerdict(tried, tried.verdict);
  if (target?.kind === 'dnat')
    return plain(`rewrites the destination to ${target.address}:${target.port}`, 'CNI, published in the EndpointSlice');
  if (target?.kind === 'masquerade') return plain(`masquerades: the source becomes ${packet.source}`, 'the node itself');
  // A verdict has led to this chain, and says why.
  if (chain === 'reject-chain') return undefined;
  if (target?.kind === 'reject') return plain(`rejects: ${comment}`, '');
  if (target?.kind === 'drop') return plain(comment === '' ? 'drops it' : `drops: ${comment}`, '');
  if (target?.kind === 'mark' && chain.startsWith('KUBE-NP')) return plain(`${comment} allows it`, 'the network agent');
  if (target?.kind === 'goto' && remembers(tried)) return { text: choiceText(tried, all), assignedBy: '', isChoice: true };
  if (target?.kind !== 'jump') return undefined;
  if (target.chain === 'KUBE-MARK-MASQ' || target.chain === 'mark-for-masquerade') return plain(markText(chain), '');
  if (comment.includes(' -> ')) return { text: choiceText(tried, all), assignedBy: '', isChoice: true };
  if (chain === 'KUBE-SERVICES' && target.chain !== 'KUBE-NODEPORTS') return portal(comment);
  if (chain === 'KUBE-NODEPORTS') {
    const service = comment.split(':')[0];
    return plain(`port ${packetPort(tried)} of every node belongs to Service ${service}`, 'kube-apiserver');
  }
  if (chain.startsWith('KUBE-EXT-') && target.chain.startsWith('KUBE-SVL-'))
    return plain('stays on this node: externalTrafficPolicy is Local', '');
  return undefined;
}

/** What a map or a random choice of nftables did. */
function describeVerdict({ rule, drawn }: TriedRule, { comment, target }: Verdict): RuleWords | undefined {
  if (rule.target?.kind === 'choose') {
    const count = rule.target.verdicts.length;
    const text =
      count === 1 ? 'has one endpoint, which gets all connections' : `drew ${(drawn ?? 0).toFixed(3)}: chooses ${comment}, one of ${count}`;
    return { text, assignedBy: '', isChoice: true };
  }
  if (target.kind === 'drop') return plain(`drops: ${comment}`, '');
  if (target.kind === 'goto' && target.chain === 'reject-chain') return plain(`rejects: ${comment}`, '');
  if (target.kind === 'goto' && target.chain.startsWith('firewall-')) return undefined;
  return comment.includes(' ')
    ? portal(comment)
    : plain(`this port of every node belongs to Service ${comment.split(':')[0]}`, 'kube-apiserver');
}

function plain(text: string, assignedBy: string): RuleWords {
  return { text, assignedBy, isChoice: false };
}

function markText(chain: string): string {
  if (/^(?:KUBE-EXT|external)-/.test(chain))
    return 'comes from outside the cluster: marks the packet, so that the reply returns through this node';
  if (/^(?:KUBE-SEP|endpoint)-/.test(chain)) return 'the pod calls itself: marks the packet, so that the reply returns through this node';
  return 'the sender is not a pod: marks the packet, so that the reply returns through this node';
}

/** Describes rules of KUBE-SERVICES. Their comments have the form `default/web:http cluster IP`. */
const portal = remembered((comment): RuleWords => {
  const [service = '', ...rest] = comment.split(' ');
  const what = rest.join(' ');
  const by = what === 'loadbalancer IP' ? 'cloud-controller-manager' : what === 'external IP' ? 'the Service’s author' : 'kube-apiserver';
  const address = what === 'cluster IP' ? 'ClusterIP' : what;
  return {
    text: `this address is the ${address} of Service ${service}`,
    assignedBy: by,
    named: { what: `${address} of Service ${service.split(':')[0]}`, by },
    isChoice: false,
  };
});

function packetPort({ rule }: TriedRule): string {
  for (const match of rule.matches) if (match.kind === 'port' && match.destinationPort !== undefined) return String(match.destinationPort);
  return '';
}

function remembers({ rule }: TriedRule): boolean {
  return rule.matches.some(({ kind }) => kind === 'recent');
}

/** For example `third rule matches: drew 0.310, below its probability 0.500`. */
function choiceText(chosen: TriedRule, all: readonly TriedRule[]): string {
  if (remembers(chosen)) return 'this client was here before: sessionAffinity ClientIP keeps its endpoint';
  const rivals = all.filter((tried) => tried.chain === chosen.chain && commentOf(tried.rule).includes(' -> ') && !remembers(tried));
  const place = rivals.indexOf(chosen);
  const ordinal = ORDINALS[place] ?? `${place + 1}th`;
  const chance = chosen.rule.matches.find((match) => match.kind === 'random');
  if (chance === undefined || chosen.drawn === undefined) {
    return rivals.length === 1
      ? 'has one endpoint, which gets all connections'
      : `${ordinal} rule, the last one, gets all remaining connections`;
  }
  return `${ordinal} rule matches: drew ${chosen.drawn.toFixed(3)}, below its probability ${chance.probability.toFixed(3)}`;
}
