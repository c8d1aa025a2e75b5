// Creates pods, nodes, components and spans for hand-written scenes. Only important fields are arguments.
import type {
  ClusterPicture,
  ComponentRow,
  ContainerDot,
  EtcdMemberRow,
  Explanation,
  NodeRow,
  PodRow,
  ProblemRow,
  SpanRow,
} from '../../lab-cluster/index.ts';

const gibi = 1024 ** 3;

export function node(name: string, cpu: number, memory: number, part: Partial<NodeRow> = {}): NodeRow {
  return {
    uid: `uid-${name}`,
    name,
    ready: 'True',
    state: 'Ready',
    address: `10.0.0.${name.replace(/\D/g, '')}`,
    podCidr: '',
    runtime: 'containerd',
    cpuMilli: { requested: cpu * 40, allocatable: 4000 },
    memoryBytes: { requested: (memory / 100) * 8 * gibi, allocatable: 8 * gibi },
    pods: { count: 0, allocatable: 110 },
    ...part,
  };
}

const colours = { w: 1, a: 3, r: 4, l: 5, c: 6 } as const;

/** The look that a cluster might give to a workload. */
export function lookOf(workload: string): PodRow['look'] {
  const [, colour = 2] = Object.entries(colours).find(([initial]) => workload.startsWith(initial)) ?? [];
  return { colour, symbol: workload.slice(0, 1).toUpperCase() };
}

export function pod(
  name: string,
  on: string,
  part: Partial<PodRow> & { readonly dots?: readonly ContainerDot['state'][] } = {},
): PodRow {
  const { dots = ['ready'], ...rest } = part;
  const isReady = dots.every((dot) => dot === 'ready');
  const health = isReady ? 'ready' : dots.includes('crashing') ? 'broken' : 'waiting';
  return {
    uid: `uid-${name}`,
    namespace: 'shop',
    name,
    node: on,
    status: 'Running',
    health,
    healthReason: isReady ? '' : (part.status ?? 'ContainersNotReady'),
    ready: isReady,
    terminating: false,
    containers: dots.map((state, index) => ({ name: `c${index}`, state })),
    restarts: 0,
    ip: '',
    workload: '',
    reason: '',
    look: lookOf(part.workload?.split('/').at(-1) || name),
    ...rest,
  };
}

/** The rows with the status that follows from them. */
export function members(...etcd: readonly EtcdMemberRow[]): Pick<ClusterPicture, 'etcd' | 'etcdStatus'> {
  const available = etcd.filter(({ role }) => role !== 'down').length;
  return { etcd, etcdStatus: { voters: etcd.length, quorum: (etcd.length >> 1) + 1, available, alarms: [] } };
}

export function member(
  name: string,
  role: EtcdMemberRow['role'],
  term: number,
  index: number,
  head = index,
): EtcdMemberRow {
  const log = Array.from({ length: 14 }, (_, at) => head - 13 + at <= index || (head > index + 20 && at < 7));
  return { name, host: name, role, term, index, log };
}

const controllers: readonly (readonly [string, readonly string[]])[] = [
  ['deployment-controller', ['deployments', 'replicasets', 'pods']],
  ['replicaset-controller', ['replicasets', 'pods']],
  ['endpointslice-controller', ['services', 'pods', 'nodes', 'endpointslices']],
  ['node-lifecycle-controller', ['nodes', 'leases', 'pods']],
  ['endpoints-controller', ['services', 'pods']],
  ['namespace-controller', ['namespaces']],
  ['serviceaccount-controller', ['serviceaccounts', 'namespaces']],
  ['garbage-collector-controller', ['pods', 'replicasets']],
];

export function components(nodes: readonly string[], down: readonly string[] = []): readonly ComponentRow[] {
  const row = (
    name: string,
    host: string,
    watches: readonly string[],
    part: Partial<ComponentRow> = {},
  ): ComponentRow => ({
    name,
    host,
    up: !down.includes(name),
    restarts: 0,
    watches,
    controllers: [],
    ...part,
  });
  return [
    row('etcd-0', 'control-plane', []),
    row('kube-apiserver', 'control-plane', []),
    row('kube-scheduler', 'control-plane', ['pods', 'nodes']),
    row('kube-controller-manager', 'control-plane', [], {
      controllers: controllers.map(([name, watches]) => ({ name, watches })),
    }),
    row('cloud-controller-manager', 'control-plane', ['services', 'nodes']),
    ...nodes.flatMap((name) => [
      row(`kubelet/${name}`, name, ['pods', 'nodes']),
      row(`containerd/${name}`, name, []),
      row(`kube-proxy/${name}`, name, ['services', 'endpointslices']),
    ]),
  ];
}

/** Times are in milliseconds from the start of the request. */
export function span(
  id: number,
  cause: number,
  kind: SpanRow['kind'],
  component: string,
  verb: string,
  object: string,
  fromMs: number,
  toMs: number,
  part: Partial<SpanRow> = {},
): SpanRow {
  return {
    id,
    cause,
    kind,
    component,
    host: '',
    verb,
    object,
    startUs: origin + fromMs * 1000,
    endUs: origin + toMs * 1000,
    revision: 0,
    code: 0,
    background: false,
    did: '',
    saw: '',
    decided: '',
    wrote: '',
    ...part,
  };
}

/** When the requests of hand-written scenes begin. */
export const origin = 266_627_000;

/** An explanation without content. */
export const nothing: Explanation = {
  title: '',
  subtitle: '',
  saw: '',
  decided: '',
  wrote: '',
  reasons: [],
  pipeline: [],
  diff: [],
  command: '',
  role: '',
};

/** The verdict about a pod whose container crashes, or about its workload. */
export function crashOf({ uid, namespace, name, workload }: PodRow): ProblemRow {
  return {
    object: workload || `pods/${namespace}/${name}`,
    title: workload === '' ? `Pod ${name}` : `Deployment ${workload.split('/').at(-1)}`,
    mistake: 'observed',
    path: ['spec'],
    state: 'keeps restarting',
    because: 'container main ended with exit code 1',
    repair: 'Read its log.',
    isNew: false,
    cause: {
      name: 'container-crashes',
      origin: 'program',
      object: { kind: 'Pod', namespace, name, uid },
      field: [],
      evidence: [],
      checked: [],
    },
    note: { title: 'The container crashes.' },
  };
}
