// Finds the place of a component in the picture, with its title and its kind.
import type { PartKind } from '../../lab-cluster/pictures/flow-types.ts';

export type PlaceKind =
  | 'client'
  | 'scheduler'
  | 'manager'
  | 'controller'
  | 'cloud'
  | 'driver'
  | 'apiserver'
  | 'etcd'
  | 'kubelet'
  | 'runtime'
  | 'proxy'
  | 'webhook'
  | 'operator'
  | 'other';

export interface Place {
  /** All etcd members have one place. The agents of each node have their own. */
  readonly key: string;
  readonly kind: PlaceKind;
  /** The node of an agent, or empty. */
  readonly node: string;
  /** For sentences and titles. */
  readonly title: string;
}

const agents: Readonly<Record<string, { readonly kind: PlaceKind; readonly title: string }>> = {
  kubelet: { kind: 'kubelet', title: 'kubelet' },
  containerd: { kind: 'runtime', title: 'Runtime' },
  crio: { kind: 'runtime', title: 'Runtime' },
  'cri-dockerd': { kind: 'runtime', title: 'Runtime' },
  'kube-proxy': { kind: 'proxy', title: 'kube-proxy' },
  'network-agent': { kind: 'other', title: 'Network agent' },
};

/** Several pods can have a process of these. */
const inPods: Readonly<Record<string, string>> = {
  coredns: 'CoreDNS',
  'metrics-server': 'Metrics server',
  'gateway-controller': 'Gateway controller',
  'metallb-speaker': 'MetalLB speaker',
  operator: 'Simulated operator',
};

const processes: Readonly<Record<string, { readonly kind: PlaceKind; readonly title: string }>> = {
  'kube-apiserver': { kind: 'apiserver', title: 'API server' },
  'api-load-balancer': { kind: 'other', title: 'API load balancer' },
  kubeadm: { kind: 'other', title: 'kubeadm' },
  'kube-scheduler': { kind: 'scheduler', title: 'Scheduler' },
  'kube-controller-manager': { kind: 'manager', title: 'Controller manager' },
  'cloud-controller-manager': { kind: 'cloud', title: 'Cloud controller manager' },
  kubectl: { kind: 'client', title: 'kubectl' },
  outside: { kind: 'client', title: 'kubectl' },
  client: { kind: 'client', title: 'kubectl' },
  user: { kind: 'client', title: 'kubectl' },
  you: { kind: 'client', title: 'kubectl' },
};

/** Titles that cannot be derived from the name. */
const controllerTitles: Readonly<Record<string, string>> = {
  replicaset: 'ReplicaSet',
  endpoint: 'Endpoints',
  endpointslice: 'EndpointSlice',
  serviceaccount: 'ServiceAccount',
  'serviceaccount-token': 'ServiceAccount token',
  'root-ca-cert-publisher': 'Root CA publisher',
  statefulset: 'StatefulSet',
  daemonset: 'DaemonSet',
  'daemon-set': 'DaemonSet',
  'service-account': 'ServiceAccount',
  'service-cidrs': 'ServiceCIDR',
  'clusterrole-aggregation': 'ClusterRole aggregation',
  csrapproving: 'CSR approving',
  csrsigning: 'CSR signing',
  endpointslicemirroring: 'EndpointSlice mirroring',
  resourcequota: 'ResourceQuota',
  'pv-protection': 'PV protection',
  'pvc-protection': 'PVC protection',
  ttl: 'TTL',
  'resource-claim': 'ResourceClaim',
  'ttl-after-finished': 'TTL after finished',
  'clustertrustbundle-publisher': 'Trust bundle publisher',
  'podcertificaterequest-cleaner': 'Pod certificate cleaner',
  'validatingadmissionpolicy-status': 'Admission policy status',
  'volumeattributesclass-protection': 'VolumeAttributesClass protection',
  cronjob: 'CronJob',
  'garbage-collector': 'Garbage collector',
  'service-lb': 'Load balancer',
  'taint-eviction': 'Taint eviction',
  'node-ipam': 'Node IPAM',
  attachdetach: 'Attach-detach',
  'persistent-volume-binder': 'Volume binder',
  'csi-provisioner': 'Disk provisioner',
  'csi-attacher': 'Disk attacher',
  'csi-resizer': 'Disk resizer',
};

