// Helpers that build packet rules, with the match modules in the order in which kube-proxy writes them.
import type { Match, Protocol, Rule, RulePurpose, Target } from '../../../base/sim/netfilter.ts';

/** The bit kube-proxy sets on packets that must leave with the node's own address as their source. */
export const MASQUERADE_MARK = 0x4000;

/** The packets that a rule applies to. An absent field matches every packet. */
export interface Where {
  readonly comment?: string;
  readonly purpose?: RulePurpose;
  readonly source?: string;
  readonly notSource?: string;
  readonly destination?: string;
  readonly protocol?: Protocol;
  readonly port?: number;
  /** Counts the packets in the kernel's list of this name. */
  readonly counter?: string;
  /** The source or destination address must belong to this node. */
  readonly local?: 'src' | 'dst';
  readonly probability?: number;
  /** The sender is in this list since at most `seconds`. Without `seconds`, it is added. */
  readonly recent?: { readonly list: string; readonly seconds?: number };
}

export function rule(where: Where, target: Target | undefined): Rule {
  const matches: Match[] = [];
  if (where.comment !== undefined) matches.push({ kind: 'comment', text: where.comment });
  if (where.local !== undefined) matches.push({ kind: 'local', side: where.local });
  if (where.recent !== undefined) matches.push({ kind: 'recent', ...where.recent });
  if (where.protocol !== undefined) {
    matches.push(where.port === undefined ? { kind: 'port' } : { kind: 'port', destinationPort: where.port });
  }
  if (where.counter !== undefined) matches.push({ kind: 'counter', name: where.counter });
  if (where.probability !== undefined) matches.push({ kind: 'random', probability: where.probability });
  return {
    ...(where.source === undefined ? {} : { source: { range: where.source } }),
    ...(where.notSource === undefined ? {} : { source: { range: where.notSource, negated: true } }),
    ...(where.destination === undefined ? {} : { destination: { range: where.destination } }),
    ...(where.protocol === undefined ? {} : { protocol: where.protocol }),
    ...(where.purpose && { purpose: where.purpose }),
    matches,
    ...(target === undefined ? {} : { target }),
  };
}

/** The purpose of a rule, with kube-proxy's comment for it. */
export function serving(
  name: RulePurpose['name'],
  type: Exclude<RulePurpose['type'], 'endpoint'>,
): Required<Pick<Where, 'comment' | 'purpose'>> {
  const verb = type === 'no endpoints' || type === 'no local endpoints' ? 'has ' : '';
  return { comment: type === 'node port' ? name.text : `${name.text} ${verb}${type}`, purpose: { type, name } };
}

export function jump(chain: string): Target {
  return { kind: 'jump', chain };
}

export const markForMasquerade: Target = jump('KUBE-MARK-MASQ');
export const reject: Target = { kind: 'reject' };
export const drop: Target = { kind: 'drop' };
