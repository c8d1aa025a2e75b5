// Tests which configurations MetalLB accepts, and what it says about the others.
import { expect, test } from 'vitest';
import { parseConfig } from './config.ts';
import { configOfResources, type Resource, type ResourceKind } from './resources.ts';

const pool = (fields: string): string => `address-pools:\n- { name: a, ${fields} }\n`;
const layer2 = 'protocol: layer2, addresses: [10.0.250.0/24]';

test('reads pools with ranges of both forms, and peers with their defaults', () => {
  const parsed = parseConfig(
    `${pool('protocol: bgp, addresses: [10.1.0.0/30, 10.1.1.1-10.1.1.5], auto-assign: false')}peers:
- { peer-address: 10.0.0.1, peer-asn: 64501, my-asn: 64500, hold-time: 1m30s }
`,
  );
  const [first, second] = [0x0a010000, 0x0a010101];
  expect(parsed).toEqual({
    ok: true,
    value: {
      pools: [
        {
          name: 'a',
          protocol: 'bgp',
          ranges: [
            [first, first + 3],
            [second, second + 4],
          ],
          isAutomatic: false,
          avoidsBuggyIps: false,
        },
      ],
      peers: [{ address: '10.0.0.1', port: 179, asn: 64501, myAsn: 64500, holdSeconds: 90 }],
    },
  });
});

test.each([
  ['address-pools: [', 'could not parse config: yaml:'],
  ['adress-pools: []', 'could not parse config: field adress-pools not found'],
  [pool('addresses: [10.0.250.0/24]'), 'parsing address pool #1: address pool is missing the protocol field'],
  [pool('protocol: arp, addresses: [10.0.250.0/24]'), 'parsing address pool #1: unknown protocol "arp"'],
  [
    pool('protocol: layer2, addresses: [10.0.250.300]'),
    'parsing address pool #1: invalid CIDR "10.0.250.300" in pool "a"',
  ],
  [pool('protocol: layer2, addresses: [10.0.250.9-10.0.250.1]'), 'parsing address pool #1: invalid CIDR'],
  [`${pool(layer2)}- { name: a, protocol: layer2, addresses: [10.0.251.0/24] }`, 'duplicate definition of pool "a"'],
  [
    `${pool(layer2)}- { name: b, protocol: layer2, addresses: [10.0.250.7-10.0.250.8] }`,
    'CIDR "10.0.250.7/32" in pool "b" overlaps with already defined CIDR "10.0.250.0/24"',
  ],
  ['peers:\n- { peer-address: 10.0.0.1, my-asn: 1 }', 'parsing peer #1: missing peer ASN'],
  ['peers:\n- { peer-address: router, my-asn: 1, peer-asn: 2 }', 'parsing peer #1: invalid peer IP "router"'],
  ['peers:\n- { peer-address: 10.0.0.1, peer-asn: 1 }', 'missing local ASN'],
  ['peers:\n- { peer-address: 10.0.0.0/24, my-asn: 1, peer-asn: 2 }', 'invalid peer IP'],
  ['peers:\n- { peer-address: 10.0.0.1, my-asn: 1, peer-asn: 2, hold-time: 2s }', 'invalid hold time "2s"'],
  ['peers: a', 'not a list'],
  ['peers: [[]]', 'not a map'],
  ['address-pools: [{}]', 'missing pool name'],
  [pool('protocol: bgp'), 'pool has no prefixes defined'],
  [pool(`${layer2}, bgp-advertisements: [{}]`), 'cannot have bgp-advertisements'],
  [pool('protocol: bgp, addresses: [10.0.0.1/32, 10.0.0.1-10.0.0.1]'), 'overlaps'],
])('rejects %s', (text, problem) => {
  const parsed = parseConfig(text);
  expect(parsed.ok ? '' : parsed.problem).toContain(problem);
});

function fromResources(specs: Partial<Record<ResourceKind, readonly object[]>>) {
  const parsed = configOfResources((kind) =>
    (specs[kind] ?? []).map(
      (spec, index) => ({ metadata: { name: `${index}`, labels: { n: `${index}` } }, spec }) as unknown as Resource,
    ),
  );
  return parsed.ok ? parsed.value : undefined;
}

const second = [{ matchLabels: { n: '1' } }];

test.each<[object[], object[], string[]]>([
  [[{}], [], ['layer2 0,1', 'layer2 0,1']],
  [[{ ipAddressPools: ['0'], nodeSelectors: second }], [], ['layer2 1', 'bgp ']],
  [[{ ipAddressPoolSelectors: second }], [{ ipAddressPools: ['0'] }], ['bgp 0,1', 'layer2 0,1']],
])(
  'the advertisements %j in layer 2 and %j with BGP choose the protocol and the nodes of each pool',
  (layer2, bgp, expected) => {
    const config = fromResources({
      IPAddressPool: [{}, {}],
      Node: [{}, {}],
      L2Advertisement: layer2,
      BGPAdvertisement: bgp,
    });
    expect(config?.pools.map(({ protocol, nodes }) => `${protocol} ${nodes}`)).toEqual(expected);
  },
);

test('reads the options of pools and peers from their resources', () => {
  const options = { autoAssign: false, avoidBuggyIPs: true, serviceAllocation: { priority: 1 } };
  const config = fromResources({
    IPAddressPool: [{ addresses: ['0.0.0.4/31'], ...options }, { addresses: ['0.0.0.6/32'] }],
    BGPPeer: [{ myASN: 1, peerASN: 2, peerAddress: '10.0.0.1', peerPort: 1179, holdTime: '3s' }],
  });
  expect(config).toMatchObject({
    pools: [
      { ranges: [[4, 5]], isAutomatic: false, avoidsBuggyIps: true, allocation: { priority: 1 } },
      { ranges: [[6, 6]], isAutomatic: true, avoidsBuggyIps: false },
    ],
    peers: [{ myAsn: 1, asn: 2, address: '10.0.0.1', port: 1179, holdSeconds: 3 }],
  });
});
