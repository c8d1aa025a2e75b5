// Prints packet rules as `nft list ruleset` does.
import type {
  AddressMatch,
  AddressSet,
  Chain,
  Match,
  Protocol,
  Rule,
  Ruleset,
  Target,
  Verdict,
  VerdictMap,
} from './netfilter.ts';

/** The kernel's hooks, with the names, types and priorities of kube-proxy's base chains. */
const HOOKS: Readonly<Record<string, string>> = {
  'raw PREROUTING': 'filter-prerouting-pre-dnat type filter hook prerouting priority dstnat - 10',
  'raw OUTPUT': 'filter-output-pre-dnat type filter hook output priority -110',
  'filter INPUT': 'filter-input type filter hook input priority filter',
  'filter FORWARD': 'filter-forward type filter hook forward priority filter',
  'filter OUTPUT': 'filter-output type filter hook output priority filter',
  'nat PREROUTING': 'nat-prerouting type nat hook prerouting priority dstnat',
  'nat OUTPUT': 'nat-output type nat hook output priority -100',
  'nat POSTROUTING': 'nat-postrouting type nat hook postrouting priority srcnat',
};

/** What the chains refer to by name. */
interface Named {
  readonly maps: Map<string, VerdictMap>;
  readonly sets: Map<string, AddressSet>;
  /** Lists of `recent` matches, with the seconds for which they keep a client. */
  readonly clients: Map<string, number>;
}

/** `address`: that of the machine, at which node ports answer. */
export function nftText(ruleset: Ruleset, address: string): string {
  const named: Named = { maps: new Map(), sets: new Map(), clients: new Map() };
  const hooks: string[] = [];
  const others: string[] = [];
  for (const table of ['raw', 'filter', 'nat'] as const) {
    for (const [name, chain] of ruleset[table] ?? []) {
      for (const rule of chain.rules) noteNames(named, rule);
      const hook = HOOKS[`${table} ${name}`];
      if (hook === undefined) others.push(...chainLines(name, chain));
      else
        hooks.push(
          ...chainLines(
            hook.slice(0, hook.indexOf(' ')),
            chain,
            `${hook.slice(hook.indexOf(' ') + 1)}; policy accept;`,
          ),
        );
    }
  }
  const sets = [...named.sets.values()].flatMap((set) => setLines(set.name, 'Active ClusterIPs', [...set.members]));
  return [
    'table ip kube-proxy {',
    '\tcomment "rules for kube-proxy"',
    // No empty line follows the comment.
    ...sets.slice(1),
    ...setLines('nodeport-ips', 'IPs that accept NodePort traffic', [address]),
    ...[...named.maps.values()].flatMap(mapLines),
    ...[...named.clients].flatMap(clientLines),
    ...hooks,
    ...others,
    '}',
    '',
  ].join('\n');
}

function noteNames({ maps, sets, clients }: Named, { matches, target }: Rule): void {
  if (target?.kind === 'lookup') maps.set(target.map.name, target.map);
  for (const match of matches) {
    if (match.kind === 'set' && match.set.name !== '') sets.set(match.set.name, match.set);
    if (match.kind === 'recent' && match.seconds !== undefined) clients.set(match.list, match.seconds);
  }
}

function chainLines(name: string, { rules, comment }: Chain, hook?: string): readonly string[] {
  return [
    '',
    `\tchain ${name} {`,
    ...(comment === undefined ? [] : [`\t\tcomment "${comment}"`]),
    ...(hook === undefined ? [] : [`\t\t${hook}`]),
    ...rules.map((rule) => `\t\t${nftRuleText(rule)}`),
    '\t}',
  ];
}

function setLines(name: string, comment: string, members: readonly string[]): readonly string[] {
  const rows: string[] = [];
  // nft prints as many addresses in a line as fit.
  for (let at = 0; at < members.length; at += 2) rows.push(members.slice(at, at + 2).join(', '));
  return ['', `\tset ${name} {`, '\t\ttype ipv4_addr', `\t\tcomment "${comment}"`, ...elementLines(rows), '\t}'];
}

function clientLines([name, seconds]: readonly [string, number]): readonly string[] {
  const limits = ['type ipv4_addr', 'size 65535', 'flags dynamic,timeout', `timeout ${durationText(seconds)}`];
  return ['', `\tset ${name} {`, ...limits.map((line) => `\t\t${line}`), '\t}'];
}

