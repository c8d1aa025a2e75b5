// Decides where the request of an order starts, and to which address and port it goes.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import { isIpv4 } from '../../../base/text/ip.ts';
import { searchNames } from '../../../components/network/dns.ts';
import type { PacketOrder } from '../../../components/network/packet-walk-types.ts';
import type { RecordedClient } from '../../../components/network/record/record-types.ts';
import { cannot, type Planned, senderText } from '../../../components/network/request.ts';
import type { Url } from '../../../unix/http/url.ts';
import type { ClusterParts } from '../../cluster-types.ts';
import { localNode } from '../../presets/local-cluster.ts';
import { planNodePort, planOrder, senderOf } from '../outside-ports.ts';

export type WayParts = Pick<ClusterParts, 'application' | 'store' | 'machines' | 'kernel'>;

export interface OrderWay extends Pick<RecordedClient, 'detour'> {
  readonly planned: Planned;
  /** `namespace/name` of the Service whose address it uses. */
  readonly service?: string | undefined;
}

/** To the order's Service or pod. Only our own browser takes a detour, or a request on minikube. */
export function objectWay(parts: WayParts, order: PacketOrder): OrderWay {
  const direct = { planned: planOrder(parts, order), service: order.service };
  const service = parts.store.objectAt(`services/${order.service}`) as Service | undefined;
  if (service === undefined || order.asksServer !== true) return direct;
  if ((service.spec.clusterIP || 'None') === 'None') return nameWay(parts, order, service) ?? direct;
  const { planned } = direct;
  if (planned.ok) {
    const { from, port } = planned.request;
    const isNodePort =
      from.kind === 'internet' && service.spec.ports?.some(({ nodePort }) => nodePort === port) === true;
    if (!isNodePort) return direct;
    const isPending = service.spec.type === 'LoadBalancer' && !service.status.loadBalancer.ingress?.length;
    return { ...direct, planned: planNodePort(parts, service, order.port), detour: isPending ? 'pending' : undefined };
  }
  const obstacle = planned.walk.end?.type;
  if (order.browser === undefined) return direct;
  if (obstacle === 'pending') return { ...direct, planned: planNodePort(parts, service, order.port), detour: obstacle };
  const node = parts.machines.nodes.findLast((each) => parts.kernel.isOn(each) && parts.kernel.isPlugged(each));
  if (obstacle !== 'internal' || node === undefined) return direct;
  return { ...direct, planned: planOrder(parts, { ...order, fromNode: node.name }), detour: obstacle };
}

/** A headless or ExternalName Service needs no ports, and only a pod can resolve it. */
function nameWay(parts: WayParts, order: PacketOrder, service: Service): OrderWay | undefined {
  const { metadata, spec } = service;
  const running = parts.store
    .listAt<Pod>('pods')
    .filter((pod) => pod.status.phase === 'Running' && pod.spec.hostNetwork !== true);
  const near = running.filter((pod) => pod.metadata.namespace === metadata.namespace);
  const isSelected = (pod: Pod): boolean => matchesLabels(spec.selector, pod.metadata.labels);
  const sender = order.browser && (near.find((pod) => !isSelected(pod)) ?? near[0] ?? running[0]);
  const fromPod = order.fromPod ?? (sender && keyOf(sender));
  if (fromPod === undefined) return undefined;
  const { port = order.port ?? 80, targetPort = port } =
    spec.ports?.find((each) => each.port === (order.port ?? each.port)) ?? {};
  const named = near
    .filter(isSelected)
    .flatMap(portsOf)
    .find(({ name }) => name === targetPort)?.containerPort;
  const address = {
    host: `${metadata.name}.${metadata.namespace}`,
    port: typeof targetPort === 'number' ? targetPort : (named ?? port),
  };
  return {
    ...addressWay(parts, { fromPod }, address),
    service: keyOf(service),
    detour: order.fromPod === undefined ? 'internal' : undefined,
  };
}

/** To the proxy behind `entry`. On minikube and kind, visitors use the port that its pod has on the node. */
export function proxyWay(parts: WayParts, order: PacketOrder, entry: Service, port: number): OrderWay {
  const { metadata, spec, status } = entry;
  const hasHostPort = (pod: Pod): boolean =>
    pod.metadata.namespace === metadata.namespace &&
    matchesLabels(spec.selector, pod.metadata.labels) &&
    isPodReady(pod) &&
    portsOf(pod).some(({ hostPort }) => hostPort === port);
  const needsNode = senderOf(parts, order).kind === 'internet' && status.loadBalancer.ingress?.[0]?.ip === undefined;
  const host = needsNode ? parts.store.listAt<Pod>('pods').find(hasHostPort)?.status.hostIP : undefined;
  return host === undefined
    ? objectWay(parts, { ...order, service: keyOf(entry), port })
    : addressWay(parts, order, { host, port });
}

export function addressWay(parts: WayParts, order: PacketOrder, { host, port }: Pick<Url, 'host' | 'port'>): OrderWay {
  const from = senderOf(parts, order);
  const heading = {
    title: `Request to ${host}:${port} from ${senderText(from)}`,
    target: { kind: 'host', name: host },
  } as const;
  const to =
    order.fromPod === undefined
      ? outsideAddress(parts, host, port)
      : { to: host, port, names: searchNames(host, order.fromPod.split('/')[0] ?? '') };
  if (to === undefined) return { planned: cannot(heading, { type: 'unknownHost', name: host }) };
  return { planned: { ok: true, request: { ...heading, from, ...to, protocol: 'tcp' } } };
}

function outsideAddress(
  { machines }: WayParts,
  host: string,
  port: number,
): { readonly to: string; readonly port: number } | undefined {
  const isLocal = host === 'localhost' || host.startsWith('127.');
  for (const { name, address } of machines.nodes) {
    if (name === host) return { to: address, port };
    const mapping = localNode(machines.local, name)?.ports?.find(({ hostPort }) => hostPort === port);
    if (isLocal && mapping !== undefined) return { to: address, port: mapping.containerPort };
  }
  return isIpv4(host) && !isLocal ? { to: host, port } : undefined;
}

function portsOf({ spec }: Pod): NonNullable<Pod['spec']['containers'][number]['ports']> {
  return spec.containers.flatMap(({ ports = [] }) => ports);
}
