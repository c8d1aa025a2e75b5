// Tests which packets pass the rules of NetworkPolicies.
import { describe, expect, test } from 'vitest';
import type { NetworkPolicy, NetworkPolicySpec } from '../../../api/networking/network-policy/kind.ts';
import { evaluate, type Packet } from '../../../base/sim/netfilter-walk.ts';
import { commentOf, saveText } from '../../../base/sim/netfilter.ts';
import { PolicyRuleset } from './policy-rules.ts';
import type { PolicyPod } from './policy-state.ts';

const web = pod('default/web', '10.244.1.2', { app: 'web' });
const client = pod('default/client', '10.244.1.3', { app: 'client' });
const remote = pod('default/remote', '10.244.2.3', { app: 'client' }, 'node-2');
const foreign = pod('shop/client', '10.244.1.4', { app: 'client' });
const outside = { address: '203.0.113.7' };
const dns = pod('kube-system/coredns', '10.244.2.4', { 'k8s-app': 'kube-dns' }, 'node-2');

function pod(key: string, address: string, labels: Record<string, string>, nodeName = 'node-1'): PolicyPod {
  const ports = [{ name: 'http', protocol: 'tcp', port: 8080 }];
  return { uid: 'uid', key, namespace: key.split('/')[0] ?? '', address, labels, nodeName, ports };
}

function policy(spec: Partial<NetworkPolicySpec>, name = 'p'): NetworkPolicy {
  const metadata = {
    name,
    namespace: 'default',
    uid: 'u',
    resourceVersion: '1',
    creationTimestamp: '2026-01-01T00:00:00Z',
  };
  const full = { podSelector: { matchLabels: { app: 'web' } }, policyTypes: ['Ingress' as const], ...spec };
  return { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata, spec: full };
}

function rulesOf(policies: readonly NetworkPolicy[], nodeName = 'node-1'): PolicyRuleset {
  const namespaces = new Map([
    ['default', {}],
    ['shop', { team: 'shop' }],
    ['kube-system', { 'kubernetes.io/metadata.name': 'kube-system' }],
  ]);
  return new PolicyRuleset({ nodeName, policies, pods: [web, client, remote, foreign, dns], namespaces });
}

interface Address {
  readonly address: string;
}

function send(
  policies: readonly NetworkPolicy[],
  from: Address,
  to: Address,
  port = '80/tcp',
  state: 'NEW' | 'ESTABLISHED' = 'NEW',
): string {
  const [number, protocol] = port.split('/');
  const packet: Packet = {
    protocol: protocol as Packet['protocol'],
    source: from.address,
    sourcePort: 40_000,
    destination: to.address,
    destinationPort: Number(number),
    mark: 0,
  };
  const host = { isLocal: () => false, state, outgoingAddress: '10.0.1.1', draw: () => 0 };
  const { verdict, tried } = evaluate(rulesOf(policies), 'filter', 'FORWARD', packet, host);
  const last = tried.at(-1);
  return verdict === 'accept' || last === undefined ? 'passes' : commentOf(last.rule);
}

const denied = 'no rule of NetworkPolicy default/p allows traffic to pod default/web';
const deniedOut = 'no rule of NetworkPolicy default/p allows traffic from pod default/web';
const fromClients = { podSelector: { matchLabels: { app: 'client' } } };
const kubeDns = {
  namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' } },
  podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } },
};