/** `3h`, `1m30s`. */
function durationText(seconds: number): string {
  const parts = [
    `${Math.floor(seconds / 86_400)}d`,
    `${Math.floor(seconds / 3600) % 24}h`,
    `${Math.floor(seconds / 60) % 60}m`,
    `${seconds % 60}s`,
  ];
  return parts.filter((part) => !/^0\D/.test(part)).join('');
}

function mapLines({ name, comment, by, verdicts }: VerdictMap): readonly string[] {
  const type = `${by === 'port' ? '' : 'ipv4_addr . '}inet_proto . inet_service : verdict`;
  const rows = [...verdicts].map(
    ([key, { label, target }]) => `${key}${label === undefined ? '' : ` comment "${label}"`} : ${targetText(target)}`,
  );
  return ['', `\tmap ${name} {`, `\t\ttype ${type}`, `\t\tcomment "${comment}"`, ...elementLines(rows), '\t}'];
}

function elementLines(rows: readonly string[]): readonly string[] {
  return rows.length === 0 ? [] : [`\t\telements = { ${rows.join(',\n\t\t\t     ')} }`];
}

export function nftRuleText({ source, destination, protocol, matches, target }: Rule): string {
  const comment = matches.flatMap((match) => (match.kind === 'comment' ? [`comment "${match.text}"`] : []));
  return [
    ...(destination === undefined ? [] : [addressText('daddr', destination)]),
    ...matches.flatMap((match) => matchText(match, protocol)),
    ...(source === undefined ? [] : [addressText('saddr', source)]),
    ...(protocol !== undefined && !matches.some(({ kind }) => kind === 'port') ? [`meta l4proto ${protocol}`] : []),
    ...(target === undefined ? [] : [targetText(target)]),
    ...comment,
  ].join(' ');
}

function addressText(side: string, { range, negated }: AddressMatch): string {
  return `ip ${side} ${negated === true ? '!= ' : ''}${range}`;
}

function matchText(match: Match, protocol: Protocol = 'tcp'): readonly string[] {
  switch (match.kind) {
    case 'comment':
    case 'random':
    case 'counter':
      return [];
    case 'port':
      return match.destinationPort === undefined
        ? [`meta l4proto ${protocol}`]
        : [`${protocol} dport ${match.destinationPort}`];
    case 'set':
      return [
        `ip ${match.side === 'src' ? 'saddr' : 'daddr'} ${match.negated === true ? '!= ' : ''}${setText(match.set)}`,
      ];
    case 'recent':
      return [match.seconds === undefined ? `update @${match.list} { ip saddr }` : `ip saddr @${match.list}`];
    case 'local':
      if (match.isPrimary === true) return ['ip daddr @nodeport-ips'];
      return [`fib ${match.side === 'src' ? 'saddr' : 'daddr'} type local`];
    case 'mark':
      return [`meta mark & ${hex(match.mask)} ${match.negated === true ? '!=' : '=='} ${hex(match.value)}`];
    case 'conntrack':
      return [`ct state ${match.states.join(',').toLowerCase()}`];
  }
}

/** A set without a name stands in the rule itself. */
function setText({ name, ranges = [] }: AddressSet): string {
  if (name !== '') return `@${name}`;
  return ranges.length === 1 ? `${ranges[0]}` : `{ ${ranges.join(', ')} }`;
}

function targetText(target: Target): string {
  switch (target.kind) {
    case 'jump':
    case 'goto':
      return `${target.kind} ${target.chain}`;
    case 'lookup':
      return `${target.map.by === 'port' ? '' : 'ip daddr . '}meta l4proto . th dport vmap @${target.map.name}`;
    case 'choose':
      return `numgen random mod ${target.verdicts.length} vmap { ${target.verdicts.map(choiceText).join(', ')} }`;
    case 'mark':
      return target.value === 0 || target.mask !== target.value
        ? `meta mark set meta mark ^ ${hex(target.mask)}`
        : `meta mark set meta mark | ${hex(target.value)}`;
    case 'dnat':
      return `dnat to ${target.address}:${target.port}`;
    case 'masquerade':
      return target.randomPort ? 'masquerade fully-random' : 'masquerade';
    case 'return':
    case 'accept':
    case 'drop':
    case 'reject':
      return target.kind;
  }
}

function choiceText({ target }: Verdict, index: number): string {
  return `${index} : ${targetText(target)}`;
}

function hex(value: number): string {
  return `0x${value.toString(16).padStart(8, '0')}`;
}
