// One call of a request, with the objects at its two ends.
import { isPodReady, isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { HttpRoute } from '../../../api/gateway/types.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import { serviceHostOf } from '../../../manifests/application/links/service-host.ts';
import type { Link } from '../../../manifests/application/model-types.ts';
import type { Surroundings } from '../../../manifests/application/surroundings.ts';
import type { AlternativeRequest } from '../../../pictures/request/cause-types.ts';
import type { WhySource } from '../question.ts';

export interface FailedCall {
  readonly request: LoggedRequest;
  /** The call that the sender was answering. */
  readonly parent: FailedCall | undefined;
  readonly source: WhySource;
  readonly around: Surroundings;
  readonly sender: Pod | undefined;
  readonly receiver: Pod | undefined;
  /** The Service that was called, or whose pod a proxy has called. */
  readonly service: Service | undefined;
  /** Who has chosen the address and the login: the application, or the user who sent the request. */
  readonly author: 'application' | 'request';
}

export function callOf(request: LoggedRequest, source: WhySource, parent?: FailedCall): FailedCall {
  const { around } = source.application();
  const { from, origin } = request;
  const sender = from.kind === 'internet' ? undefined : objectNamed<Pod>('Pod', from.pod, around);
  const receiver = objectNamed<Pod>('Pod', request.pod, around);
  const service =
    objectNamed<Service>('Service', parent && backendOf(parent), around) ?? calledService(request, sender, around);
  const author = sender !== undefined && origin !== 'user' ? 'application' : 'request';
  return { request, parent, source, around, sender, receiver, service, author };
}

/** `key`: `namespace/name` */
export function objectNamed<T extends KubeObject>(
  kind: string,
  key: string | undefined,
  around: Surroundings,
): T | undefined {
  const [namespace, name] = key?.split('/') ?? [];
  return name === undefined ? undefined : around.named<T>({ kind, namespace, name })[0];
}

/** The Ingress or HTTPRoute that the receiver, a proxy, has chosen. */
export function chosenRoute({ request, around }: FailedCall): KubeObject | undefined {
  const route = request.choice?.route;
  return route && objectNamed(route.kind, route.key, around);
}

/** `namespace/name` of the Service that it has chosen, which need not exist. */
export function backendOf(call: FailedCall): string | undefined {
  const backend = call.request.choice?.backend;
  if (typeof backend !== 'object') return backend;
  const route = chosenRoute(call) as HttpRoute | undefined;
  const reference = route?.spec.rules?.[backend.rule]?.backendRefs?.[backend.index];
  return reference && `${reference.namespace ?? route?.metadata.namespace}/${reference.name}`;
}

function calledService(request: LoggedRequest, sender: Pod | undefined, around: Surroundings): Service | undefined {
  const { address, port, pod, endpoint, host, loss } = request;
  const services = around.ofKind<Service>('Service');
  const hasAddress = ({ spec, status }: Service): boolean =>
    [spec.clusterIP, ...(spec.externalIPs ?? []), ...(status.loadBalancer.ingress ?? []).map(({ ip }) => ip)].includes(
      address,
    );
  const isDirect = pod !== '' && endpoint === `${address}:${port}`;
  const hasNodePort = ({ spec }: Service): boolean =>
    !isDirect && (spec.ports ?? []).some(({ nodePort }) => nodePort === port);
  const reached = address === '' ? undefined : (services.find(hasAddress) ?? services.find(hasNodePort));
  const named = objectNamed<Service>('Service', loss && 'service' in loss ? loss.service : request.service, around);
  const wanted = sender && serviceHostOf(host, sender.metadata.namespace, around)?.wants;
  return reached ?? named ?? (wanted && around.named<Service>(wanted)[0]);
}

export function selectedPods({ metadata, spec }: Service, source: WhySource): readonly Pod[] {
  const pods = Object.keys(spec.selector ?? {}).length === 0 ? [] : source.list<Pod>('pods', metadata.namespace);
  return pods.filter((pod) => !isPodTerminal(pod) && matchesLabels(spec.selector, pod.metadata.labels));
}

/** A request of the same sender to this Service. */
export function sendTo({ sender }: FailedCall, label: string, service: Service, port?: number): AlternativeRequest {
  return {
    label,
    order: { service: keyOf(service), ...(port !== undefined && { port }), ...(sender && { fromPod: keyOf(sender) }) },
  };
}

export function lacksKubeProxy(node: string, source: WhySource): boolean {
  const system = source.list<Pod>('pods', 'kube-system');
  const isProxy = (pod: Pod): boolean =>
    pod.metadata.labels?.['k8s-app'] === 'kube-proxy' && pod.spec.nodeName === node && isPodReady(pod);
  return (system.length > 0 && !system.some(isProxy)) || source.isStopped(`kube-proxy/${node}`);
}

/**
 * Whether a server made the call in order to answer the request. A proxy's call is the request itself, on its next hop.
 */
export function isLaterCall({ request: call }: FailedCall, request: LoggedRequest): boolean {
  return call !== request && (request.choice === undefined || request.calls?.includes(call) !== true);
}

export function selectorLink(service: Service, source: WhySource): Link | undefined {
  const links = source.application().linksOf(service);
  return links.find(({ role }) => role === 'selects');
}
