// Tests what a gateway controller decides for given objects: conditions, the objects of a proxy, and the order of its
// routes.
import { describe, expect, test } from 'vitest';
import { GATEWAY_GROUP } from '../../../api/gateway/types.ts';
import type { Condition } from '../../../api/shared/object/object.ts';
import type { Known } from './kinds.ts';
import { makePlan, type Plan } from './plan.ts';
import { productOf } from './products.ts';

type Item = { readonly kind: string; readonly metadata: { readonly name: string; readonly namespace?: string } };

function item(
  kind: string,
  name: string,
  spec: object,
  { metadata, ...rest }: Record<string, object | undefined> = {},
): Item {
  return {
    kind,
    metadata: { name, namespace: 'shop', creationTimestamp: '2026', ...metadata } as Item['metadata'],
    ...{ spec, ...rest },
  };
}

const http = { name: 'http', port: 80, protocol: 'HTTP' };
const https = { name: 'https', port: 443, protocol: 'HTTPS' };
const gateway = (spec: object = {}): Item =>
  item('Gateway', 'gate', { gatewayClassName: 'lab', listeners: [http], ...spec });
const route = (spec: object, name = 'a', metadata = {}): Item =>
  item('HTTPRoute', name, { parentRefs: [{ name: 'gate' }], ...spec }, { metadata });
const elsewhere = { metadata: { namespace: 'far' } };

const SERVICES = [
  item('Service', 'web', {
    ports: [
      { port: 53, protocol: 'UDP' },
      { name: 'http', port: 80 },
    ],
  }),
  item('Service', 'alias', { type: 'ExternalName' }),
  item('Service', 'db', { ports: [{ port: 80 }] }, elsewhere),
];
const SLICES = [
  {
    addressType: 'IPv4',
    ports: [
      { name: 'other', port: 1 },
      { name: 'http', port: 8080 },
    ],
    endpoints: [
      { addresses: ['10.0.0.2'] },
      { addresses: ['10.0.0.3'], conditions: { ready: false } },
      { addresses: ['10.0.0.1'] },
    ],
  },
  { addressType: 'IPv6', ports: [{ name: 'http', port: 8080 }], endpoints: [{ addresses: ['fd00::1'] }] },
];

function plan(items: readonly Item[], command = 'gateway-controller', now = 'now'): Plan {
  const product = productOf({ argv: command.split(' '), namespace: 'system', readFile: () => undefined });
  const namespace = item('Namespace', 'far', {}, { metadata: { namespace: undefined, labels: { team: 'a' } } });
  const all = [
    item('GatewayClass', 'lab', { controllerName: product.controllerName }),
    namespace,
    ...SERVICES,
    ...items,
  ];
  const of = (kind: string) => {
    const list = all.filter((each) => each.kind === kind);
    const get = (key: string) =>
      list.find(({ metadata }) => [metadata.namespace, metadata.name].filter(Boolean).join('/') === key);
    return { get, list: () => list };
  };
  const known = {
    classes: of('GatewayClass'),
    gateways: of('Gateway'),
    routes: of('HTTPRoute'),
    grants: of('ReferenceGrant'),
    namespaces: of('Namespace'),
    secrets: of('Secret'),
    services: of('Service'),
    deployments: of('Deployment'),
    parameters: of('NginxProxy'),
    slicesOf: () => SLICES,
  };
  return makePlan(known as unknown as Known, product, now);
}

/** The conditions that report a problem. */
function problems(conditions: readonly Condition[] = []): string {
  return conditions
    .flatMap(({ type, reason }) => (reason === type || reason === 'NoConflicts' ? [] : `${type}: ${reason}`))
    .join(', ');
}

