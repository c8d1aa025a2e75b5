// Tests the texts of packet rules, the shares of a chain, and how packets pass sets, maps and lists of recent clients.
import path from 'node:path';
import { expect, test } from 'vitest';
import { chainShares } from './chain-shares.ts';
import {
  type Match,
  type Rule,
  ruleText,
  type Ruleset,
  type Target,
  type Verdict,
  type VerdictMap,
} from './netfilter.ts';
import { evaluate, type Packet, type RuleHost } from './netfilter-walk.ts';
import { nftRuleText, nftText } from './nftables-text.ts';

const when = (...matches: readonly Match[]): Rule => ({ matches });
const does = (target: Target, ...matches: readonly Match[]): Rule => ({ matches, target });
const goto = (chain: string): Verdict => ({ comment: `to ${chain}`, target: { kind: 'goto', chain } });
const chains = (all: Readonly<Record<string, readonly Rule[]>>) =>
  new Map(Object.entries(all).map(([name, rules]) => [name, { name, rules }]));
const set = { name: 'ips', members: new Set(['10.96.0.1', '10.96.0.10', '10.96.0.11']) };
const ranges = (...all: readonly string[]) => ({ name: '', members: new Set<string>(), ranges: all });
const services: VerdictMap = {
  ...{ name: 'services', comment: 'by address', by: 'address-port' },
  verdicts: new Map([
    ['10.96.0.10 . tcp . 80', goto('A')],
    ['10.96.0.11 . tcp . 80', { comment: '', label: 'empty', target: { kind: 'drop' } }],
  ]),
};
const ports: VerdictMap = {
  name: 'ports',
  comment: 'by port',
  by: 'port',
  verdicts: new Map([['tcp . 80', goto('B')]]),
};

test.each<[Rule, string, string]>([
  [{ ...when({ kind: 'port', destinationPort: 53 }), protocol: 'udp' }, '-p udp -m udp --dport 53', 'udp dport 53'],
  [{ ...when({ kind: 'port' }), protocol: 'sctp' }, '-p sctp -m sctp', 'meta l4proto sctp'],
  [{ matches: [], protocol: 'tcp' }, '-p tcp', 'meta l4proto tcp'],
  [
    { matches: [], source: { range: '10.0.0.0/8', negated: true }, destination: { range: '10.96.0.1' } },
    '! -s 10.0.0.0/8 -d 10.96.0.1/32',
    'ip daddr 10.96.0.1 ip saddr != 10.0.0.0/8',
  ],
  [
    does({ kind: 'jump', chain: 'B' }, { kind: 'comment', text: 'a b' }),
    '-m comment --comment "a b" -j B',
    'jump B comment "a b"',
  ],
  [when({ kind: 'set', set, side: 'src' }), '-m set --match-set ips src', 'ip saddr @ips'],
  [
    when({ kind: 'recent', list: 'l' }),
    '-m recent --set --name l --mask 255.255.255.255 --rsource',
    'update @l { ip saddr }',
  ],
  [
    when({ kind: 'recent', list: 'l', seconds: 9 }),
    '-m recent --rcheck --seconds 9 --reap --name l --mask 255.255.255.255 --rsource',
    'ip saddr @l',
  ],
  [when({ kind: 'local', side: 'src' }), '-m addrtype --src-type LOCAL', 'fib saddr type local'],
  [when({ kind: 'local', side: 'dst', isPrimary: true }), '-m addrtype --dst-type LOCAL', 'ip daddr @nodeport-ips'],
  [when({ kind: 'mark', value: 16, mask: 48 }), '-m mark --mark 0x10/0x30', 'meta mark & 0x00000030 == 0x00000010'],
  [
    when({ kind: 'mark', value: 16, mask: 48, negated: true }),
    '-m mark ! --mark 0x10/0x30',
    'meta mark & 0x00000030 != 0x00000010',
  ],
  [
    when({ kind: 'conntrack', states: ['RELATED', 'ESTABLISHED'] }),
    '-m conntrack --ctstate RELATED,ESTABLISHED',
    'ct state related,established',
  ],
  [does({ kind: 'drop' }, { kind: 'counter', name: 'n' }), '-m nfacct --nfacct-name  n -j DROP', 'drop'],
  [does({ kind: 'reject' }), '-j REJECT --reject-with icmp-port-unreachable', 'reject'],
  [does({ kind: 'return' }), '-j RETURN', 'return'],
  [does({ kind: 'accept' }), '-j ACCEPT', 'accept'],
  [
    does({ kind: 'mark', value: 16, mask: 16 }),
    '-j MARK --set-xmark 0x10/0x10',
    'meta mark set meta mark | 0x00000010',
  ],
  [
    does({ kind: 'dnat', address: '10.244.1.5', port: 80 }),
    '-j DNAT --to-destination 10.244.1.5:80',
    'dnat to 10.244.1.5:80',
  ],
  [does({ kind: 'masquerade', randomPort: true }), '-j MASQUERADE --random-fully', 'masquerade fully-random'],
  [does({ kind: 'masquerade', randomPort: false }), '-j MASQUERADE', 'masquerade'],
])('rule %# has the texts of iptables and nft', (rule, iptables, nft) => {
  expect([ruleText('A', rule), nftRuleText(rule)]).toEqual([`-A A ${iptables}`, nft]);
});

