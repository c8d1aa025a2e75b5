// The components that act on the fields of a manifest, and how a sentence names them.

/**
 * A component, by its name in the trace and in the Architecture picture. The exception is `ingress-controller`, which
 * runs in an ordinary pod.
 */
export type Actor =
  | 'kube-apiserver'
  | 'kube-scheduler'
  | 'kubelet'
  | 'containerd'
  | 'kube-proxy'
  | 'coredns'
  | 'network-agent'
  | 'csi-controller'
  | 'ingress-controller'
  | 'gateway-controller'
  | 'deployment-controller'
  | 'replicaset-controller'
  | 'statefulset-controller'
  | 'daemon-set-controller'
  | 'job-controller'
  | 'cronjob-controller'
  | 'ttl-after-finished-controller'
  | 'endpointslice-controller'
  | 'service-controller'
  | 'horizontal-pod-autoscaler'
  | 'disruption-controller'
  | 'persistent-volume-binder'
  | 'taint-eviction-controller';

interface ActorTitle {
  readonly article: 'the ' | '';
  readonly name: string;
}

const the = (name: string): ActorTitle => ({ article: 'the ', name });

export const ACTOR_TITLES: Readonly<Record<Actor, ActorTitle>> = {
  'kube-apiserver': the('API server'),
  'kube-scheduler': the('scheduler'),
  kubelet: the('kubelet'),
  containerd: the('container runtime'),
  'kube-proxy': { article: '', name: 'kube-proxy' },
  coredns: { article: '', name: 'CoreDNS' },
  'network-agent': the('network plugin'),
  'csi-controller': the('disk driver'),
  'ingress-controller': the('Ingress controller'),
  'gateway-controller': the('Gateway controller'),
  'deployment-controller': the('Deployment controller'),
  'replicaset-controller': the('ReplicaSet controller'),
  'statefulset-controller': the('StatefulSet controller'),
  'daemon-set-controller': the('DaemonSet controller'),
  'job-controller': the('Job controller'),
  'cronjob-controller': the('CronJob controller'),
  'ttl-after-finished-controller': the('TTL controller'),
  'endpointslice-controller': the('EndpointSlice controller'),
  'service-controller': the('cloud controller'),
  'horizontal-pod-autoscaler': the('autoscaler'),
  'disruption-controller': the('disruption controller'),
  'persistent-volume-binder': the('volume binder'),
  'taint-eviction-controller': the('taint eviction controller'),
};

/** For the start of a sentence. */
export function actorSubject(actor: Actor): string {
  const { article, name } = ACTOR_TITLES[actor];
  return article === '' ? name : `The ${name}`;
}