const routeProblems = (...items: Item[]): string => problems(plan(items).routes[0]?.status?.parents?.[0]?.conditions);
const entriesOf = (...routes: Item[]) => plan([gateway(), ...routes]).proxies[0]?.table.listeners[0]?.entries ?? [];
const badCertificate = 'Programmed: Invalid, ResolvedRefs: InvalidCertificateRef';
const badPort = 'Accepted: PortUnavailable, Programmed: Invalid';
const withCertificate = (reference: object) => ({
  ...https,
  tls: { certificateRefs: [{ name: 'empty', ...reference }] },
});

test.each<[object[], string]>([
  [[http, { ...http, hostname: 'a.test' }, { ...http, protocol: 'UDP' }], ''],
  [[http, { ...http }], `${badPort}, Conflicted: HostnameConflict`],
  [[http, { ...https, port: 80 }], `${badPort}, Conflicted: ProtocolConflict`],
  [[{ ...http, port: 19_000 }], badPort],
  [[{ ...http, protocol: 'TCP' }], 'Accepted: UnsupportedProtocol, Programmed: Invalid'],
  [
    [{ ...http, allowedRoutes: { kinds: [{ kind: 'TCPRoute' }] } }],
    'Programmed: Invalid, ResolvedRefs: InvalidRouteKinds',
  ],
  [
    [{ ...http, allowedRoutes: { kinds: [{ kind: 'HTTPRoute', group: 'a.test' }, { kind: 'HTTPRoute' }] } }],
    'ResolvedRefs: InvalidRouteKinds',
  ],
  [[https, { ...https, protocol: 'TLS', hostname: 'a.test' }], badCertificate],
  [[withCertificate({})], badCertificate],
  [[withCertificate({ kind: 'ConfigMap', namespace: 'far' })], badCertificate],
  [[withCertificate({ namespace: 'far' })], 'Programmed: Invalid, ResolvedRefs: RefNotPermitted'],
])('the first of the listeners %j', (listeners, expected) => {
  expect(
    problems(
      plan([gateway({ listeners }), item('Secret', 'empty', {})]).gateways[0]?.status?.listeners?.[0]?.conditions,
    ),
  ).toBe(expected);
});

