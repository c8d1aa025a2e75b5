// Turns a request to a Service or a pod into what a client sends: to an address or a DNS name, and a port.
// Clients learn these from the API or from DNS before they connect. The packet walk itself uses no Service objects.
import { isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service, ServicePort } from '../../api/core/service/types.ts';
import { keyOf } from '../../api/shared/object/object.ts';
import type { Protocol } from '../../base/sim/netfilter.ts';
import type { PacketWalk } from './packet-walk-types.ts';
import { CLUSTER_DOMAIN } from './dns.ts';
import { INTERNET_CLIENT } from './walk.ts';
import type { PacketRequest, PacketSender } from './walk-types.ts';
import type { WalkEnd } from './walk-words.ts';
import { endingIn } from './walk-notes.ts';
import { wordedWalk } from './worded-walk.ts';

export interface RequestOptions {
  /** One of the Service's ports. Default: its first port. */
  readonly port?: number;
  /** Default: a client on the internet. */
  readonly from?: PacketSender;
  /** Addresses of nodes. For a NodePort Service, an internet client connects to the first one. */
  readonly nodeAddresses: readonly string[];
}

/** The request, or, when a client could not send it, a walk without hops that gives the reason. */
export type Planned =
  { readonly ok: true; readonly request: PacketRequest } | { readonly ok: false; readonly walk: PacketWalk };

type Heading = Pick<PacketRequest, 'title' | 'target'>;

const internet: PacketSender = { kind: 'internet' };

export function planRequest(
  service: Service,
  { port: wanted, from = internet, nodeAddresses }: RequestOptions,
): Planned {
  const key = keyOf(service);
  const ports = service.spec.ports ?? [];
  const port = wanted === undefined ? ports[0] : ports.find((each) => each.port === wanted);
  const heading: Heading = {
    title: `Request to Service ${key} from ${senderText(from)}`,
    target: { kind: 'Service', name: key, uid: service.metadata.uid },
  };
  if (port === undefined)
    return cannot(heading, { type: 'noPort', service: key, uid: service.metadata.uid, port: wanted });
  const protocol = (port.protocol ?? 'TCP').toLowerCase() as Protocol;
  if (from.kind === 'internet') return fromInternet(service, port, { heading, protocol, nodeAddresses });
  if (from.kind === 'pod') {
    const to = `${service.metadata.name}.${service.metadata.namespace}.svc.${CLUSTER_DOMAIN}`;
    return { ok: true, request: { ...heading, from, to, port: podPort(service, port), protocol } };
  }
  const { clusterIP = 'None' } = service.spec;
  // Programs of a node ask its own DNS server, which does not know the names of Services.
  if (clusterIP === 'None') return cannot(heading, { type: 'noClusterIp', service: key, uid: service.metadata.uid });
  return { ok: true, request: { ...heading, from, to: clusterIP, port: port.port, protocol } };
}

/** A request to the address of a pod. Default port: the first one that its containers declare, otherwise 80. */
export function planPodRequest(pod: Pod, { port, from = internet }: Omit<RequestOptions, 'nodeAddresses'>): Planned {
  const key = keyOf(pod);
  const heading: Heading = {
    title: `Request to pod ${key} from ${senderText(from)}`,
    target: { kind: 'pod', name: key, uid: pod.metadata.uid },
  };
  const to = pod.status.podIP;
  if (to === undefined || isPodTerminal(pod))
    return cannot(heading, { type: 'notRunning', pod: key, uid: pod.metadata.uid });
  const [declared] = pod.spec.containers.flatMap(({ ports = [] }) => ports);
  const protocol = (port === undefined ? (declared?.protocol ?? 'TCP') : 'TCP').toLowerCase() as Protocol;
  return { ok: true, request: { ...heading, from, to, port: port ?? declared?.containerPort ?? 80, protocol } };
}

export function senderText(from: PacketSender): string {
  if (from.kind === 'internet') return 'the internet';
  return from.kind === 'pod' ? `pod ${from.pod}` : from.node;
}

/** Clients of a headless Service connect directly to its pods, so they use the container's port. */
function podPort(service: Service, port: ServicePort): number {
  return service.spec.clusterIP === 'None' && typeof port.targetPort === 'number' ? port.targetPort : port.port;
}

function fromInternet(
  service: Service,
  port: ServicePort,
  known: { readonly heading: Heading; readonly protocol: Protocol; readonly nodeAddresses: readonly string[] },
): Planned {
  const { heading, protocol, nodeAddresses } = known;
  const key = keyOf(service);
  const { type } = service.spec;
  const from = { kind: 'internet' } as const;
  const ingress = service.status.loadBalancer.ingress?.[0]?.ip;
  if (type === 'LoadBalancer' && ingress !== undefined)
    return { ok: true, request: { ...heading, from, to: ingress, port: port.port, protocol } };
  if (type === 'LoadBalancer') {
    return cannot(heading, { type: 'pending', service: key, uid: service.metadata.uid });
  }
  const [node] = nodeAddresses;
  if (type === 'NodePort' && port.nodePort !== undefined && node !== undefined) {
    return { ok: true, request: { ...heading, from, to: node, port: port.nodePort, protocol } };
  }
  if (type === 'NodePort') return cannot(heading, { type: 'noNodes', port: port.nodePort });
  return cannot(heading, {
    type: 'internal',
    service: key,
    uid: service.metadata.uid,
    serviceType: type,
    address: service.spec.clusterIP,
  });
}

export function cannot(heading: Heading, end: WalkEnd): Planned {
  const owners = [[INTERNET_CLIENT, { type: 'client' }]] as const;
  return {
    ok: false,
    walk: wordedWalk({ span: 0, ...heading, outcome: 'unroutable', ...endingIn(end), hops: [], owners }),
  };
}