/** Controllers of the cloud controller manager. */
const cloudControllers = new Set([
  'service-controller',
  'service-lb-controller',
  'cloud-node-controller',
  'cloud-node-lifecycle-controller',
  'node-route-controller',
  'cluster-autoscaler',
  'cloud',
]);

const cache = new Map<string, Place>();

export function placeOf(component: string): Place {
  const known = cache.get(component);
  if (known !== undefined) {
    return known;
  }
  const place = computePlace(component);
  cache.set(component, place);
  return place;
}

function computePlace(component: string): Place {
  const slash = component.indexOf('/');
  const head = slash < 0 ? component : component.slice(0, slash);
  const tail = slash < 0 ? '' : component.slice(slash + 1);
  const agent = agents[head];
  if (agent !== undefined) {
    const shared = agent.kind === 'proxy';
    return {
      key: `${head}/${tail}`,
      kind: agent.kind,
      node: tail,
      title: shared ? agent.title : `${agent.title} on ${tail}`,
    };
  }
  const guest = guestPlace(head, tail);
  if (guest !== undefined) {
    return guest;
  }
  const podTitle = inPods[head];
  if (podTitle !== undefined) {
    return { key: component, kind: 'other', node: '', title: podTitle };
  }
  const process = processes[component];
  if (process !== undefined) {
    const key = process.kind === 'client' ? 'kubectl' : component;
    return { key, kind: process.kind, node: '', title: process.title };
  }
  // The instances of a component share a place.
  const first = processes[head];
  if (first !== undefined && tail.includes('control-plane')) {
    const title = `${first.title} on ${tail}`;
    return { key: head, kind: first.kind, node: '', title };
  }
  if (head === 'etcd' || head.startsWith('etcd-')) {
    return { key: 'etcd', kind: 'etcd', node: '', title: 'etcd' };
  }
  const name = tail === '' ? head : tail;
  if (name.startsWith('csi-')) {
    return { key: 'csi-controller', kind: 'driver', node: '', title: 'Disk driver' };
  }
  if (cloudControllers.has(name)) {
    return {
      key: 'cloud-controller-manager',
      kind: 'cloud',
      node: '',
      title: 'Cloud controller manager',
    };
  }
  const isController = name.endsWith('-controller') || name.replace('-controller', '') in controllerTitles;
  const title = controllerTitle(name.replace(/^generic-/, ''));
  return isController
    ? { key: name, kind: 'controller', node: '', title: `${title} controller` }
    : { key: component, kind: 'other', node: '', title };
}

/** Controllers that run in pods. An operator has the name of its workload. */
const operators: Readonly<Record<string, string>> = {
  operator: '',
  'metallb-controller': 'MetalLB',
  'gateway-controller': 'Gateway',
  'storage-provisioner': 'Storage',
};

function guestPlace(head: string, name: string): Place | undefined {
  const key = `${head}/${name}`;
  if (head === 'webhook') {
    return { key, kind: 'webhook', node: '', title: `Webhook ${name}`.trim() };
  }
  const known = operators[head];
  const workload = name.replace(/(?:-[bcdf-hj-np-tv-xz0-9]{6,10})?-[bcdf-hj-np-tv-xz2456789]{5}\b.*$/, '');
  const title = known ? `${known} controller` : `Operator ${workload} (simulated)`;
  return known === undefined ? undefined : { key, kind: 'operator', node: '', title };
}

/** `node-lifecycle-controller` → `Node lifecycle`. */
export function controllerTitle(name: string): string {
  const bare = name.endsWith('-controller') ? name.slice(0, -'-controller'.length) : name;
  const known = controllerTitles[bare];
  if (known !== undefined) {
    return known;
  }
  const words = bare.replaceAll('-', ' ');
  return words.slice(0, 1).toUpperCase() + words.slice(1);
}

const parts: Readonly<Partial<Record<PlaceKind, PartKind>>> = {
  client: 'kubectl',
  apiserver: 'api',
  etcd: 'etcd',
  manager: 'controllers',
  controller: 'controllers',
  scheduler: 'scheduler',
  cloud: 'cloud',
  kubelet: 'kubelet',
  runtime: 'runtime',
  proxy: 'proxy',
  webhook: 'pod',
  operator: 'pod',
  driver: 'pod',
};

/** The part of the architecture diagram that stands for a component. */
export function partOf(component: string): PartKind | undefined {
  return parts[placeOf(component).kind];
}