describe('a route', () => {
  test.each<[object, string]>([
    [{ name: 'web', namespace: 'shop' }, ''],
    [{ name: 'web', port: 53 }, 'ResolvedRefs: BackendNotFound'],
    [{ name: 'absent' }, 'ResolvedRefs: BackendNotFound'],
    [{ name: 'alias' }, 'ResolvedRefs: UnsupportedValue'],
    [{ name: 'web', kind: 'Pod' }, 'ResolvedRefs: InvalidKind'],
    [{ name: 'web', group: 'a.test' }, 'ResolvedRefs: InvalidKind'],
    [{ name: 'web', filters: [{ extensionRef: { kind: 'Auth' } }] }, 'ResolvedRefs: InvalidKind'],
  ])('with the backend %j', (backend, expected) => {
    expect(routeProblems(gateway(), route({ rules: [{ backendRefs: [{ port: 80, ...backend }] }] }))).toBe(expected);
  });

  test.each<[string, object, object, boolean]>([
    ['far', {}, {}, true],
    ['far', {}, { name: 'db' }, true],
    ['shop', {}, {}, false],
    ['far', { group: '' }, {}, false],
    ['far', { kind: 'Gateway' }, {}, false],
    ['far', { namespace: 'other' }, {}, false],
    ['far', {}, { group: 'a.test' }, false],
    ['far', {}, { kind: 'Secret' }, false],
    ['far', {}, { name: 'other' }, false],
  ])('and a grant in %s from %j to %j', (namespace, from, to, isGranted) => {
    const spec = {
      from: [{ group: GATEWAY_GROUP, kind: 'HTTPRoute', namespace: 'shop', ...from }],
      to: [{ group: '', kind: 'Service', ...to }],
    };
    const user = route({ rules: [{ backendRefs: [{ name: 'db', namespace: 'far', port: 80 }] }] });
    const grant = item('ReferenceGrant', 'a', spec, { metadata: { namespace } });
    expect(routeProblems(gateway(), user, grant)).toBe(isGranted ? '' : 'ResolvedRefs: RefNotPermitted');
  });

  test.each<[object, object, string]>([
    [{ from: 'All' }, { sectionName: 'http', port: 80 }, ''],
    [{ from: 'All' }, { sectionName: 'http', port: 81 }, 'Accepted: NoMatchingParent'],
    [{ from: 'Selector', selector: { matchLabels: { team: 'a' } } }, {}, ''],
    [{ from: 'Selector', selector: { matchLabels: { team: 'b' } } }, {}, 'Accepted: NotAllowedByListeners'],
    [{ from: 'Selector' }, {}, 'Accepted: NotAllowedByListeners'],
    [{}, {}, 'Accepted: NotAllowedByListeners'],
  ])('of another namespace, if the listener allows %j and it asks for %j', (namespaces, parent, expected) => {
    const user = route({ parentRefs: [{ name: 'gate', namespace: 'shop', ...parent }] }, 'a', elsewhere.metadata);
    expect(routeProblems(gateway({ listeners: [{ ...http, allowedRoutes: { namespaces } }] }), user)).toBe(expected);
  });

  test.each([
    ['RegularExpression', 'Accepted: UnsupportedValue'],
    ['Exact', ''],
  ])('matches a header with "(" as %s', (type, expected) => {
    expect(
      routeProblems(gateway(), route({ rules: [{ matches: [{ headers: [{ name: 'a', type, value: '(' }] }] }] })),
    ).toBe(expected);
  });

  test('becomes an entry with the ready pods, the shorter timeout, the shares of mirrors and the first match of each header', () => {
    const backendRef = { name: 'web', port: 80 };
    const shares = [
      {},
      { percent: 20 },
      { fraction: { numerator: 5 } },
      { fraction: { numerator: 1, denominator: 4 } },
    ];
    const rule = {
      matches: [
        {
          headers: [
            { name: 'A', value: '1' },
            { name: 'a', value: '2' },
          ],
        },
      ],
      filters: shares.map((share) => ({ requestMirror: { backendRef, ...share } })),
      backendRefs: [backendRef, { ...backendRef, weight: 0 }],
      timeouts: { request: '10s', backendRequest: '2s' },
    };
    const endpoints = ['10.0.0.1:8080', '10.0.0.2:8080'];
    expect(entriesOf(route({ rules: [rule, { timeouts: { request: '0s', backendRequest: '1s' } }] }))).toMatchObject([
      {
        name: 'httproute/shop/a/rule/0',
        match: { headers: [{ name: 'A', value: '1' }] },
        backends: [1, 0].map((weight) => ({ weight, endpoints })),
        mirrors: [1, 0.2, 0.05, 0.25].map((share) => ({ share, endpoints })),
        timeoutMs: 2000,
      },
      { timeoutMs: 1000 },
    ]);
  });
});

describe('precedence', () => {
  const matching = (match: object, hostnames: string[] = []) => ({ hostnames, rules: [{ matches: [match] }] });
  const pairs = [{ name: 'a', value: '1' }];
  const order = (...routes: Item[]) => entriesOf(...routes).map(({ name }) => name.split('/')[2]);

  test('goes by host, kind of path, its length, method, headers and query', () => {
    const weakestFirst = [
      matching({}),
      matching({ queryParams: pairs }),
      matching({ headers: pairs }),
      matching({ method: 'GET' }),
      matching({ path: { value: '/long' } }),
      matching({ path: { type: 'RegularExpression', value: '/.*' } }),
      matching({ path: { type: 'Exact', value: '/' } }),
      matching({}, ['*.test']),
      matching({}, ['*.long.test']),
      matching({}, ['a.test']),
    ];
    expect(order(...weakestFirst.map((spec, index) => route(spec, `${index}`))).join('')).toBe('9876543210');
  });

  test('goes to the oldest of equal routes, and then by name', () => {
    expect(order(route({}, 'b'), route({}, 'c', { creationTimestamp: '2025' }), route({}, 'a'))).toEqual([
      'c',
      'a',
      'b',
    ]);
  });
});

