// Why did the rules of a Service not pass a packet on? It lacks the port or an endpoint, or keeps its traffic on one
// node.
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Service, ServicePort } from '../../../api/core/service/types.ts';
import { listed } from '../../../base/text/phrases.ts';
import { inCluster, safe } from '../../../base/text/repair-harm.ts';
import type { WalkEnd } from '../../../components/network/walk-words.ts';
import { say, strong } from '../../request-flow/wording.ts';
import { context, cite, citeAddress, citePort, kindAndName, observed, shownAddress } from './citations.ts';
import { withoutEndpoint } from './endpoints.ts';
import { CHECK_PROXY } from '../wording/shared.ts';
import { type FailedCall, lacksKubeProxy, selectedPods, sendTo } from './failed-call.ts';
import type { Reason } from './reason.ts';

export function refusedByService(call: FailedCall, service: Service, loss: WalkEnd): Reason {
  const { protocol = 'tcp', address } = call.request;
  if (protocol === 'icmp') return pingToService(call, service);
  const port = loss.type === 'noPort' ? (loss.port ?? 0) : call.request.port;
  const isAtNode = address !== service.spec.clusterIP && loss.type !== 'noPort' && loss.type !== 'noListener';
  const numbered = (service.spec.ports ?? []).filter(
    (each) => each.port === port || (isAtNode && each.nodePort === port),
  );
  const served = numbered.find((each) => (each.protocol ?? 'TCP') === protocol.toUpperCase());
  if (served === undefined)
    return numbered[0] ? otherProtocol(call, service, numbered[0]) : missingPort(call, service, port);
  const node = 'node' in loss ? loss.node : undefined;
  if (loss.type === 'noRule' && lacksKubeProxy(loss.node, call.source)) return withoutProxy(service, loss.node);
  return withoutEndpoint(call, service, served) ?? keptOnNode(call, service, node) ?? staleRules(call, service, node);
}

/** Even a Service without endpoints would have a rule, so its endpoints don't matter yet. */
function withoutProxy(service: Service, node: string): Reason {
  return {
    type: 'stale-rules',
    station: 'service',
    blames: 'unknown',
    object: service,
    label: 'no kube-proxy',
    detail: `kube-proxy does not run on ${node}`,
    because: say`${kindAndName(service)} has no rule on ${node}, because ${strong('kube-proxy does not run there')}`,
    advice: CHECK_PROXY,
  };
}

function pingToService(call: FailedCall, service: Service): Reason {
  const [first] = service.spec.ports ?? [];
  return {
    type: 'ping-to-service',
    station: 'service',
    blames: 'request',
    object: service,
    label: 'no rule for ping',
    detail: 'a Service forwards only its ports, not ICMP',
    because: say`the address of a Service is virtual: its rules cover ${strong('only its ports')}, and ping uses ICMP`,
    fields: [
      observed('ping sends', 'protocol', 'ICMP'),
      cite(service, ['spec', 'ports', 0, 'protocol'], first?.protocol ?? 'TCP'),
    ],
    advice: safe('Test a port instead, with curl or nc'),
    alternative: first && sendTo(call, `Send to port ${first.port}`, service, first.port),
  };
}

function missingPort(call: FailedCall, service: Service, port: number): Reason {
  const { ports = [] } = service.spec;
  const confused = ports.find(({ targetPort, nodePort }) => targetPort === port || nodePort === port);
  const meant = confused ?? (ports.length === 1 ? ports[0] : undefined);
  const numbers = listed(ports.map((each) => String(each.port))) || 'none';
  const shown = shownAddress(call, port);
  const hint = confused ? `; ${shown} is its ${confused.nodePort === port ? 'nodePort' : 'targetPort'}` : '';
  return {
    type: 'missing-service-port',
    station: call.request.loss?.type === 'noListener' ? 'entry' : 'service',
    blames: call.author,
    object: service,
    label: `no port ${shown}`,
    detail: `the Service has port ${numbers}${hint}`,
    because: say`${kindAndName(service)} has no port ${strong(shown)}. It has ${strong(numbers)}`,
    fields: [
      citeAddress(call, 'port', port),
      meant ? citePort(service, meant, 'port') : cite(service, ['spec', 'ports'], numbers),
    ],
    advice: safe(`Call ${meant ? `port ${meant.port}` : 'a port that it has'}, or add ${shown} to the Service`),
    alternative: meant && sendTo(call, `Send to port ${meant.port}`, service, meant.port),
  };
}

function otherProtocol({ request, author }: FailedCall, service: Service, port: ServicePort): Reason {
  const [sent, served] = [(request.protocol ?? 'tcp').toUpperCase(), port.protocol ?? 'TCP'];
  return {
    type: 'wrong-protocol',
    station: 'service',
    blames: author,
    object: service,
    label: `no ${sent} port ${request.port}`,
    detail: `the Service’s port is ${served}, the request ${sent}`,
    because: say`port ${port.port} of ${kindAndName(service)} forwards only ${strong(served)}, and the request uses ${strong(sent)}`,
    fields: [citePort(service, port, 'protocol'), observed('The request has', 'protocol', sent)],
    advice: safe(`If the server speaks ${sent}, set protocol to ${sent}`),
  };
}

function keptOnNode({ request, source }: FailedCall, service: Service, node: string | undefined): Reason | undefined {
  const field = request.address === service.spec.clusterIP ? 'internalTrafficPolicy' : 'externalTrafficPolicy';
  const nodes = new Set(
    selectedPods(service, source)
      .filter(isPodReady)
      .map(({ spec }) => spec.nodeName ?? ''),
  );
  if (node === undefined || service.spec[field] !== 'Local' || nodes.has(node)) return undefined;
  return {
    type: 'local-policy',
    station: 'service',
    blames: 'request',
    object: service,
    label: 'no pod on this node',
    detail: `${field}: Local stays on ${node}`,
    because: say`with ${strong(`${field}: Local`)}, ${node} sends only to its own pods, and it has none`,
    fields: [cite(service, ['spec', field], 'Local'), context('The ready pods have', 'nodeName', listed([...nodes]))],
    advice: safe(`Use a node that has a pod, or set ${field} to Cluster`),
  };
}

/** The objects are right, so the node or the proxy has not followed them. */
export function staleRules({ source }: FailedCall, service: Service, node?: string): Reason {
  const isDown = node !== undefined && lacksKubeProxy(node, source);
  return {
    type: 'stale-rules',
    station: 'service',
    blames: 'unknown',
    object: service,
    label: 'rules out of date',
    detail: isDown ? `kube-proxy does not run on ${node}` : 'the rules do not have its endpoints yet',
    because: say`the rules of ${node ?? 'the proxy'} ${strong('lack the endpoints')} of ${kindAndName(service)}${isDown ? ', because kube-proxy does not run there' : ''}`,
    advice: isDown ? CHECK_PROXY : inCluster('Send it again in a moment'),
  };
}
