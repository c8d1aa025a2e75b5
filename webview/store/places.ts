// Finds the place of a component in the picture, with its title, icon and lane.

export type PlaceKind =
  | 'client'
  | 'scheduler'
  | 'manager'
  | 'controller'
  | 'cloud'
  | 'apiserver'
  | 'etcd'
  | 'kubelet'
  | 'runtime'
  | 'proxy'
  | 'packet'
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
  /** The lane in the trace. All kube-proxies have one lane. */
  readonly laneKey: string;
  readonly lane: string;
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
  'ttl-after-finished': 'TTL after finished',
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

/** Controllers of the cloud controller manager, and of the provider's storage driver. */
const cloudControllers = new Set([
  'service-controller',
  'service-lb-controller',
  'cloud-node-controller',
  'cloud-node-lifecycle-controller',
  'node-route-controller',
  'csi-controller',
  'csi-provisioner',
  'csi-attacher',
  'csi-resizer',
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
      laneKey: shared ? 'kube-proxy' : component,
      lane: shared ? 'kube-proxy' : `${agent.title} ${tail}`,
    };
  }
  const guest = guestPlace(head, tail);
  if (guest !== undefined) {
    return guest;
  }
  const podTitle = inPods[head];
  if (podTitle !== undefined) {
    return { key: component, kind: 'other', node: '', title: podTitle, laneKey: head, lane: podTitle };
  }
  const process = processes[component];
  if (process !== undefined) {
    const key = process.kind === 'client' ? 'kubectl' : component;
    return { key, kind: process.kind, node: '', title: process.title, laneKey: key, lane: shortLane(process.title) };
  }
  // The instances of a component share a row. The API servers also share a lane.
  const first = processes[head];
  if (first !== undefined && tail.startsWith('control-plane')) {
    const title = `${first.title} on ${tail}`;
    const lane = first.kind === 'apiserver' ? { laneKey: head, lane: first.title } : { laneKey: component, lane: title };
    return { key: head, kind: first.kind, node: '', title, ...lane };
  }
  if (head === 'etcd' || head.startsWith('etcd-')) {
    return { key: 'etcd', kind: 'etcd', node: '', title: 'etcd', laneKey: 'etcd', lane: 'etcd' };
  }
  const name = tail === '' ? head : tail;
  if (cloudControllers.has(name)) {
    return {
      key: 'cloud-controller-manager',
      kind: 'cloud',
      node: '',
      title: 'Cloud controller manager',
      laneKey: name,
      lane: `Cloud: ${controllerTitle(name)}`,
    };
  }
  const isController = name.endsWith('-controller') || name.replace('-controller', '') in controllerTitles;
  const title = controllerTitle(name.replace(/^generic-/, ''));
  return isController
    ? { key: name, kind: 'controller', node: '', title: `${title} controller`, laneKey: name, lane: `${title} ctrl` }
    : { key: component, kind: 'other', node: '', title, laneKey: component, lane: title };
}

/** Controllers that run in pods. An operator has the name of its workload. */
const operators: Readonly<Record<string, string>> = { operator: '', 'metallb-controller': 'MetalLB', 'gateway-controller': 'Gateway' };

function guestPlace(head: string, name: string): Place | undefined {
  const key = `${head}/${name}`;
  if (head === 'webhook') {
    return { key, kind: 'webhook', node: '', title: `Webhook ${name}`.trim(), laneKey: key, lane: name.split('.')[0] || 'Webhook' };
  }
  const known = operators[head];
  const lane = known || name.replace(/(?:-[bcdf-hj-np-tv-xz0-9]{6,10})?-[bcdf-hj-np-tv-xz2456789]{5}\b.*$/, '');
  const title = known ? `${known} controller` : `Operator ${lane} (simulated)`;
  return known === undefined ? undefined : { key, kind: 'operator', node: '', title, laneKey: key, lane };
}

/** A webhook or an operator has a place in the picture only while it takes part in the shown request. */
export function isGuest(place: string): boolean {
  const { kind } = placeOf(place);
  return kind === 'webhook' || kind === 'operator';
}

function shortLane(title: string): string {
  return title === 'Cloud controller manager' ? 'Cloud controller' : title;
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

export function placeIcon(
  kind: PlaceKind,
): 'terminal' | 'scheduler' | 'gear' | 'cloud' | 'api' | 'store' | 'node' | 'balancer' | 'globe' | 'hook' | 'pod' {
  switch (kind) {
    case 'client':
      return 'terminal';
    case 'scheduler':
      return 'scheduler';
    case 'cloud':
      return 'cloud';
    case 'apiserver':
      return 'api';
    case 'etcd':
      return 'store';
    case 'kubelet':
    case 'runtime':
      return 'node';
    case 'proxy':
      return 'balancer';
    case 'packet':
      return 'globe';
    case 'webhook':
      return 'hook';
    case 'operator':
      return 'pod';
    case 'manager':
    case 'controller':
    case 'other':
      return 'gear';
  }
}