test('iptables prints ranges of ports, sets with ports, and negated states', () => {
  const rule = when(
    { kind: 'port', destinationPort: 1, lastPort: 9 },
    { kind: 'set', set, side: 'dst', by: 'address-port' },
    { kind: 'conntrack', states: ['DNAT'], negated: true },
  );
  expect(ruleText('A', rule)).toBe(
    '-A A -m tcp --dport 1:9 -m set --match-set ips dst,dst -m conntrack ! --ctstate DNAT',
  );
});

test('nft lists sets, maps, hooks and other chains', async () => {
  const ruleset: Ruleset = {
    raw: chains({ OUTPUT: [when({ kind: 'set', set, side: 'dst', negated: true })] }),
    filter: new Map([
      [
        'firewall',
        {
          name: 'firewall',
          comment: 'sources',
          rules: [when({ kind: 'set', set: ranges('10.0.0.0/8'), side: 'src' })],
        },
      ],
    ]),
    nat: chains({
      PREROUTING: [does({ kind: 'lookup', map: services }), does({ kind: 'lookup', map: ports })],
      A: [
        when(
          { kind: 'recent', list: 'short', seconds: 90 },
          { kind: 'recent', list: 'long', seconds: 97_200 },
          { kind: 'recent', list: 'long' },
        ),
        when({ kind: 'set', set: ranges('10.0.0.0/8', '192.0.2.0/24'), side: 'src' }),
        does({ kind: 'mark', value: 0, mask: 0x4000 }),
        does({ kind: 'lookup', map: { ...ports, name: 'none', verdicts: new Map() } }),
        does({ kind: 'choose', verdicts: [goto('B'), goto('C')] }),
      ],
    }),
  };
  await expect(nftText(ruleset, '10.0.0.1')).toMatchFileSnapshot(
    path.join(import.meta.dirname, 'testdata', 'ruleset.nft'),
  );
});

test('each rule of a chain gets its share of what the earlier ones have left', () => {
  const jump = (chain: string, ...more: readonly Match[]): Rule =>
    does({ kind: 'jump', chain }, { kind: 'comment', text: `web -> ${chain}:80` }, ...more);
  const half = { kind: 'random', probability: 0.5 } as const;
  const rules = [
    does({ kind: 'jump', chain: 'MASQ' }),
    jump('c', { kind: 'recent', list: 'c', seconds: 1 }),
    jump('a', half),
    jump('b', half),
    jump('c'),
  ];
  expect(chainShares({ name: 'web', rules }).map(Object.values)).toEqual([
    ['a', 'a:80', 0.5, 0.5],
    ['b', 'b:80', 0.5, 0.25],
    ['c', 'c:80', 1, 0.25],
  ]);
  const chosen = chainShares({ name: 'web', rules: [does({ kind: 'choose', verdicts: [goto('a'), goto('b')] })] });
  expect(chosen.map(Object.values)).toEqual([
    ['a', 'to a', 0.5, 0.5],
    ['b', 'to b', 0.5, 0.5],
  ]);
});

