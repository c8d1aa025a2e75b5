// Finds the part of the architecture in which a span ran, and its name in a sentence.
import type { Actor, PartKind, Phrase } from '../../pictures/flow-types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { keyOf } from '../../api/shared/object/object.ts';
import type { ServeDetail } from '../../components/apiserver/serve-detail.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { actorTitle } from '../view-model/titles.ts';
import type { SpanTree } from './span-tree.ts';
import { say, strong } from './wording.ts';

/** By the name of a process or controller. The first match counts. */
const PARTS: readonly (readonly [RegExp, PartKind, name?: string])[] = [
  [/^kube-apiserver/, 'api'],
  [/^api-load-balancer$/, 'api', 'API load balancer'],
  [/^kube-scheduler/, 'scheduler'],
  [/^kube-controller-manager/, 'controllers'],
  [/^(?:cloud-controller-manager|service-controller)/, 'cloud'],
  [/^kubelet$/, 'kubelet'],
  [/^kubeadm$/, 'kubelet', 'kubeadm'],
  [/^(?:containerd|crio|cri-dockerd)$/, 'runtime'],
  [/^kube-proxy$/, 'proxy'],
  [/^network-agent$/, 'proxy', 'Network agent'],
];
const OF_CLOUD = /^(?:cloud|cluster-autoscaler|node-route)/;
const IN_PODS = /^(?:coredns|metrics-server|gateway-controller|metallb-|operator)/;

const NAMES: Readonly<Record<PartKind, string>> = {
  you: 'You',
  kubectl: 'kubectl',
  api: 'API server',
  etcd: 'etcd',
  controllers: 'Controller manager',
  scheduler: 'Scheduler',
  cloud: 'Cloud controller',
  kubelet: 'kubelet',
  runtime: 'Runtime',
  proxy: 'kube-proxy',
  pod: 'Pod',
  balancer: 'Load balancer',
  client: 'Client',
};

const knownPods = new WeakMap<SpanTree, Map<string, Actor>>();

export function actorOf(tree: SpanTree, span: SpanRow): Actor {
  const { component, host: machine } = span;
  const [head = ''] = component.split('/');
  if (head === 'outside' || head === 'sshd') return { part: 'you' };
  if (head === 'kubectl') return clientOf(tree, tree.children(span, 'serve')[0]);
  if (/^etcd(?:-|$)/.test(head))
    return {
      part: 'etcd',
      machine,
      ...((span.kind !== 'commit' || tree.children(span, 'replicate').length > 0) && { name: head }),
    };
  if (head === 'cloud' && span.object.startsWith('load-balancers/')) return { part: 'balancer' };
  // The storage driver is no part of Kubernetes or of the cloud controller. Like a webhook, it runs on no node of the
  // picture.
  if (head.startsWith('csi-')) return { part: 'pod', name: 'Disk driver', controller: head };
  const [, part, name] = PARTS.find(([pattern]) => pattern.test(head)) ?? [];
  if (part !== undefined) return { part, machine, ...(name !== undefined && { name }) };
  if (!IN_PODS.test(head))
    return { part: OF_CLOUD.test(head) ? 'cloud' : 'controllers', name: actorTitle(head), machine };
  const known = knownPods.get(tree) ?? new Map<string, Actor>();
  const actor = known.get(component) ?? programInPod(tree, span);
  knownPods.set(tree, known.set(component, actor));
  return actor;
}

/** All programs on the user's computer send through one process. */
export function clientOf(tree: SpanTree, serve: SpanRow | undefined): Actor {
  const detail = serve && (tree.source.detail(serve.id) as Partial<ServeDetail> | undefined);
  const name = /^[\w.-]{1,24}/.exec(detail?.userAgent ?? '')?.[0].toLowerCase() ?? 'kubectl';
  return { part: 'kubectl', ...(!name.startsWith('kubectl') && { name }) };
}

/** The process has the name of its pod, or of its node if a DaemonSet runs it. */
function programInPod({ source }: SpanTree, { component, host, startUs }: SpanRow): Actor {
  const [head = '', tail = ''] = component.split('/');
  const runsIt = ({ spec }: Pod): boolean =>
    spec.nodeName === tail && spec.containers.some(({ image }) => image?.includes(head.replace('-', '/')));
  const pod = source.listAt<Pod>('pods', startUs).find((each) => each.metadata.name === tail || runsIt(each));
  const workload = tail.replace(/-[bcdf4-9]{6,10}-\w{5}$/, '').replace(/-(?:operator|controller)$/, '');
  const name = head === 'operator' ? `${workload} operator` : actorTitle(head);
  return { part: 'pod', name, machine: host, ...(pod && { pod: `pods/${keyOf(pod)}` }) };
}

export function actorName({ part, name }: Actor): string {
  return name ?? NAMES[part];
}

/** The start of a sentence: `The scheduler`, `The kubelet on node-1`, `etcd`. */
export function subjectOf(actor: Actor): Phrase {
  const { part, machine } = actor;
  const name = actorName(actor);
  if (part === 'you' || part === 'kubectl' || part === 'etcd' || /^(?:kube-proxy|kubeadm|CoreDNS)$/.test(name))
    return strong(name);
  const isProper = /^(?:\w+[A-Z]|Deployment|Job)/.test(name);
  const place = part === 'kubelet' || part === 'runtime' ? ` on ${machine}` : '';
  return say`The ${strong(isProper ? name : name.slice(0, 1).toLowerCase() + name.slice(1))}${place}`;
}
