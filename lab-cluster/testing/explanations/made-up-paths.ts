// Makes paths of requests without a cluster, for tests of their picture: from parts, or at random.
import { createRng } from '../../base/sim/rng.ts';
import type { RequestCause } from '../../pictures/request/cause-types.ts';
import type {
  Call,
  Candidate,
  PathService,
  PolicyGate,
  RequestPath,
  Station,
} from '../../pictures/request/request-types.ts';

export function madeUpPod(name: string, node: string, more: Partial<Candidate> = {}): Candidate {
  const workload = name.replace(/(-7d9f8c6b5)?-\w+$/, '');
  return {
    object: `pods/shop/${name}`,
    node,
    address: '10.244.2.18',
    workload,
    colour: 1 + (workload.length % 6),
    role: 'chosen',
    ...more,
  };
}

export function madeUpService(name: string, node: string, more: Partial<PathService> = {}): PathService {
  return {
    object: `services/shop/${name}`,
    type: 'ClusterIP',
    node,
    mode: 'iptables',
    selector: `app=${name}`,
    port: 80,
    ports: [80],
    targetPort: 8080,
    ...more,
  };
}

/** From node-1 through a Service to a pod on node-2. */
export function madeUpCall(name: string, more: Partial<Call> = {}): Call {
  return {
    name,
    protocol: 'tcp',
    service: madeUpService(name, 'node-1'),
    packet: {
      before: { from: '10.244.1.5', to: '10.96.141.207:80' },
      after: { from: '10.244.1.5', to: '10.244.2.18:8080' },
    },
    pods: [madeUpPod(`${name}-0`, 'node-2')],
    port: { number: 8080, isOpen: true, listening: ['8080'], isAssumed: false },
    answer: { kind: 'answered', status: '200 OK' },
    ...more,
  };
}

export function madeUpPath(
  [first = madeUpCall('web'), ...others]: readonly Call[],
  more: Partial<RequestPath> = {},
): RequestPath {
  const client = {
    kind: 'command',
    text: `curl ${first.name}`,
    pod: madeUpPod('client-0', 'node-1'),
    node: 'node-1',
  } as const;
  return {
    title: `Request to ${first.name}`,
    atUs: 0,
    client,
    nodes: ['node-1', 'node-2', 'node-3'],
    calls: [first, ...others],
    omittedCalls: 0,
    ...more,
  };
}

export function madeUpCause(label: string, more: Partial<RequestCause> = {}): RequestCause {
  return { type: 'unknown', blames: 'application', label, sentence: [`The cause is: ${label}.`], ...more };
}

const NAMES = [
  'web',
  'api',
  'db',
  'wordpress',
  'ingress-nginx-controller',
  'my-release-kube-prometheus-stack-alertmanager',
];
const NODES = ['node-1', 'node-2', 'control-plane', 'ip-192-168-14-201.eu-central-1.compute.internal', 'node-5'];
const REASONS = ['not ready', 'terminating', 'on another node'];
const STATIONS: readonly Station[] = [
  'lookup',
  'entry',
  'service',
  'egress',
  'crossing',
  'ingress',
  'port',
  'server',
  'route',
];
const ENTRIES = [
  'cloud balancer',
  'MetalLB',
  'tunnel',
  'node address',
  'port mapping',
  'hostPort',
  'port-forward',
] as const;

