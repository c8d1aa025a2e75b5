// Linux packet rules as data: tables, chains and rules, and their text as `iptables-save` prints it.
// kube-proxy writes the rules; netfilter-walk.ts follows packets through them.

import type { IpvsTable } from './virtual-server.ts';

export type Protocol = 'tcp' | 'udp' | 'sctp';
/** Rules with ports never match ICMP, which `ping` uses. */
export type PacketProtocol = Protocol | 'icmp';
export type TableName = 'nat' | 'filter' | 'raw';

/** An address or a range (`10.96.0.10`, `10.244.0.0/16`), or everything but it. */
export interface AddressMatch {
  readonly range: string;
  readonly negated?: boolean;
}

/** One `-m` module of a rule, in the order it was written. */
export type Match =
  | { readonly kind: 'comment'; readonly text: string }
  /** `-m tcp`, optionally with `--dport`, which can be a range up to `lastPort`. */
  | { readonly kind: 'port'; readonly destinationPort?: number; readonly lastPort?: number }
  /** `-m set --match-set`: the address is in the set. `by`: the members are addresses with ports, or only ports. */
  | {
      readonly kind: 'set';
      readonly set: AddressSet;
      readonly side: 'src' | 'dst';
      readonly by?: 'address-port' | 'port';
      readonly negated?: boolean;
    }
  /** `-m recent`: with `seconds`, the sender was added to the list that recently. Without, adds it and matches. */
  | { readonly kind: 'recent'; readonly list: string; readonly seconds?: number }
  /**
   * `-m addrtype --dst-type LOCAL`: the address belongs to this machine. `isPrimary`: it is the one that other machines
   * use.
   */
  | { readonly kind: 'local'; readonly side: 'src' | 'dst'; readonly isPrimary?: boolean }
  /** `-m nfacct`: counts the packet, and always matches. */
  | { readonly kind: 'counter'; readonly name: string }
  /** `-m statistic --mode random`: matches at random. */
  | { readonly kind: 'random'; readonly probability: number }
  | { readonly kind: 'mark'; readonly value: number; readonly mask: number; readonly negated?: boolean }
  | { readonly kind: 'conntrack'; readonly states: readonly ConnectionState[]; readonly negated?: boolean };

/** A named set of the kernel, as `ipset` fills it. */
export interface AddressSet {
  readonly name: string;
  /** `10.244.1.5`, `10.244.1.5,tcp:80`, or `,tcp:80`. */
  readonly members: ReadonlySet<string>;
  readonly ranges?: readonly string[];
  /** Parts of the ranges that do not belong to the set (`nomatch`). */
  readonly except?: readonly string[];
}

export type ConnectionState = 'NEW' | 'ESTABLISHED' | 'RELATED' | 'INVALID' | 'DNAT';

export type Target =
  | { readonly kind: 'jump'; readonly chain: string }
  /** Like a jump, but does not come back to the next rule. */
  | { readonly kind: 'goto'; readonly chain: string }
  /** nftables: looks up the packet's destination in a map of verdicts. */
  | { readonly kind: 'lookup'; readonly map: VerdictMap }
  /** nftables: chooses one of the verdicts at random. */
  | { readonly kind: 'choose'; readonly verdicts: readonly Verdict[] }
  | { readonly kind: 'return' }
  | { readonly kind: 'accept' }
  | { readonly kind: 'drop' }
  | { readonly kind: 'reject' }
  /** `MARK --set-xmark value/mask`: clears the mask's bits, then flips the value's. */
  | { readonly kind: 'mark'; readonly value: number; readonly mask: number }
  | { readonly kind: 'dnat'; readonly address: string; readonly port: number }
  | { readonly kind: 'masquerade'; readonly randomPort: boolean };

/** Why kube-proxy wrote a rule. A real rule has this only in its comment. */
export interface RulePurpose {
  readonly type:
    | 'cluster IP'
    | 'external IP'
    | 'loadbalancer IP'
    | 'node port'
    | 'endpoint'
    | 'no endpoints'
    | 'no local endpoints';
  /** `service` is `namespace/name`, and `text` adds the name of the port. */
  readonly name: { readonly service: string; readonly uid: string; readonly text: string };
}

/** A verdict in a map or a random choice. `comment` says what it means, `label` is what nft prints beside it. */
export interface Verdict {
  readonly comment: string;
  readonly label?: string;
  readonly purpose?: RulePurpose;
  readonly target: Target;
}

export interface VerdictMap {
  readonly name: string;
  readonly comment: string;
  /** Whether its keys are `10.96.0.10 . tcp . 80`, or `tcp . 30080`. */
  readonly by: 'address-port' | 'port';
  readonly verdicts: ReadonlyMap<string, Verdict>;
}

export interface Rule {
  readonly purpose?: RulePurpose;
  readonly source?: AddressMatch;
  readonly destination?: AddressMatch;
  readonly protocol?: Protocol;
  readonly matches: readonly Match[];
  /** Absent: the rule only counts. */
  readonly target?: Target;
}

export interface Chain {
  readonly name: string;
  /** Only nftables has comments for chains. */
  readonly comment?: string;
  readonly rules: readonly Rule[];
}

/**
 * The value of the slot `netfilter` in a machine's kernel state. The maps may compute a chain when it is first read.
 * The chains of the kernel's hooks have the names that iptables gives them.
 */