const PACKET: Packet = {
  protocol: 'tcp',
  source: '10.0.0.2',
  sourcePort: 999,
  destination: '10.96.0.10',
  destinationPort: 80,
  mark: 0,
};
const HOST: RuleHost = {
  isLocal: () => true,
  state: 'NEW',
  outgoingAddress: '',
  primaryAddress: '10.0.0.2',
  draw: () => 0.5,
};
const walk = (rules: readonly Rule[], host = HOST, packet = PACKET) =>
  evaluate(
    { nat: new Map(), filter: chains({ INPUT: rules, A: [], B: [does({ kind: 'reject' })] }) },
    'filter',
    'INPUT',
    packet,
    host,
  );
const members = (member: string) => ({ name: 's', members: new Set([member]) });

test.each<[Match, boolean]>([
  [{ kind: 'port', destinationPort: 80, lastPort: 81 }, true],
  [{ kind: 'port', destinationPort: 79, lastPort: 80 }, true],
  [{ kind: 'port', destinationPort: 78, lastPort: 79 }, false],
  [{ kind: 'set', set, side: 'dst' }, true],
  [{ kind: 'set', set, side: 'src' }, false],
  [{ kind: 'set', set, side: 'src', negated: true }, true],
  [{ kind: 'set', set: members('10.96.0.10,tcp:80'), side: 'dst', by: 'address-port' }, true],
  [{ kind: 'set', set: members(',tcp:999'), side: 'src', by: 'port' }, true],
  [{ kind: 'set', set: ranges('192.0.2.0/24', '10.0.0.0/8'), side: 'src' }, true],
  [{ kind: 'set', set: { ...ranges('10.0.0.0/8'), except: ['10.0.0.0/24'] }, side: 'src' }, false],
  [{ kind: 'local', side: 'src', isPrimary: true }, true],
  [{ kind: 'local', side: 'dst', isPrimary: true }, false],
  [{ kind: 'random', probability: 0.5 }, false],
  [{ kind: 'counter', name: 'n' }, true],
  [{ kind: 'recent', list: 'l', seconds: 1 }, false],
])('the match %j gives %s', (match, matched) => expect(walk([when(match)]).tried[0]?.matched).toBe(matched));

test('a list of recent clients has those that a rule has added', () => {
  const added = new Set<string>();
  const recent = {
    has: (list: string, address: string) => added.has(list + address),
    add: (list: string, address: string) => added.add(list + address),
  };
  const check = when({ kind: 'recent', list: 'l', seconds: 1 });
  expect(
    walk([check, when({ kind: 'recent', list: 'l' }), check], { ...HOST, recent }).tried.map(({ matched }) => matched),
  ).toEqual([false, true, true]);
});

test('a verdict of a map or of a random choice does not come back, and a packet that is not in the map goes on', () => {
  const outcome = (target: Target, packet = PACKET): readonly unknown[] => {
    const { verdict, tried } = walk([does(target), does({ kind: 'drop' })], HOST, packet);
    return [verdict, tried.length, tried[0]?.matched, tried[0]?.verdict?.comment, tried[0]?.drawn];
  };
  expect(outcome({ kind: 'lookup', map: services })).toEqual(['accept', 1, true, 'to A', undefined]);
  expect(outcome({ kind: 'lookup', map: ports })).toEqual(['reject', 2, true, 'to B', undefined]);
  expect(outcome({ kind: 'lookup', map: ports }, { ...PACKET, protocol: 'udp' })).toEqual([
    'drop',
    2,
    false,
    undefined,
    undefined,
  ]);
  expect(outcome({ kind: 'choose', verdicts: [goto('A'), goto('B')] })).toEqual(['reject', 2, true, 'to B', 0.5]);
});
