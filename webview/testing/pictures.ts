// Small pictures, requests and packets for tests, so that their golden files stay short.
import type {
  ClusterPicture,
  ComponentRow,
  Episode,
  FaultMark,
  LoopRow,
  PacketWalk,
  PodRow,
} from '../../lab-cluster/index.ts';
import { components, lookOf, member, members, node, origin, pod, span } from '../dev/rows.ts';
import { labState } from '../dev/scene.ts';
import { ordinary } from '../dev/written.ts';
import { applyDelta, emptyPicture, type Picture } from '../store/picture.ts';
import { initialState, type ViewState } from '../store/view-state.ts';

type PodPart = Parameters<typeof pod>[2];

export const WEB = 'deployments/shop/web';
/** The pod that the request `scaling` creates. */
export const NEW_POD = 'pods/shop/web-7d9f8c6b5-x2kqp';

export function webPod(suffix: string, on: string, part: PodPart = {}): PodRow {
  return pod(`web-7d9f8c6b5-${suffix}`, on, { workload: WEB, ...part });
}

export function webPods(amount: number, on: string, part: PodPart = {}): readonly PodRow[] {
  return Array.from({ length: amount }, (_, index) =>
    webPod(`${on.slice(-1)}p${String(index).padStart(3, '0')}`, on, part),
  );
}

export const starting: PodPart = { status: 'ContainerCreating', dots: ['waiting'] };
export const crashing: PodPart = { status: 'CrashLoopBackOff', dots: ['crashing'], reason: 'exit code 1', restarts: 3 };
export const unschedulable: PodPart = {
  status: 'Pending',
  dots: ['waiting'],
  health: 'broken',
  healthReason: 'Unschedulable',
  reason: '0/2 nodes are available: 1 Insufficient cpu, 1 Too many pods. preemption: 0/2 nodes are available.',
};
export const lostNode = { ready: 'Unknown', state: 'NotReady, no heartbeat 50 s' } as const;

export function loop(name: string, actual: number, desired: number, part: Partial<LoopRow> = {}): LoopRow {
  const { kind = 'Deployment', namespace = 'shop' } = part;
  const health = actual >= desired ? 'ready' : 'waiting';
  const key = `${kind.toLowerCase()}s/${namespace}/${name}`;
  return {
    key,
    kind,
    namespace,
    name,
    desired,
    actual,
    health,
    healthReason: '',
    reason: '',
    look: lookOf(name),
    ...part,
  };
}

export function service(name: string, readyEndpoints: number): ClusterPicture['services'][number] {
  const addresses = { type: 'ClusterIP', clusterIp: '10.96.0.7', externalIp: '', ports: [] };
  return { key: `shop/${name}`, namespace: 'shop', name, ...addresses, readyEndpoints };
}

export function fault(id: number, name: string, part: Partial<FaultMark>): FaultMark {
  return {
    id,
    fault: name,
    title: `Fault ${name}`,
    badge: name,
    repair: `End ${name}`,
    machines: [],
    processes: [],
    beganUs: origin + 1,
    forecast: [],
    ...part,
  };
}

const silence = { sinceUs: origin - 12_000_000, node: 'node-2' };

/** node-2 was switched off, and sent its last heartbeat 18 s before the small picture. */
export const nodeOff: Required<Pick<ClusterPicture, 'faults' | 'due'>> = {
  faults: [fault(1, 'switch-off', { title: 'node-2 is off', repair: 'Switch node-2 on', machines: ['node-2'] })],
  due: [
    {
      ...silence,
      kind: 'not-ready',
      title: 'NotReady',
      effect: 'Services drop its pods',
      atUs: origin + 38_000_000,
      objects: ['nodes/node-2'],
    },
    {
      ...silence,
      kind: 'eviction',
      title: 'Eviction',
      effect: 'New pods replace them',
      atUs: origin + 338_000_000,
      objects: [NEW_POD],
    },
  ],
};

/** The nodes node-1 to node-N with their agents, and which processes are down. */
export function nodes(amount: number, down: readonly string[] = []): Pick<ClusterPicture, 'nodes' | 'components'> {
  const names = Array.from({ length: amount }, (_, index) => `node-${index + 1}`);
  return { nodes: names.map((name) => node(name, 25, 50)), components: components(names, down) };
}

