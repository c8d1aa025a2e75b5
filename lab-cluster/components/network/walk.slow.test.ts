// Tests packet walks through the iptables rules of several nodes: the chosen pod, the way back, and the reasons of
// failures.
import { describe, expect, test } from 'vitest';
import type { EndpointSlicePort, EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import { ProxyRuleset } from '../node/kube-proxy/proxy-ruleset.ts';
import { ServiceBlock } from '../node/kube-proxy/service-block.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { NETFILTER_SLOT } from '../../base/sim/netfilter.ts';
import { createRng } from '../../base/sim/rng.ts';
import type { PacketWalk } from './packet-walk-types.ts';
import { POD_CIDR_SLOT, createCni } from './cni.ts';
import { CLUSTER_DNS, DNS_PORT, nameServersOf } from './name-servers.ts';
import { planRequest } from './request.ts';
import { routePacket } from './walk.ts';
import { LOAD_BALANCERS_SLOT, type LoadBalancer, type ClusterNetwork } from './walk-types.ts';

const LB = '198.51.100.20';
const meta = { uid: 'u', resourceVersion: '1', creationTimestamp: '2026-01-01T00:00:00Z', namespace: 'default' };

const web: Service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { ...meta, name: 'web' },
  spec: {
    type: 'LoadBalancer',
    clusterIP: '10.96.0.20',
    ports: [{ name: 'http', port: 80, nodePort: 30080, protocol: 'TCP' }],
  },
  status: { loadBalancer: { ingress: [{ ip: LB }] } },
};

const http: EndpointSlicePort = { name: 'http', port: 8080, protocol: 'TCP' };

const dns: Service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { ...meta, namespace: 'kube-system', name: 'kube-dns' },
  spec: { type: 'ClusterIP', clusterIP: CLUSTER_DNS, ports: [{ name: 'dns', port: DNS_PORT, protocol: 'UDP' }] },
  status: { loadBalancer: {} },
};

function slice(
  endpoints: readonly { readonly ip: string; readonly node: string }[],
  port: EndpointSlicePort = http,
): EndpointSlice {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { ...meta, name: 'web-abc', labels: { 'kubernetes.io/service-name': 'web' } },
    addressType: 'IPv4',
    ports: [port],
    endpoints: endpoints.map(({ ip, node }) => ({ addresses: [ip], nodeName: node, conditions: { ready: true } })),
  };
}

function machine(name: string, address: string): Machine {
  return { name, address, disk: new Map(), kernel: new Map() };
}

interface Setup {
  readonly network: ClusterNetwork;
  readonly machines: Readonly<Record<string, Machine>>;
  /** Writes the rules of a Service on every node, as kube-proxy does. */
  sync(service: Service, endpoints: readonly { readonly ip: string; readonly node: string }[]): void;
  readonly pods: readonly { readonly key: string; readonly ip: string; readonly node: string }[];
  readonly down: Set<string>;
  readonly listening: Set<string>;
}

/** Three nodes with one web pod each, a load balancer, and rules on every node. */
function lab(downUs: () => number = () => 0): Setup {
  const cni = createCni();
  const nodes = [1, 2, 3].map((i) => machine(`node-${i}`, `10.0.1.${i}`));
  const cloud = machine('cloud', '198.51.100.1');
  const pods = nodes.map((node, index) => {
    node.kernel.set(POD_CIDR_SLOT, `10.244.${index + 1}.0/24`);
    const key = `default/web-${index + 1}`;
    const allocated = cni.tryAdd(node, `${key}/uid-${index}`);
    return { key, ip: allocated.ok ? allocated.address : '', node: node.name };
  });
  const balancer: LoadBalancer = {
    name: 'web',
    ip: LB,
    ports: [{ port: 80, nodePort: 30080, protocol: 'TCP' }],
    nodes: nodes.map(({ address }) => address),
  };
  cloud.kernel.set(LOAD_BALANCERS_SLOT, new Map([['web', balancer]]));
  const down = new Set<string>();
  const [first = machine('', '')] = nodes;
  const dnsPod = cni.tryAdd(first, 'kube-system/coredns/uid-dns');
  const dnsIp = dnsPod.ok ? dnsPod.address : '';
  nameServersOf(first).set(dnsIp, {
    resolve: (name) =>
      name === 'web.default.svc.cluster.local'
        ? { code: 'NOERROR', records: [{ name, type: 'A', ttl: 30, data: '10.96.0.20' }] }
        : { code: 'NXDOMAIN', records: [] },
  });
  const dnsSlice = slice([{ ip: dnsIp, node: first.name }], { name: 'dns', port: DNS_PORT, protocol: 'UDP' });
  const listening = new Set([...pods.map(({ ip }) => `${ip}:8080`), `${dnsIp}:${DNS_PORT}`]);
  const network: ClusterNetwork = {
    machines: [...nodes, cloud],
    nowUs: 0,
    isUp: ({ name }) => !down.has(name),
    unchangedUs: ({ name }) => (down.has(name) ? downUs() : Infinity),
    answers: (_, { ip, port, client }) =>
      listening.has(`${ip}:${port}`) ? { kind: 'open', page: `hello ${client}` } : { kind: 'closed' },
  };
  const sync: Setup['sync'] = (service, endpoints) => {
    for (const node of nodes) {
      const site = { nodeName: node.name, clusterCidr: '10.244.0.0/16' };
      const blocks = [new ServiceBlock(service, [slice(endpoints)], site), new ServiceBlock(dns, [dnsSlice], site)];
      node.kernel.set(NETFILTER_SLOT, new ProxyRuleset(blocks));
    }
  };
  sync(web, pods);
  return {
    network,
    machines: Object.fromEntries([...nodes, cloud].map((m) => [m.name, m])),
    sync,
    pods,
    down,
    listening,
  };
}

