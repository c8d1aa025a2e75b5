// Tests where packets to a Service arrive, for each combination of its type, traffic policies, session affinity and
// NetworkPolicy.
import { describe, expect, test } from 'vitest';
import type { Service, ServiceSpec } from '../../api/core/service/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import type { NetworkPolicy, NetworkPolicySpec } from '../../api/networking/network-policy/kind.ts';
import { type ProxyMode, rulesetFor } from '../node/kube-proxy/proxy-mode.ts';
import { ServiceBlock } from '../node/kube-proxy/service-block.ts';
import { setHealthChecks } from '../../base/sim/health-checks.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { NETFILTER_SLOT } from '../../base/sim/netfilter.ts';
import { createRng } from '../../base/sim/rng.ts';
import { createCni, POD_CIDR_SLOT } from './cni.ts';
import { POLICY_SLOT, PolicyRuleset } from './policy/policy-rules.ts';
import type { PolicyPod } from './policy/policy-state.ts';
import { routePacket } from './walk.ts';
import { type ClusterNetwork, type LoadBalancer, LOAD_BALANCERS_SLOT, type PacketSender } from './walk-types.ts';

const meta = { uid: 'u', resourceVersion: '1', creationTimestamp: '2026-01-01T00:00:00Z', namespace: 'default' };
const CLUSTER_IP = '10.96.0.20';
const BALANCER_IP = '198.51.100.20';
const NODE_PORT = 30_080;
const HEALTH_PORT = 31_000;

interface Setting {
  readonly mode: ProxyMode;
  readonly type: 'ClusterIP' | 'NodePort' | 'LoadBalancer';
  readonly internal: 'Cluster' | 'Local';
  readonly external: 'Cluster' | 'Local';
  readonly affinity: 'None' | 'ClientIP';
  readonly policy: keyof typeof policies;
}

const policies = {
  none: undefined,
  'deny all': {},
  'pods only': { ingress: [{ from: [{ podSelector: {} }] }] },
  'internet only': { ingress: [{ from: [{ ipBlock: { cidr: '203.0.113.0/24' } }] }] },
} as const satisfies Record<string, Partial<NetworkPolicySpec> | undefined>;

interface Setup {
  readonly network: ClusterNetwork;
  readonly nodes: readonly Machine[];
}

/** Pods web-1 and web-2 run on the nodes 1 and 2. Node 3 has none. Each node has a client. */
function lab({ mode, type, internal, external, affinity, policy }: Setting): Setup {
  const cni = createCni();
  const pods: PolicyPod[] = [];
  const nodes = [1, 2, 3].map((number): Machine => {
    const node = { name: `node-${number}`, address: `10.0.1.${number}`, disk: new Map(), kernel: new Map() };
    node.kernel.set(POD_CIDR_SLOT, `10.244.${number}.0/24`);
    for (const app of number < 3 ? ['web', 'client'] : ['client']) {
      const key = `default/${app}-${number}`;
      const added = cni.tryAdd(node, `${key}/uid`);
      pods.push({
        key,
        uid: 'uid',
        namespace: 'default',
        labels: { app },
        address: added.ok ? added.address : '',
        nodeName: node.name,
        ports: [],
      });
    }
    return node;
  });
  const web = pods.filter(({ labels }) => labels['app'] === 'web');
  const isLocal = type !== 'ClusterIP' && external === 'Local';
  const spec: ServiceSpec = {
    type,
    clusterIP: CLUSTER_IP,
    internalTrafficPolicy: internal,
    sessionAffinity: affinity,
    ports: [{ port: 80, protocol: 'TCP', ...(type === 'ClusterIP' ? {} : { nodePort: NODE_PORT }) }],
    ...(type === 'ClusterIP' ? {} : { externalTrafficPolicy: external }),
    ...(type === 'LoadBalancer' && isLocal ? { healthCheckNodePort: HEALTH_PORT } : {}),
  };
  const ingress = type === 'LoadBalancer' ? [{ ip: BALANCER_IP }] : [];
  const service: Service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { ...meta, name: 'web' },
    spec,
    status: { loadBalancer: { ingress } },
  };
  const slice: EndpointSlice = {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: { ...meta, name: 'web-abc' },
    addressType: 'IPv4',
    ports: [{ port: 8080, protocol: 'TCP' }],
    endpoints: web.map(({ address, nodeName }) => ({ addresses: [address], nodeName, conditions: { ready: true } })),
  };
  const chosen = policies[policy];
  for (const node of nodes) {
    node.kernel.set(
      NETFILTER_SLOT,
      rulesetFor({ mode }, [new ServiceBlock(service, [slice], { nodeName: node.name, clusterCidr: '10.244.0.0/16' })]),
    );
    setHealthChecks(node, new Map([[HEALTH_PORT, web.filter(({ nodeName }) => nodeName === node.name).length]]));
    if (chosen === undefined) continue;
    const policySpec = { podSelector: { matchLabels: { app: 'web' } }, policyTypes: ['Ingress' as const], ...chosen };
    const object: NetworkPolicy = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { ...meta, name: 'p' },
      spec: policySpec,
    };
    node.kernel.set(
      POLICY_SLOT,
      new PolicyRuleset({ nodeName: node.name, policies: [object], pods, namespaces: new Map([['default', {}]]) }),
    );
  }
  const cloud = { name: 'cloud', address: '198.51.100.1', disk: new Map(), kernel: new Map() };
  const balancer: LoadBalancer = {
    name: 'web',
    ip: BALANCER_IP,
    ports: [{ port: 80, nodePort: NODE_PORT, protocol: 'TCP' }],
    nodes: nodes.map(({ address }) => address),
    ...(isLocal ? { healthCheckPort: HEALTH_PORT } : {}),
  };
  if (type === 'LoadBalancer') cloud.kernel.set(LOAD_BALANCERS_SLOT, new Map([['web', balancer]]));
  const network: ClusterNetwork = {
    machines: [...nodes, cloud],
    nowUs: 0,
    isUp: () => true,
    unchangedUs: () => Infinity,
    answers: (_, { port }) => ({ kind: port === 8080 ? 'open' : 'closed' }),
  };
  return { network, nodes };
}