/** Three control-plane nodes without a cloud. `down`: the processes that do not run. */
export function threeControlPlanes(down: readonly string[] = []): readonly ComponentRow[] {
  const single = components(['node-1', 'node-2']);
  const instances = single.slice(1, 4).flatMap((row) =>
    ['control-plane', 'control-plane-2', 'control-plane-3'].map((host, index): ComponentRow => {
      const standing =
        row.name === 'kube-apiserver' ? (index < 2 ? 'ready' : 'not ready') : index === 1 ? 'leader' : 'standby';
      return { ...row, name: `${row.name}/${host}`, host, standing };
    }),
  );
  const balancer = { name: 'api-load-balancer', host: 'router', up: true, restarts: 0, watches: [], controllers: [] };
  return [balancer, ...instances, ...single.slice(5)].map((row) => ({ ...row, up: !down.includes(row.name) }));
}

export const threeMembers = members(
  member('etcd-0', 'follower', 4, 419, 421),
  member('etcd-1', 'leader', 4, 421),
  member('etcd-2', 'down', 3, 380, 421),
);
export const noQuorum = members(
  member('etcd-0', 'candidate', 5, 421),
  member('etcd-1', 'down', 4, 421),
  member('etcd-2', 'down', 4, 421),
);

/** Two nodes, with one pod of the Deployment web each. */
export const small: ClusterPicture = {
  revision: 421,
  timeUs: origin + 6_000_000,
  ...nodes(2),
  ...members(member('etcd-0', 'leader', 2, 421)),
  namespaces: ['shop', 'kube-system'],
  pods: [webPod('9fjtl', 'node-1', { ip: '10.244.1.12' }), webPod('x2kqp', 'node-2', { ip: '10.244.2.17' })],
  loops: [loop('web', 2, 2)],
  services: [],
};

export const smallScene = {
  ...ordinary,
  live: small,
  pasts: [],
  lab: labState({ timeUs: small.timeUs, revision: 421, newest: 1 }),
};

export function pictureWith(part: Partial<ClusterPicture> = {}): Picture {
  return applyDelta(emptyPicture, { ...small, ...part, reset: true });
}

/** The state of a view that shows the small picture with these changes. */
export function stateWith(part: Partial<ClusterPicture> = {}, rest: Partial<ViewState> = {}): ViewState {
  return {
    ...initialState,
    lab: labState({ timeUs: small.timeUs, revision: 421 }),
    picture: pictureWith(part),
    hasPicture: true,
    ...rest,
  };
}

/** For `stateWith`: the view shows an instant one second ago. */
export const inThePast = {
  goal: { at: 'past', timeUs: small.timeUs - 1_000_000 },
  subject: { kind: 'cluster-past', timeUs: small.timeUs - 1_000_000 },
} as const;

export function episodeOf(title: string, spans: Episode['spans'], part: Partial<Episode> = {}): Episode {
  return { root: 1, title, startUs: origin, spans, truncated: false, ...part };
}

/** A request with the steps: you, Deployment controller, ReplicaSet controller, scheduler, kubelet. */
export const scaling = ordinary.episode ?? episodeOf('', []);

/** The API server rejects the request. */
export function rejected(why: string, code = 422, title = 'apply Deployment web'): Episode {
  return episodeOf(title, [
    span(1, 0, 'input', 'outside', 'apply', WEB, 0, 0.1),
    span(2, 1, 'request', 'kubectl', 'create', WEB, 0, 8, {
      code,
      saw: `the server refused (${code}): ${why}`,
      refusal: why,
    }),
    span(3, 2, 'serve', 'kube-apiserver', 'create', WEB, 2, 6, {
      code,
      refusal: why,
      decided: `Refused: ${why}`,
      did: `rejected the request: ${why}`,
    }),
  ]);
}

/** `places`: `client`, `load balancer`, a node, or `pod@node` for the pods of the small picture. */
export function walkOf(places: readonly string[], part: Partial<PacketWalk> = {}): PacketWalk {
  const hops = places.map((words): PacketWalk['hops'][number] => {
    const [name = '', on = name.startsWith('node-') ? name : ''] = words.split('@');
    const own = words.includes('@') ? small.pods.find((row) => row.name.endsWith(name)) : undefined;
    const place = own === undefined ? name : `shop/${own.name}`;
    const destination = `${own?.ip ?? '10.96.0.7'}:80`;
    return {
      place,
      node: on,
      title: name,
      text: 'passes it on',
      rule: '',
      source: '',
      destination,
      assignedBy: '',
      direction: 'out',
    };
  });
  const chain = { service: 'shop/web', chain: 'KUBE-SVC-WEB', rows: [] };
  return {
    span: 900,
    title: 'Request to Service web',
    outcome: 'answered',
    verdict: 'It answered 200.',
    hops,
    namedBy: [],
    chain,
    ...part,
  };
}