function fromInternet({ network }: Setup, seed = 1, to = LB, port = 80): PacketWalk {
  return routePacket(
    network,
    { title: 'GET /', from: { kind: 'internet' }, to, port, protocol: 'tcp' },
    createRng(seed, 'packet'),
  ).walk;
}

function fromPod({ network }: Setup, pod: string, to: string, seed = 1): PacketWalk {
  return routePacket(
    network,
    { title: 'GET /', from: { kind: 'pod', pod }, to, port: 80, protocol: 'tcp' },
    createRng(seed, 'packet'),
  ).walk;
}

function withSeed(walk: (seed: number) => PacketWalk, wanted: (walk: PacketWalk) => boolean): PacketWalk {
  for (let seed = 1; seed < 200; seed++) {
    const found = walk(seed);
    if (wanted(found)) return found;
  }
  throw new Error('no seed gives such a walk');
}

const path = (walk: PacketWalk): readonly string[] =>
  walk.hops.map(
    ({ place, title, text, source, destination }) => `${place} | ${title} | ${text} | ${source} > ${destination}`,
  );

test('records every hop from an internet client to a pod on another node and back', async () => {
  const it = lab();
  const walk = withSeed(
    (seed) => fromInternet(it, seed),
    ({ hops }) => hops.some(({ title }) => title.startsWith('route to')),
  );
  const text = [
    ...path(walk),
    walk.verdict,
    '',
    ...walk.namedBy.map(({ address, what, by }) => `${address}: ${what}, by ${by}`),
    '',
  ].join('\n');
  await expect(text).toMatchFileSnapshot(`${import.meta.dirname}/testdata/internet-to-pod.txt`);
});

test('sends about the same number of connections to each pod', () => {
  const it = lab();
  const turns = new Map<string, number>();
  for (let seed = 0; seed < 3000; seed++) {
    const walk = fromInternet(it, seed);
    expect(walk.outcome).toBe('answered');
    const pod = walk.hops.find(({ place }) => place.startsWith('default/'))?.place ?? '';
    turns.set(pod, (turns.get(pod) ?? 0) + 1);
  }
  expect([...turns.keys()].sort()).toEqual(['default/web-1', 'default/web-2', 'default/web-3']);
  for (const count of turns.values()) expect(Math.abs(count - 1000)).toBeLessThan(120);
});

test('returns the reply with the addresses that the client used', () => {
  const it = lab();
  for (let seed = 0; seed < 50; seed++) {
    const { hops } = fromInternet(it, seed);
    const [first] = hops;
    const last = hops.at(-1);
    expect(last).toMatchObject({ place: 'client', direction: 'back', source: `${LB}:80`, destination: first?.source });
    const podHops = fromPod(it, 'default/web-1', '10.96.0.20', seed).hops;
    expect(podHops.at(-1)).toMatchObject({
      direction: 'back',
      source: '10.96.0.20:80',
      destination: podHops[0]?.source,
    });
  }
});

test('replaces the client’s address with the node’s, because the node masquerades', () => {
  const it = lab();
  for (let seed = 0; seed < 20; seed++) {
    const source = fromInternet(it, seed).hops.find(({ place }) => place.startsWith('default/'))?.source ?? '';
    expect(source).toMatch(/^10\.(0\.1\.[123]|244\.[123]\.1):\d+$/);
  }
});

test('shows the drawn numbers and the chosen endpoint in the chain table', () => {
  const { chain } = fromInternet(lab());
  expect(chain?.rows).toHaveLength(3);
  expect(chain?.rows.filter(({ chosen }) => chosen)).toHaveLength(1);
  for (const { share } of chain?.rows ?? []) expect(share).toBeCloseTo(1 / 3, 9);
  const winner = chain?.rows.findIndex(({ chosen }) => chosen) ?? -1;
  chain?.rows.forEach(({ drawn, probability }, index) => {
    if (index < winner) expect(drawn).toBeGreaterThanOrEqual(probability);
    if (index > winner) expect(drawn).toBeUndefined();
  });
});

test('resolves the name of a Service when a pod sends the request', () => {
  const walk = fromPod(lab(), 'default/web-1', 'web.default.svc.cluster.local');
  expect(walk.hops[0]).toMatchObject({ place: 'coredns', text: 'web.default.svc.cluster.local is 10.96.0.20' });
  expect(walk.outcome).toBe('answered');
});