/** One to six calls on one to five nodes. Most fail in their last call. */
export function randomPath(seed: number): RequestPath {
  const rng = createRng(seed, 'path');
  const oneIn = (count: number): boolean => rng.below(count) === 0;
  const oneOf = <Item>(items: readonly Item[]): Item => items[rng.below(items.length)] as Item;
  const nodes = NODES.slice(0, 1 + rng.below(NODES.length));
  const sender = oneIn(2) ? madeUpPod('client-0', oneOf(nodes)) : undefined;
  const count = 1 + rng.below(6);
  const station = oneIn(4) ? undefined : oneOf(STATIONS);
  const calls: Call[] = [];
  for (let number = 0; number < count; number++) {
    const name = oneOf(NAMES);
    const end = number === count - 1 ? station : undefined;
    const parent = number === 0 ? undefined : oneIn(5) ? rng.below(number) : number - 1;
    const from = calls[parent ?? -1]?.pods[0]?.node ?? sender?.node;
    const [rules, to, isTallied] = [from ?? oneOf(nodes), oneOf(nodes), oneIn(5)];
    const pod = (node: string, more: Partial<Candidate>) =>
      madeUpPod(`${name}-7d9f8c6b5-${rng.suffix(5)}`, node, { ...(isTallied && { tally: rng.below(12) }), ...more });
    const others = Array.from({ length: oneOf([0, 1, 2, 7]) }, () =>
      pod(
        oneOf(nodes),
        oneOf<Partial<Candidate>>([
          { role: 'candidate' },
          { role: 'candidate' },
          { role: 'skipped', reason: oneOf(REASONS) },
          { role: 'unselected', reason: `app=${name}s` },
        ]),
      ),
    );
    const gate = (side: Station): PolicyGate | undefined =>
      end === side || oneIn(6)
        ? {
            policies: [`networkpolicies/shop/${name}`],
            result: end === side ? 'dropped' : 'allowed',
            admits: `only from app=${name}`,
            found: 'app=web',
          }
        : undefined;
    const tries = ['.dev.svc.cluster.local', '.svc.cluster.local', '.cluster.local', ''].map(
      (domain) => ({ name: name + domain, code: 'NXDOMAIN' }) as const,
    );
    const meant = {
      service: `services/shop/${name}`,
      name: `${name}.shop.svc.cluster.local`,
      address: '10.96.141.207',
      readyPods: 2,
    };
    const backends = NAMES.slice(-oneOf([1, 1, 2, 5])).map((service, index) => ({
      service,
      weight: 10 + index,
      isChosen: index === 0,
    }));
    const isHeadless = from !== undefined && end !== 'service' && oneIn(6);
    const isUnsent = end === 'lookup' || end === 'entry' || end === 'service';
    calls.push(
      madeUpCall(name, {
        parent,
        lookup: {
          asked: name,
          namespace: 'dev',
          tries,
          addresses: end === 'lookup' ? [] : [meant.address],
          meant: end === 'lookup' && oneIn(2) ? meant : undefined,
          ...(isHeadless && { record: { kind: 'headless', service: name } }),
        },
        entry:
          from === undefined ? { kind: oneOf(ENTRIES), address: '198.51.100.1', port: 80, node: rules } : undefined,
        service: isHeadless
          ? undefined
          : madeUpService(
              name,
              rules,
              from === undefined
                ? { nodePort: 31080, localPolicy: oneIn(3) ? 'externalTrafficPolicy' : undefined }
                : {},
            ),
        egress: from === undefined ? undefined : gate('egress'),
        crossing:
          rules === to
            ? undefined
            : { from: rules, to, kind: 'overlay', means: 'VXLAN', outer: { from: '10.0.0.11', to: '10.0.0.12:8472' } },
        ingress: gate('ingress'),
        pods: isUnsent ? others.filter(({ role }) => role !== 'candidate') : [pod(to, {}), ...others],
        port: {
          number: 3000,
          isOpen: end !== 'port',
          listening: [oneOf(['8080', '127.0.0.1:3000'])],
          isAssumed: oneIn(6),
        },
        route:
          end === 'route' || (number < count - 1 && oneIn(4))
            ? {
                object: `ingresses/shop/${name}`,
                isMatched: end !== 'route',
                host: 'shop.example',
                path: '/cart',
                backends,
              }
            : undefined,
        ...(station && {
          answer: end ? { kind: 'refused' } : { kind: 'error', status: '503 Service Temporarily Unavailable' },
        }),
      }),
    );
  }
  const cause = madeUpCause(oneOf(['3000 closed', 'no rule for this host']), {
    detail: oneOf(['wrong password for root', 'the volume content hides /usr/share/nginx/html']),
  });
  const client = {
    kind: sender ? 'command' : 'browser',
    text: `${oneOf(NAMES)}.example/cart`,
    pod: sender,
    node: sender?.node,
  } as const;
  return madeUpPath(calls, { nodes, client, ...(station && { failure: { call: count - 1, station, cause } }) });
}
