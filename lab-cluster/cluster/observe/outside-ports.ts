// Finds out how clients reach a Service or a pod, and lists the ports that clients outside the cluster can reach.
import type { Endpoints } from '../../api/core/endpoints/kind.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import { keyOf } from '../../api/shared/object/object.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import { type Planned, planPodRequest, planRequest } from '../../components/network/request.ts';
import type { PacketSender } from '../../components/network/walk-types.ts';
import type { PacketOrder } from '../../components/network/packet-walk-types.ts';
import type { ClusterParts } from '../cluster-types.ts';
import type { Visit } from '../inputs/visits.ts';
import { endingIn } from '../../components/network/walk-notes.ts';
import { wordedWalk } from '../../components/network/worded-walk.ts';

type Parts = Pick<ClusterParts, 'store' | 'machines'>;

export function planOrder(parts: Parts, sent: PacketOrder): Planned {
  const [plural, key] = sent.service === undefined ? ['pods', sent.toPod ?? ''] : ['services', sent.service];
  const object = parts.store.objectAt(`${plural}/${key}`);
  if (object === undefined) {
    const facts = { target: { kind: 'host', name: key }, ...endingIn({ type: 'noTarget', plural, key }) } as const;
    return {
      ok: false,
      walk: wordedWalk({ span: 0, title: `Request to ${key}`, outcome: 'unroutable', ...facts, hops: [] }),
    };
  }
  const options = { from: senderOf(parts, sent), ...(sent.port === undefined ? {} : { port: sent.port }) };
  return plural === 'pods'
    ? planPodRequest(object as Pod, options)
    : planRequest(fromOutside(parts, object as Service), { ...options, nodeAddresses: nodeAddresses(parts) });
}

/** A pod with `hostNetwork` sends as its node does. */
export function senderOf({ store }: Parts, { fromPod, fromNode }: PacketOrder): PacketSender {
  if (fromNode !== undefined) return { kind: 'node', node: fromNode };
  if (fromPod === undefined) return { kind: 'internet' };
  const spec = (store.objectAt(`pods/${fromPod}`) as Pod | undefined)?.spec;
  if (spec?.hostNetwork === true && spec.nodeName !== undefined)
    return { kind: 'node', node: spec.nodeName, pod: fromPod };
  return { kind: 'pod', pod: fromPod };
}

/** The TCP ports of all Services that have a load balancer or a node port, in the order of their names. */
export function outsidePorts(parts: Parts): readonly Visit[] {
  const addresses = nodeAddresses(parts);
  return parts.store.listAt<Service>('services').flatMap((service) =>
    (service.spec.ports ?? []).flatMap(({ port }) => {
      const planned = planRequest(fromOutside(parts, service), {
        port,
        nodeAddresses: answeringNodes(parts, service) ?? addresses,
      });
      if (!planned.ok || planned.request.protocol !== 'tcp') return [];
      return [{ service: keyOf(service), port, to: { address: planned.request.to, port: planned.request.port } }];
    }),
  );
}

/**
 * The Service with this TCP port as a node port, or on a load balancer that has an address. If several load balancers
 * have the port, the oldest one gets it.
 */
export function publishedPort(parts: Parts, port: number): Visit | undefined {
  const matches = parts.store.listAt<Service>('services').flatMap((service) => {
    const hasBalancer = service.spec.type === 'LoadBalancer' && (service.status.loadBalancer.ingress ?? []).length > 0;
    return (service.spec.ports ?? [])
      .filter((each) => each.protocol === 'TCP' && (each.nodePort === port || (hasBalancer && each.port === port)))
      .map((each) => ({ service, each, createdMs: parseDateMs(service.metadata.creationTimestamp) }));
  });
  const [oldest] = matches.sort((a, b) => a.createdMs - b.createdMs);
  if (oldest === undefined) return undefined;
  const { service, each } = oldest;
  const planned =
    each.nodePort === port
      ? planNodePort(parts, service, each.port)
      : planRequest(fromOutside(parts, service), { port, nodeAddresses: nodeAddresses(parts) });
  if (!planned.ok) return undefined;
  return { service: keyOf(service), port: each.port, to: { address: planned.request.to, port: planned.request.port } };
}

/** A request from outside to a node port of the Service, at a node that answers there. */
export function planNodePort(parts: Parts, service: Service, port: number | undefined): Planned {
  const options = {
    nodeAddresses: answeringNodes(parts, service) ?? nodeAddresses(parts),
    ...(port !== undefined && { port }),
  };
  return planRequest({ ...service, spec: { ...service.spec, type: 'NodePort' } }, options);
}

/**
 * With `externalTrafficPolicy: Local`, only the nodes with a ready pod answer at the node port. Undefined if it makes
 * no difference.
 */
function answeringNodes({ store, machines }: Parts, service: Service): readonly string[] | undefined {
  if (service.spec.externalTrafficPolicy !== 'Local') return undefined;
  const { subsets = [] } = (store.objectAt(`endpoints/${keyOf(service)}`) as Endpoints | undefined) ?? {};
  const names = new Set(subsets.flatMap(({ addresses = [] }) => addresses.map(({ nodeName }) => nodeName)));
  const nodes = entryNodes(machines).filter(({ name }) => names.has(name));
  return nodes.length === 0 ? undefined : nodes.map(({ address }) => address);
}

function nodeAddresses({ machines }: Parts): readonly string[] {
  return entryNodes(machines).map(({ address }) => address);
}

/** A cluster of minikube or kind may have no workers. */
function entryNodes({ local, nodes, workers }: Parts['machines']): Parts['machines']['nodes'] {
  return local === undefined ? workers : nodes;
}

/**
 * Like `minikube service`, clients use the node port of a LoadBalancer. The address that a tunnel gives works only in
 * the terminal.
 */
function fromOutside({ machines }: Parts, service: Service): Service {
  const { spec, status } = service;
  if (machines.local?.tool !== 'minikube' || spec.type !== 'LoadBalancer') return service;
  const address = status.loadBalancer.ingress?.[0]?.ip ?? spec.clusterIP;
  return address === spec.clusterIP ? { ...service, spec: { ...spec, type: 'NodePort' } } : service;
}