test('masquerades the packet with the bridge’s address when a pod reaches itself through its Service', () => {
  const it = lab();
  const walk = withSeed(
    (seed) => fromPod(it, 'default/web-1', '10.96.0.20', seed),
    ({ verdict }) => verdict.includes('web-1'),
  );
  expect(walk.hops.find(({ text }) => text.includes('calling itself'))?.source).toMatch(/^10\.244\.1\.1:/);
});

describe('a packet that gets no answer', () => {
  test('is refused when no endpoint is ready', () => {
    const it = lab();
    it.sync(web, []);
    const walk = fromInternet(it);
    expect(walk.outcome).toBe('refused');
    expect(walk.verdict).toMatch(/node-\d refuses the connection: default\/web:http has no endpoints\./);
    expect(walk.hops.at(-1)).toMatchObject({ place: 'client', direction: 'back' });
  });
  test('is refused by the pod when no process listens on the port', () => {
    const it = lab();
    it.listening.clear();
    expect(fromInternet(it)).toMatchObject({ outcome: 'refused' });
    expect(fromInternet(it).verdict).toContain('listens on port 8080: check targetPort');
  });
  test('is lost on a node that went down just now, and avoids the node when the load balancer has noticed', () => {
    let downUs = 10_000_000;
    const it = lab(() => downUs);
    it.down.add('node-2');
    const firstNodes = (): ReadonlySet<string> =>
      new Set(
        Array.from(
          { length: 20 },
          (_, seed) => /picks (node-\d)/.exec(fromInternet(it, seed).hops[1]?.text ?? '')?.[1] ?? '',
        ),
      );
    expect(firstNodes()).toEqual(new Set(['node-1', 'node-2', 'node-3']));
    for (const node of ['node-1', 'node-3']) it.down.add(node);
    expect(fromInternet(it).verdict).toMatch(/node-\d is down/);
    downUs = 40_000_000;
    expect(fromInternet(it)).toMatchObject({ outcome: 'dropped' });
    for (const node of ['node-1', 'node-3']) it.down.delete(node);
    expect(firstNodes()).toEqual(new Set(['node-1', 'node-3']));
  });
  test('is lost when the rules are older than the pods', () => {
    const it = lab();
    it.sync(web, [{ ip: '10.244.2.200', node: 'node-2' }]);
    expect(fromInternet(it).verdict).toContain('No pod on node-2 has 10.244.2.200 any more');
  });
  test('is refused on a node where kube-proxy has never run', () => {
    const it = lab();
    for (const node of Object.values(it.machines)) node.kernel.delete(NETFILTER_SLOT);
    expect(fromInternet(it)).toMatchObject({ outcome: 'refused' });
    expect(fromInternet(it).verdict).toContain('kube-proxy has written no rules there');
  });
  test('is refused by a load balancer that has no such port', () => {
    expect(fromInternet(lab(), 1, LB, 443).verdict).toBe(
      'The load balancer has no listener on port 443; it serves 80.',
    );
  });
  test('cannot be routed to a ClusterIP from outside the cluster', () => {
    expect(fromInternet(lab(), 1, '10.96.0.20')).toMatchObject({ outcome: 'unroutable' });
  });
  test('is not sent when DNS is down or the name does not exist', () => {
    const it = lab();
    expect(fromPod(it, 'default/web-1', 'wep.default.svc.cluster.local').outcome).toBe('unroutable');
    it.listening.clear();
    expect(fromPod(it, 'default/web-1', 'web.default.svc.cluster.local')).toMatchObject({
      outcome: 'dropped',
      verdict: expect.stringContaining(
        'cannot resolve web.default.svc.cluster.local. Nothing in pod kube-system/coredns listens on port 53',
      ),
    });
  });
});

describe('a request to a Service', () => {
  const options = { nodeAddresses: ['10.0.1.1'] };
  test('goes to the load balancer’s address, and fails while that is pending', () => {
    expect(planRequest(web, options)).toMatchObject({ ok: true, request: { to: LB, port: 80 } });
    const pending = planRequest({ ...web, status: { loadBalancer: {} } }, options);
    expect(pending).toMatchObject({ ok: false, walk: { outcome: 'unroutable' } });
  });
  test('goes to a node’s port for type NodePort, and fails for type ClusterIP', () => {
    expect(planRequest({ ...web, spec: { ...web.spec, type: 'NodePort' } }, options)).toMatchObject({
      ok: true,
      request: { to: '10.0.1.1', port: 30080 },
    });
    expect(planRequest({ ...web, spec: { ...web.spec, type: 'ClusterIP' } }, options)).toMatchObject({ ok: false });
  });
  test('uses the DNS name when a pod sends it', () => {
    expect(planRequest(web, { ...options, from: { kind: 'pod', pod: 'default/web-1' } })).toMatchObject({
      ok: true,
      request: { to: 'web.default.svc.cluster.local', port: 80 },
    });
  });
});