export interface Ruleset {
  /** The program that lists the rules. Absent: iptables. */
  readonly format?: 'nftables';
  /** The kernel's load balancer, if kube-proxy uses it. */
  readonly ipvs?: IpvsTable;
  readonly nat: ReadonlyMap<string, Chain>;
  readonly filter: ReadonlyMap<string, Chain>;
  /** The rules before addresses are translated. Only kube-proxy's mode nftables has some. */
  readonly raw?: ReadonlyMap<string, Chain>;
}

export const NETFILTER_SLOT = 'netfilter';

/** The rules of a kernel before any process has written some: it accepts every packet. */
export const EMPTY_RULESET: Ruleset = { nat: new Map(), filter: new Map() };

const BUILT_IN = new Set(['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING']);

/** The comment of a rule, or an empty text. */
export function commentOf(rule: Rule): string {
  for (const match of rule.matches) if (match.kind === 'comment') return match.text;
  return '';
}

/** One rule as `iptables-save` prints it: `-A KUBE-SERVICES -d 10.96.0.10/32 -p tcp … -j KUBE-SVC-…`. */
export function ruleText(chain: string, rule: Rule): string {
  let options = ruleOptions.get(rule);
  if (options === undefined) ruleOptions.set(rule, (options = optionsText(rule)));
  return `-A ${chain}${options}`;
}

/** Each packet notes the texts of the rules that it matches. */
const ruleOptions = new WeakMap<Rule, string>();

function optionsText(rule: Rule): string {
  const parts = [''];
  if (rule.source !== undefined) parts.push(addressText('-s', rule.source));
  if (rule.destination !== undefined) parts.push(addressText('-d', rule.destination));
  if (rule.protocol !== undefined) parts.push(`-p ${rule.protocol}`);
  for (const match of rule.matches) parts.push(matchText(match, rule.protocol ?? 'tcp'));
  if (rule.target !== undefined) parts.push(`-j ${targetText(rule.target)}`);
  return parts.join(' ');
}

function addressText(option: string, match: AddressMatch): string {
  const range = match.range.includes('/') ? match.range : `${match.range}/32`;
  return `${match.negated === true ? '! ' : ''}${option} ${range}`;
}

function matchText(match: Match, protocol: Protocol): string {
  switch (match.kind) {
    case 'comment':
      return `-m comment --comment "${match.text}"`;
    case 'port':
      return match.destinationPort === undefined
        ? `-m ${protocol}`
        : `-m ${protocol} --dport ${portText(match.destinationPort, match.lastPort)}`;
    case 'set':
      return `-m set --match-set ${match.set.name} ${match.side}${match.by === 'address-port' ? `,${match.side}` : ''}`;
    case 'recent': {
      const action = match.seconds === undefined ? '--set' : `--rcheck --seconds ${match.seconds} --reap`;
      return `-m recent ${action} --name ${match.list} --mask 255.255.255.255 --rsource`;
    }
    case 'local':
      return `-m addrtype --${match.side}-type LOCAL`;
    case 'counter':
      // Two spaces, as iptables prints them.
      return `-m nfacct --nfacct-name  ${match.name}`;
    case 'random':
      return `-m statistic --mode random --probability ${probabilityText(match.probability)}`;
    case 'mark':
      return `-m mark ${match.negated === true ? '! ' : ''}--mark ${hex(match.value)}/${hex(match.mask)}`;
    case 'conntrack':
      return `-m conntrack ${match.negated === true ? '! ' : ''}--ctstate ${match.states.join(',')}`;
  }
}

function portText(first: number, last = first): string {
  return first === last ? String(first) : `${first}:${last}`;
}

/** The kernel stores a probability in 31 bits, so it prints a third as 0.33333333349. */
function probabilityText(probability: number): string {
  return (Math.round(probability * 0x80000000) / 0x80000000).toFixed(11);
}

function hex(value: number): string {
  return `0x${value.toString(16)}`;
}

function targetText(target: Target): string {
  switch (target.kind) {
    case 'jump':
      return target.chain;
    case 'goto':
    case 'lookup':
    case 'choose':
      return target.kind;
    case 'return':
      return 'RETURN';
    case 'accept':
      return 'ACCEPT';
    case 'drop':
      return 'DROP';
    case 'reject':
      return 'REJECT --reject-with icmp-port-unreachable';
    case 'mark':
      return `MARK --set-xmark ${hex(target.value)}/${hex(target.mask)}`;
    case 'dnat':
      return `DNAT --to-destination ${target.address}:${target.port}`;
    case 'masquerade':
      return target.randomPort ? 'MASQUERADE --random-fully' : 'MASQUERADE';
  }
}

/** The whole rule set as `iptables-save` prints it: built-in chains first, then the others by name. */
export function saveText(ruleset: Ruleset): string {
  return `${tableText('filter', ruleset.filter)}${tableText('nat', ruleset.nat)}`;
}

function tableText(table: 'nat' | 'filter', chains: ReadonlyMap<string, Chain>): string {
  const order = [...chains.values()].sort((a, b) => {
    const builtIn = Number(BUILT_IN.has(b.name)) - Number(BUILT_IN.has(a.name));
    if (builtIn !== 0 || BUILT_IN.has(a.name)) return builtIn;
    return a.name < b.name ? -1 : 1;
  });
  const lines = [`*${table}`];
  for (const { name } of order) lines.push(`:${name} ${BUILT_IN.has(name) ? 'ACCEPT' : '-'} [0:0]`);
  for (const { name, rules } of order) for (const rule of rules) lines.push(ruleText(name, rule));
  lines.push('COMMIT');
  return `${lines.join('\n')}\n`;
}