type Way = 'pod on node-1' | 'pod on node-3' | 'node port of node-1' | 'node port of node-3' | 'load balancer';

/** The results of many connections: the pods that answered, or how they failed. */
function send(it: Setup, way: Way): readonly string[] {
  return [...new Set(connect(it, way, 24))].sort();
}

function connect({ network }: Setup, way: Way, connections: number): readonly string[] {
  const node = way.at(-1);
  const from: PacketSender = way.startsWith('pod')
    ? { kind: 'pod', pod: `default/client-${node}` }
    : { kind: 'internet' };
  const [to, port] = way.startsWith('pod')
    ? [CLUSTER_IP, 80]
    : way === 'load balancer'
      ? [BALANCER_IP, 80]
      : [`10.0.1.${node}`, NODE_PORT];
  const results: string[] = [];
  const rng = createRng(1, way);
  for (let each = 0; each < connections; each++) {
    const { outcome, hops } = routePacket(network, { title: way, from, to, port, protocol: 'tcp' }, rng).walk;
    results.push(
      outcome === 'answered'
        ? (hops.find(({ place }) => place.startsWith('default/web-'))?.place.slice(8) ?? '')
        : outcome,
    );
  }
  return results;
}

/** What Kubernetes promises, without looking at rules. */
function promised({ mode, type, internal, external, policy }: Setting, way: Way): readonly string[] {
  const isInside = way.startsWith('pod');
  if (way === 'load balancer' && type !== 'LoadBalancer') return ['unroutable'];
  if (!isInside && type === 'ClusterIP') return ['refused'];
  const isLocal = (isInside ? internal : external) === 'Local';
  const here = way === 'load balancer' ? undefined : `web-${way.at(-1)}`;
  const pods = ['web-1', 'web-2'].filter((pod) => !isLocal || here === undefined || pod === here);
  // IPVS refuses a connection for which it has no server.
  if (pods.length === 0) return [mode === 'ipvs' ? 'refused' : 'dropped'];
  if (policy === 'none' || (policy === 'pods only' && isInside)) return pods;
  if (policy !== 'internet only' || isInside) return ['dropped'];
  // A node that forwards to another node replaces the client's address with its own, which the policy does not allow.
  if (isLocal) return pods;
  return way === 'load balancer'
    ? ['dropped', ...pods]
    : [...(way.endsWith('3') ? [] : [here ?? '']), 'dropped'].sort();
}

const ways: readonly Way[] = [
  'pod on node-1',
  'pod on node-3',
  'node port of node-1',
  'node port of node-3',
  'load balancer',
];
const cases = (['ClusterIP', 'NodePort', 'LoadBalancer'] as const).flatMap((type) =>
  (['Cluster', 'Local'] as const).flatMap((internal) =>
    (type === 'ClusterIP' ? (['Cluster'] as const) : (['Cluster', 'Local'] as const)).flatMap((external) =>
      (Object.keys(policies) as readonly (keyof typeof policies)[]).map((policy) => ({
        type,
        internal,
        external,
        policy,
        affinity: 'None' as const,
      })),
    ),
  ),
);

const settings: readonly Setting[] = (['iptables', 'ipvs', 'nftables'] as const).flatMap((mode) =>
  cases.map((each) => ({ mode, ...each })),
);

describe.each(settings)('$mode, $type, internal $internal, external $external, policy $policy', (setting) => {
  test.each(ways)('%s', (way) => {
    expect(send(lab(setting), way)).toEqual(promised(setting, way));
  });
  test('with session affinity, a client keeps its pod', () => {
    const it = lab({ ...setting, affinity: 'ClientIP' });
    for (const way of ways.slice(0, 4)) {
      const [result = '', ...others] = send(it, way);
      expect(others).toEqual([]);
      expect(promised(setting, way)).toContain(result);
    }
  });
});

describe.each(['iptables', 'ipvs', 'nftables'] as const)('10,000 connections in the mode %s', (mode) => {
  test.each([
    ['pod on node-3', 'Cluster'],
    ['node port of node-1', 'Cluster'],
    ['load balancer', 'Cluster'],
    ['load balancer', 'Local'],
  ] as const)('from %s, external %s, reach both pods equally often', (way, external) => {
    const results = connect(
      lab({ mode, type: 'LoadBalancer', internal: 'Cluster', external, policy: 'none', affinity: 'None' }),
      way,
      10_000,
    );
    const counts = ['web-1', 'web-2'].map((pod) => results.filter((result) => result === pod).length);
    // Three standard deviations of 10,000 fair draws are 150.
    for (const count of counts) expect(Math.abs(count - 5000)).toBeLessThanOrEqual(150);
  });
});
