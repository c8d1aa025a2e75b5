// Why did a request from outside not get into the cluster?
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service, ServicePort } from '../../../api/core/service/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import { coversHost } from '../../../base/text/host-names.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { serviceHostOf } from '../../../manifests/application/links/service-host.ts';
import { say, strong } from '../../request-flow/wording.ts';
import { wordsOf } from '../diagnosis.ts';
import { isMinikube, serviceWithoutAddress } from '../facts/network/service-without-endpoints.ts';
import { context, cite, citeAddress, citePod, declaredPorts, kindAndName, observed } from './citations.ts';
import { type FailedCall, sendTo } from './failed-call.ts';
import type { LossOf, Reason } from './reason.ts';
import { routeRules } from './route-rules.ts';
import { otherHost } from './routes.ts';

/** Undefined unless the client has used the address of a pod, or a cluster IP. */
export function internalAddress(call: FailedCall): Reason | undefined {
  const { service, request, receiver } = call;
  if (service !== undefined && (request.loss?.type === 'internal' || request.address === service.spec.clusterIP))
    return internalService(call, service, 'cluster IP');
  return (
    receiver && {
      type: 'internal-address',
      station: 'entry',
      blames: 'request',
      label: 'only inside',
      detail: 'a pod IP works only inside the cluster',
      because: say`the address of a pod can be reached ${strong('only inside the cluster')}`,
      advice: safe('Use kubectl port-forward, or a Service of type NodePort or LoadBalancer'),
    }
  );
}

function internalService(
  { source, around }: FailedCall,
  service: Service,
  what: 'cluster IP' | 'Service name',
): Reason {
  const { type = 'ClusterIP', selector } = service.spec;
  const pods = source.list<Pod>('pods', service.metadata.namespace).filter(isPodReady);
  const client = pods.find(({ metadata }) => !matchesLabels(selector, metadata.labels)) ?? pods[0];
  const isExposed = type === 'NodePort' || type === 'LoadBalancer';
  return {
    type: 'internal-address',
    station: 'entry',
    blames: 'request',
    object: service,
    label: 'only inside',
    detail: `a ${what} works only inside the cluster`,
    because: say`the ${what} of ${service.metadata.name} works ${strong('only inside the cluster')}`,
    // No type makes the name resolve outside.
    fields:
      isExposed || what === 'Service name'
        ? undefined
        : [
            cite(service, ['spec', 'type'], type),
            observed('A client outside needs', 'type', 'NodePort or LoadBalancer'),
          ],
    advice: safe(
      isExposed
        ? 'Use its node port or its external address'
        : 'Use kubectl port-forward, an Ingress, or another type of Service',
    ),
    alternative: client && {
      label: `Send from ${around.topOwner(client).metadata.name}`,
      order: { service: keyOf(service), fromPod: keyOf(client) },
    },
  };
}

/** For a name that a client outside the cluster could not resolve. */
export function unknownHost(call: FailedCall, host: string): Reason | undefined {
  const { around } = call;
  const wanted = serviceHostOf(host, undefined, around)?.wants;
  const service = wanted && around.named<Service>(wanted)[0];
  if (service !== undefined) return internalService(call, service, 'Service name');
  const rules = routeRules(around).filter((rule) => rule.host !== '');
  const own = rules.find((rule) => coversHost(rule.host, host));
  if (own === undefined) return rules.length === 0 ? undefined : { ...otherHost(host, rules), station: 'entry' };
  return {
    type: 'no-such-name',
    station: 'entry',
    blames: 'request',
    object: own.object,
    label: 'not in DNS',
    detail: `no DNS record or hosts entry has ${host}`,
    because: say`${kindAndName(own.object)} has a rule for ${host}, but a rule creates ${strong('no DNS record')}`,
    advice: safe('Use Open, curl --resolve, or a line in /etc/hosts'),
  };
}

export function pendingBalancer({ source }: FailedCall, service: Service): Reason {
  const found = wordsOf(serviceWithoutAddress.answer(service, source, () => undefined));
  return {
    type: 'no-load-balancer',
    station: 'entry',
    blames: 'application',
    object: service,
    label: 'address pending',
    detail: found?.because ?? 'the load balancer has no address yet',
    because: say`${kindAndName(service)} has ${strong('no external address')}${found ? `: ${found.because}` : ''}`,
    fields: [cite(service, ['spec', 'type'], 'LoadBalancer'), context('Its status has', 'EXTERNAL-IP', '<pending>')],
    advice: found?.next,
  };
}

export function outsideSourceRanges(service: Service, client: string): Reason {
  const ranges = listed(service.spec.loadBalancerSourceRanges ?? []) || 'other addresses';
  return {
    type: 'source-range',
    station: 'entry',
    blames: 'policy',
    object: service,
    label: 'client not allowed',
    detail: `loadBalancerSourceRanges admits only ${ranges}`,
    because: say`the load balancer admits only ${strong(ranges)}, and the client has ${strong(client)}`,
    fields: [
      observed('The client has', 'address', client),
      cite(service, ['spec', 'loadBalancerSourceRanges'], ranges),
    ],
  };
}

