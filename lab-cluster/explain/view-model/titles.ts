// Formats the names of components and objects for users: `kubelet/node-2` becomes "kubelet on node-2".
import { builtInCatalog } from '../../api/catalog.ts';

const PROCESSES: Readonly<Record<string, string>> = {
  'kube-apiserver': 'API server',
  'kube-scheduler': 'Scheduler',
  'kube-controller-manager': 'Controller manager',
  'cloud-controller-manager': 'Cloud controller manager',
  'csi-controller': 'Disk driver',
  'cluster-autoscaler': 'Cluster autoscaler',
  'cloud-node-lifecycle-controller': 'Cloud node lifecycle',
  'csi-provisioner': 'Disk provisioner',
  'csi-attacher': 'Disk attacher',
  'csi-resizer': 'Disk resizer',
  'persistent-volume-binder': 'Volume binder',
  coredns: 'CoreDNS',
  'metrics-server': 'Metrics server',
  'gateway-controller': 'Gateway controller',
  'metallb-controller': 'MetalLB controller',
  'metallb-speaker': 'MetalLB speaker',
  'storage-provisioner': 'Storage provisioner',
  operator: 'Simulated operator',
  router: 'Router',
  'api-load-balancer': 'API load balancer',
  cloud: 'Cloud',
  containerd: 'Runtime',
  crio: 'Runtime',
  'cri-dockerd': 'Runtime',
  'network-agent': 'Network agent',
  outside: 'You',
  'root-ca-cert-publisher': 'Root CA publisher',
  'generic-garbage-collector': 'Garbage collector',
  'pod-garbage-collector': 'Pod garbage collector',
  csrapproving: 'CSR approver',
  csrsigning: 'CSR signer',
  'bootstrap-signer': 'Bootstrap signer',
  'token-cleaner': 'Token cleaner',
  'horizontal-pod-autoscaler': 'Pod autoscaler',
};

/** Their processes have the names of pods, all others those of nodes. */
const IN_PODS: ReadonlySet<string> = new Set([
  'coredns',
  'metrics-server',
  'gateway-controller',
  'metallb-controller',
  'storage-provisioner',
  'operator',
]);

const CONTROLLERS: Readonly<Record<string, string>> = {
  replicaset: 'ReplicaSet',
  cronjob: 'CronJob',
  'ttl-after-finished': 'Finished Jobs',
  statefulset: 'StatefulSet',
  'daemon-set': 'DaemonSet',
  attachdetach: 'Attach-detach',
  endpointslice: 'EndpointSlice',
  endpointslicemirroring: 'EndpointSlice mirroring',
  ttl: 'TTL',
  'service-cidrs': 'ServiceCIDR',
  'volumeattributesclass-protection': 'VolumeAttributesClass protection',
  'validatingadmissionpolicy-status': 'Admission policy status',
  'pvc-protection': 'PVC protection',
  'pv-protection': 'PV protection',
  'node-ipam': 'Node IPAM',
  'service-account': 'ServiceAccount',
  resourcequota: 'ResourceQuota',
  'clusterrole-aggregation': 'ClusterRole aggregation',
  'serviceaccount-token': 'ServiceAccount token',
};

/** The title of a process, or of a controller inside a process. */
export function actorTitle(component: string): string {
  const slash = component.indexOf('/');
  const head = slash < 0 ? component : component.slice(0, slash);
  const tail = slash < 0 ? '' : component.slice(slash + 1);
  const known = PROCESSES[head];
  if (known !== undefined) return tail === '' ? known : `${known} ${IN_PODS.has(head) ? 'in' : 'on'} ${tail}`;
  if (head === 'webhook') return `Webhook ${tail}`;
  if (head === 'kubelet' || head === 'kube-proxy') return tail === '' ? head : `${head} on ${tail}`;
  const name = tail === '' ? head : tail;
  if (!name.endsWith('-controller')) return name;
  const bare = name.slice(0, -'-controller'.length);
  const title = CONTROLLERS[bare] ?? bare.replaceAll('-', ' ');
  return `${title.slice(0, 1).toUpperCase()}${title.slice(1)} controller`;
}

export interface ObjectName {
  readonly plural: string;
  /** Empty for cluster-wide objects. */
  readonly namespace: string;
  readonly name: string;
  readonly subresource: string;
}

/**
 * Parses `plural/namespace/name[/subresource]` or `plural/name[/subresource]`. A single word is a name without a
 * plural.
 */
export function parseObject(object: string, catalog = builtInCatalog): ObjectName {
  const parts = object.split('/');
  const [plural = '', second = '', third = '', fourth = ''] = parts;
  if (parts.length === 1) return { plural: '', namespace: '', name: object, subresource: '' };
  const kind = catalog.kindOfCollection(plural);
  if (kind?.namespaced === false) return { plural, namespace: '', name: second, subresource: third };
  if (parts.length === 2) return { plural, namespace: '', name: second, subresource: '' };
  return { plural, namespace: second, name: third, subresource: fourth };
}

/**
 * What a request is for. Unlike `parseObject`, it knows collections such as `pods` and `pods/default`, whose name is
 * empty.
 */
export function targetOf(object: string, catalog = builtInCatalog): ObjectName {
  const [plural = '', namespace = '', name] = object.split('/');
  const kind = catalog.kindOfCollection(plural);
  const isCollection = kind !== undefined && name === undefined && (kind.namespaced || namespace === '');
  return isCollection ? { plural, namespace, name: '', subresource: '' } : parseObject(object, catalog);
}

/** `pods in namespace default`, `nodes` */
export function collectionTitle(object: string, catalog = builtInCatalog): string {
  const { plural, namespace } = targetOf(object, catalog);
  const kind = catalog.kindOfCollection(plural);
  const scope = namespace === '' ? (kind?.namespaced ? ' in all namespaces' : '') : ` in namespace ${namespace}`;
  return `${kind?.plural ?? plural}${scope}`;
}

/**
 * `Pod web-x2kqp`, or `Pod in default` for an object without a name yet. Custom objects need the catalog of their
 * cluster.
 */
export function objectTitle(object: string, catalog = builtInCatalog): string {
  const { plural, name } = parseObject(object, catalog);
  const kind = catalog.kindOfCollection(plural);
  const unnamed = kind?.namespaced === true && object === `${plural}/${name}`;
  return kind === undefined ? object : `${kind.kind} ${unnamed ? `in ${name}` : name}`;
}

/** ` -n shop`, or an empty text for the default namespace. */
export function namespaceOption(namespace: string): string {
  return namespace === '' || namespace === 'default' ? '' : ` -n ${namespace}`;
}