describe('a Gateway', () => {
  const serviceOf = (spec: object, ingress: object[] = []): Item => {
    const metadata = plan([gateway()]).proxies[0]?.service.metadata ?? {};
    return item('Service', '', spec, { metadata, status: { loadBalancer: { ingress } } });
  };
  const deployment = (availableReplicas: number): Item =>
    item('Deployment', 'gate-proxy', {}, { status: { availableReplicas } });

  test.each<[object, object[], number, string, string]>([
    [{ type: 'LoadBalancer', clusterIP: '10.96.0.2' }, [], 1, '', 'Programmed: AddressNotAssigned'],
    [
      { type: 'LoadBalancer' },
      [{ ip: '192.0.2.1' }, { hostname: 'a.test' }],
      1,
      'IPAddress 192.0.2.1,Hostname a.test',
      '',
    ],
    [{ clusterIP: '10.96.0.2' }, [], 0, 'IPAddress 10.96.0.2', 'Programmed: NoResources'],
    [{ clusterIP: '10.96.0.2', externalIPs: ['192.0.2.2'] }, [], 1, 'IPAddress 192.0.2.2', ''],
    [{ clusterIP: 'None' }, [], 1, '', 'Programmed: AddressNotAssigned'],
  ])('with the Service %j, its ingress %j and %i pods', (spec, ingress, pods, addresses, expected) => {
    const status = plan([gateway(), serviceOf(spec, ingress), deployment(pods)]).gateways[0]?.status;
    expect([
      (status?.addresses ?? []).map(({ type, value }) => `${type} ${value}`).join(),
      problems(status?.conditions),
    ]).toEqual([addresses, expected]);
  });

  test.each<[object, string]>([
    [{ addresses: [{ type: 'Hostname', value: 'a.test' }] }, 'UnsupportedAddress'],
    [{ infrastructure: { parametersRef: { group: '', kind: 'Secret', name: 'a' } } }, 'InvalidParameters'],
  ])('with %j is refused and gets no proxy', (spec, reason) => {
    const { gateways, proxies } = plan([gateway(spec)]);
    expect([problems(gateways[0]?.status?.conditions), proxies]).toEqual([
      `Accepted: ${reason}, Programmed: Invalid`,
      [],
    ]);
  });

  test('keeps the time of a condition until its status changes', () => {
    const [later] = plan(
      [...plan([gateway()]).gateways, serviceOf({ clusterIP: '10.96.0.2' }), deployment(1)],
      undefined,
      'later',
    ).gateways;
    expect(later?.status?.conditions?.map(({ lastTransitionTime }) => lastTransitionTime)).toEqual(['now', 'later']);
  });

  test('gives its labels, addresses and parameters to its proxy', () => {
    const infrastructure = {
      labels: { a: '1' },
      parametersRef: { group: 'gateway.nginx.org', kind: 'NginxProxy', name: 'settings' },
    };
    const kubernetes = {
      service: { type: 'NodePort', nodePorts: [{ listenerPort: 443, port: 30_443 }] },
      deployment: { replicas: 0 },
    };
    const items = [
      gateway({ listeners: [http, https], infrastructure, addresses: [{ value: '192.0.2.1' }] }),
      item('NginxProxy', 'settings', { kubernetes }),
    ];
    const ports = [
      { name: 'port-80', port: 80, targetPort: 80 },
      { port: 443, nodePort: 30_443 },
    ];
    expect(plan(items, '/usr/bin/gateway controller').proxies).toMatchObject([
      {
        deployment: { spec: { replicas: 0, template: { metadata: { labels: { a: '1' } } } } },
        service: {
          metadata: { name: 'gate-lab', ownerReferences: [{ name: 'gate', controller: true }] },
          spec: { type: 'NodePort', ports, externalIPs: ['192.0.2.1'] },
        },
      },
    ]);
  });
});