type Case = readonly [
  name: string,
  spec: Partial<NetworkPolicySpec>,
  from: Address,
  to: Address,
  port: string,
  expected: string,
];
const cases: readonly Case[] = [
  ['default deny', {}, client, web, '80/tcp', denied],
  ['default deny, to another pod', {}, web, client, '80/tcp', 'passes'],
  ['default deny, to itself', {}, web, web, '80/tcp', 'passes'],
  ['an empty ingress rule', { ingress: [{}] }, outside, web, '80/tcp', 'passes'],
  ['an empty list of peers', { ingress: [{ from: [] }] }, outside, web, '80/tcp', 'passes'],
  ['podSelector', { ingress: [{ from: [fromClients] }] }, client, web, '80/tcp', 'passes'],
  ['podSelector, from another node', { ingress: [{ from: [fromClients] }] }, remote, web, '80/tcp', 'passes'],
  ['podSelector, from another namespace', { ingress: [{ from: [fromClients] }] }, foreign, web, '80/tcp', denied],
  [
    'namespaceSelector',
    { ingress: [{ from: [{ namespaceSelector: { matchLabels: { team: 'shop' } } }] }] },
    foreign,
    web,
    '80/tcp',
    'passes',
  ],
  [
    'namespaceSelector, wrong namespace',
    { ingress: [{ from: [{ namespaceSelector: { matchLabels: { team: 'shop' } } }] }] },
    client,
    web,
    '80/tcp',
    denied,
  ],
  [
    'both selectors',
    { ingress: [{ from: [{ namespaceSelector: {}, podSelector: { matchLabels: { app: 'x' } } }] }] },
    foreign,
    web,
    '80/tcp',
    denied,
  ],
  ['ipBlock', { ingress: [{ from: [{ ipBlock: { cidr: '203.0.113.0/24' } }] }] }, outside, web, '80/tcp', 'passes'],
  [
    'ipBlock with except',
    { ingress: [{ from: [{ ipBlock: { cidr: '203.0.113.0/24', except: ['203.0.113.0/28'] } }] }] },
    outside,
    web,
    '80/tcp',
    denied,
  ],
  ['a port', { ingress: [{ ports: [{ protocol: 'TCP', port: 80 }] }] }, client, web, '80/tcp', 'passes'],
  ['another port', { ingress: [{ ports: [{ protocol: 'TCP', port: 80 }] }] }, client, web, '81/tcp', denied],
  ['another protocol', { ingress: [{ ports: [{ protocol: 'TCP', port: 80 }] }] }, client, web, '80/udp', denied],
  ['a protocol without port', { ingress: [{ ports: [{ protocol: 'UDP' }] }] }, client, web, '9/udp', 'passes'],
  [
    'endPort, inside',
    { ingress: [{ ports: [{ protocol: 'TCP', port: 80, endPort: 90 }] }] },
    client,
    web,
    '90/tcp',
    'passes',
  ],
  [
    'endPort, outside',
    { ingress: [{ ports: [{ protocol: 'TCP', port: 80, endPort: 90 }] }] },
    client,
    web,
    '91/tcp',
    denied,
  ],
  ['a named port', { ingress: [{ ports: [{ protocol: 'TCP', port: 'http' }] }] }, client, web, '8080/tcp', 'passes'],
  [
    'a named port, another number',
    { ingress: [{ ports: [{ protocol: 'TCP', port: 'http' }] }] },
    client,
    web,
    '80/tcp',
    denied,
  ],
  ['egress denied', { policyTypes: ['Egress'] }, web, client, '80/tcp', deniedOut],
  ['egress denied, for incoming packets', { policyTypes: ['Egress'] }, client, web, '80/tcp', 'passes'],
  ['egress denied, for DNS', { policyTypes: ['Egress'] }, web, dns, '53/udp', deniedOut],
  [
    'egress to kube-dns',
    { policyTypes: ['Egress'], egress: [{ to: [kubeDns], ports: [{ protocol: 'UDP', port: 53 }] }] },
    web,
    dns,
    '53/udp',
    'passes',
  ],
  [
    'egress to kube-dns, for others',
    { policyTypes: ['Egress'], egress: [{ to: [kubeDns] }] },
    web,
    client,
    '80/tcp',
    deniedOut,
  ],
];

test.each(cases)('%s', (_, spec, from, to, port, expected) => {
  expect(send([policy(spec)], from, to, port)).toBe(expected);
});

describe('several policies', () => {
  test('allow what one of them allows', () => {
    expect(send([policy({}), policy({ ingress: [{ from: [fromClients] }] }, 'q')], client, web)).toBe('passes');
  });
  test('are all named when none allows the packet', () => {
    expect(send([policy({}), policy({}, 'q')], client, web)).toContain(
      'no rule of NetworkPolicies default/p, default/q allows',
    );
  });
  test('of the sender and of the receiver must both allow the packet', () => {
    const out = policy(
      { podSelector: { matchLabels: { app: 'client' } }, policyTypes: ['Egress'], egress: [{}] },
      'out',
    );
    expect(send([out], client, web)).toBe('passes');
    expect(send([out, policy({})], client, web)).toBe(denied);
  });
});

test('replies of allowed connections pass a default deny', () => {
  expect(send([policy({})], client, web, '80/tcp', 'ESTABLISHED')).toBe('passes');
});

test('a node has rules only for its own pods', () => {
  const text = saveText(rulesOf([policy({ podSelector: {} })], 'node-2'));
  expect(text).toContain('-A KUBE-POLICIES -d 10.244.2.3/32');
  expect(text).not.toContain('10.244.1.2');
});