/** The client has called a node at a port that is no node port. */
export function closedNodePort(call: FailedCall, { node, port }: LossOf<'nodeClosed'>): Reason {
  const common = { type: 'no-entrance', station: 'entry', blames: call.author, label: 'not a node port' } as const;
  const services = call.around
    .ofKind<Service>('Service')
    .filter(({ metadata }) => metadata.namespace !== 'kube-system' && metadata.name !== 'kubernetes');
  const all = services.flatMap((service) =>
    (service.spec.ports ?? []).map((each, index) => ({ ...each, service, index })),
  );
  const exposed = all.filter(({ nodePort }) => nodePort !== undefined);
  const isAlike = (each: ServicePort): boolean => each.port === port || each.targetPort === port;
  const meant = exposed.find(isAlike) ?? all.find(isAlike) ?? (exposed.length === 1 ? exposed[0] : undefined);
  const closed = say`nothing on ${node} serves port ${strong(String(port))}`;
  const ofPod = otherHostPort(call, node, port);
  if (ofPod !== undefined)
    return { ...common, ...ofPod, label: 'no such hostPort', because: say`${closed}: ${ofPod.detail}` };
  if (meant === undefined) return { ...common, detail: `no Service has the nodePort ${port}`, because: closed };
  const { service, nodePort, index } = meant;
  const title = kindAndName(service);
  if (nodePort === undefined)
    return {
      ...internalService(call, service, 'cluster IP'),
      ...common,
      detail: `${title} is a ClusterIP, without a nodePort`,
      because: say`${closed}, and ${title} has no node port`,
    };
  return {
    ...common,
    object: service,
    detail: `${title} has nodePort ${nodePort}, not ${port}`,
    because: say`${closed}. The node port of ${title} is ${strong(String(nodePort))}`,
    fields: [citeAddress(call, 'port', port), cite(service, ['spec', 'ports', index, 'nodePort'], nodePort)],
    advice: safe(`At a node’s address, use port ${nodePort}`),
    alternative: sendTo(call, `Send to ${service.metadata.name}`, service, meant.port),
  };
}

/** A pod has this hostPort on another node, or has this port behind another hostPort. */
function otherHostPort(
  call: FailedCall,
  node: string,
  port: number,
): (Pick<Reason, 'object' | 'fields' | 'advice'> & { readonly detail: string }) | undefined {
  const pods = call.source.list<Pod>('pods').filter(({ status }) => status.phase === 'Running');
  const all = pods.flatMap((pod) =>
    declaredPorts(pod).flatMap(({ hostPort, ...each }) => (hostPort ? [{ ...each, hostPort, pod }] : [])),
  );
  const here = all.filter(({ pod }) => pod.spec.nodeName === node);
  if (here.some(({ hostPort }) => hostPort === port)) return undefined;
  const meant =
    all.find(({ hostPort }) => hostPort === port) ?? here.find(({ containerPort }) => containerPort === port);
  if (meant === undefined) return undefined;
  const { pod, hostPort, path } = meant;
  const { name } = call.around.topOwner(pod).metadata;
  const { nodeName = '' } = pod.spec;
  const common = {
    object: pod,
    advice: safe(`A hostPort is open only on the pod’s node. Use ${pod.status.hostIP}:${hostPort}`),
  };
  if (nodeName === node)
    return {
      ...common,
      detail: `${name} has hostPort ${hostPort}, not ${port}`,
      fields: [citeAddress(call, 'port', port), citePod(call, pod, [...path, 'hostPort'], hostPort)],
    };
  return {
    ...common,
    detail: `${name} has its hostPort ${port} on ${nodeName}`,
    fields: [observed('The request has', 'node', node), observed(kindAndName(pod), 'node', nodeName)],
  };
}

/** The user has called a port of the Service on their own computer. */
export function closedLocalPort(
  call: FailedCall,
  service: Service,
  { port, servicePort }: LossOf<'localClosed'>,
): Reason {
  const { name } = service.metadata;
  const needsTunnel = service.spec.type === 'LoadBalancer' && port === servicePort && isMinikube(call.source);
  if (needsTunnel && !service.status.loadBalancer.ingress?.length) return pendingBalancer(call, service);
  const isInternal = service.spec.type === 'ClusterIP';
  return {
    type: 'localhost',
    station: 'entry',
    blames: 'request',
    object: service,
    label: 'not on localhost',
    detail: `nothing forwards port ${port} of your computer`,
    because: say`the name localhost means ${strong('your own computer')}, and nothing forwards its port ${String(port)} to Service ${name}`,
    advice: safe(`Use Open, or kubectl port-forward${isInternal ? '' : ', or a node’s address with the node port'}`),
    alternative: isInternal ? undefined : sendTo(call, `Send to ${name}`, service, servicePort),
  };
}
