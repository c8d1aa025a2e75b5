// Says what a matching packet rule does, based on its chain, its target and its purpose.
import { commentOf, type RulePurpose, type Verdict } from '../../base/sim/netfilter.ts';
import type { Packet, TriedRule } from '../../base/sim/netfilter-walk.ts';
import type { HopAct } from './walk-words.ts';
import { allowances } from './policy/policy-rules.ts';
import { addressKind, type AddressOwner, assignerOf } from './address-owner.ts';

export interface RuleWords {
  readonly act: HopAct;
  /** The component that assigned the address on which this rule depends. */
  readonly assignedBy: string;
  /** What the packet's destination address belongs to, if the rule says so. */
  readonly owner?: AddressOwner;
  /** True when the rule chose one endpoint among several. */
  readonly isChoice: boolean;
}

/** Undefined for rules that only jump to the next chain. `packet` is the packet after the whole table. */
export function describeRule(tried: TriedRule, all: readonly TriedRule[], packet: Packet): RuleWords | undefined {
  const { chain, rule } = tried;
  const { target, purpose } = rule;
  const comment = commentOf(rule);
  if (tried.verdict !== undefined) return describeVerdict(tried, tried.verdict);
  if (target?.kind === 'dnat')
    return plain(
      { type: 'rewrites', address: target.address, port: target.port },
      'CNI, published in the EndpointSlice',
    );
  if (target?.kind === 'masquerade') return plain({ type: 'masquerades', source: packet.source }, 'the node itself');
  // A verdict has led to this chain, and says why.
  if (chain === 'reject-chain') return undefined;
  if (target?.kind === 'reject') return plain({ type: 'rejects', comment }, '');
  if (target?.kind === 'drop') return plain({ type: 'drops', comment }, '');
  const allowance = target && allowances.get(target);
  if (allowance) return plain(allowance, 'the network agent');
  if (target?.kind === 'goto' && remembers(tried))
    return { act: choiceAct(tried, all), assignedBy: '', isChoice: true };
  if (target?.kind !== 'jump') return undefined;
  if (target.chain === 'KUBE-MARK-MASQ' || target.chain === 'mark-for-masquerade') return plain(markAct(chain), '');
  if (purpose?.type === 'endpoint') return { act: choiceAct(tried, all), assignedBy: '', isChoice: true };
  if (purpose?.type === 'node port')
    return plain(
      { type: 'nodePort', port: packetPort(tried), service: purpose.name.service, uid: purpose.name.uid },
      'kube-apiserver',
    );
  if (chain === 'KUBE-SERVICES' && target.chain !== 'KUBE-NODEPORTS')
    return purpose ? portal(purpose) : plain({ type: 'checksSets' }, '');
  if (chain.startsWith('KUBE-EXT-') && target.chain.startsWith('KUBE-SVL-')) return plain({ type: 'staysLocal' }, '');
  return undefined;
}

/** What a map or a random choice of nftables did. */
function describeVerdict({ rule, drawn }: TriedRule, { comment, target, purpose }: Verdict): RuleWords | undefined {
  if (rule.target?.kind === 'choose') {
    const count = rule.target.verdicts.length;
    const act: HopAct =
      count === 1 ? { type: 'onlyEndpoint' } : { type: 'drawnEndpoint', drawn: drawn ?? 0, endpoint: comment, count };
    return { act, assignedBy: '', isChoice: true };
  }
  if (target.kind === 'drop') return plain({ type: 'drops', comment }, '');
  if (target.kind === 'goto' && target.chain === 'reject-chain') return plain({ type: 'rejects', comment }, '');
  if (purpose === undefined) return undefined;
  return purpose.type === 'node port'
    ? plain({ type: 'nodePort', service: purpose.name.service, uid: purpose.name.uid }, 'kube-apiserver')
    : portal(purpose);
}

function plain(act: HopAct, assignedBy: string): RuleWords {
  return { act, assignedBy, isChoice: false };
}

function markAct(chain: string): HopAct {
  if (/^(?:KUBE-EXT|external)-/.test(chain)) return { type: 'marks', sender: 'outside' };
  if (/^(?:KUBE-SEP|endpoint)-/.test(chain)) return { type: 'marks', sender: 'itself' };
  return { type: 'marks', sender: 'node' };
}

function portal(purpose: RulePurpose): RuleWords {
  return {
    act: { type: 'portal', kind: addressKind(purpose), service: purpose.name.text, uid: purpose.name.uid },
    assignedBy: assignerOf(purpose),
    owner: { type: 'service', purpose },
    isChoice: false,
  };
}

function packetPort({ rule }: TriedRule): string {
  for (const match of rule.matches)
    if (match.kind === 'port' && match.destinationPort !== undefined) return String(match.destinationPort);
  return '';
}

function remembers({ rule }: TriedRule): boolean {
  return rule.matches.some(({ kind }) => kind === 'recent');
}

function choiceAct(chosen: TriedRule, all: readonly TriedRule[]): HopAct {
  if (remembers(chosen)) return { type: 'affinity' };
  const rivals = all.filter(
    (tried) => tried.chain === chosen.chain && tried.rule.purpose?.type === 'endpoint' && !remembers(tried),
  );
  const place = rivals.indexOf(chosen);
  const chance = chosen.rule.matches.find((match) => match.kind === 'random');
  if (chance === undefined || chosen.drawn === undefined) {
    return rivals.length === 1 ? { type: 'onlyEndpoint' } : { type: 'lastRule', index: place };
  }
  return { type: 'drawnRule', index: place, drawn: chosen.drawn, probability: chance.probability };
}
