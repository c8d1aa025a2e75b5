// Why did a pod refuse a connection? Its process listens on another port, only on 127.0.0.1, or not at all.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { say, strong } from '../../request-flow/wording.ts';
import { assumptionsOf } from '../assumptions.ts';
import { imageAssumptionsOf } from '../records/start-assumptions.ts';
import { whyOf } from '../why.ts';
import {
  cite,
  citeAddress,
  citePod,
  citePort,
  declaredPorts,
  fromMistake,
  kindAndName,
  mistakeIn,
  observed,
  shownAddress,
} from './citations.ts';
import { type FailedCall, objectNamed, selectedPods, sendTo } from './failed-call.ts';
import type { Citation, LossOf, Reason } from './reason.ts';

export function closedPort(call: FailedCall, loss: LossOf<'podClosed' | 'loopback'>): Reason {
  const { request, around } = call;
  const { port } = loss;
  const pod = objectNamed<Pod>('Pod', loss.pod, around);
  if (loss.type === 'loopback') return loopbackOnly(pod, port);
  const open = (request.listening ?? []).map(Number).filter(Number.isInteger);
  const elsewhere = request.via === 'localhost' ? serverElsewhere(call, port) : undefined;
  if (elsewhere !== undefined) return elsewhere;
  const shown = shownPort(call, pod, port);
  const common = { type: 'port-closed', station: 'port', label: `${shown} closed` } as const;
  if (request.protocol === 'udp' && open.includes(port))
    return {
      ...common,
      type: 'wrong-protocol',
      blames: call.author,
      label: `UDP ${shown} closed`,
      detail: 'the process listens on TCP, not UDP',
      because: say`the request uses ${strong('UDP')}, but the process listens on ${strong('TCP')}`,
    };
  if (pod === undefined || open.length === 0) return { ...common, ...withoutServer(call, pod, port) };
  return { ...common, ...atOtherPort(call, pod, port, open) };
}

function atOtherPort(
  call: FailedCall,
  pod: Pod,
  port: number,
  open: readonly number[],
): Omit<Reason, 'type' | 'station'> {
  const declared = declaredPorts(pod).find(({ containerPort }) => open.includes(containerPort));
  const right = declared?.containerPort ?? open[0] ?? 0;
  const ports = listed(open.map(String), 3);
  const isAssumed = assumptionsOf(pod, call.source).length > 0;
  const listens = isAssumed ? 'is assumed to listen' : 'listens';
  const actual = declared
    ? citePod(call, pod, [...declared.path, 'containerPort'], right)
    : observed('The process', `${listens} on`, ports);
  const target = targetOf(call, pod, port, declared?.containerPort);
  const shown = shownPort(call, pod, port);
  const sends = target && call.service ? `${kindAndName(call.service)} sends` : 'the request goes';
  const isHeadless = call.service?.spec.clusterIP === 'None' && target === undefined;
  const repair = target ? `Set ${target.name} to ${right}` : `Use port ${right}`;
  const found = {
    object: target ? call.service : pod,
    detail: isHeadless
      ? `a headless Service maps no ports; use ${right}`
      : `${target?.name ?? 'port'} ${shown}, but it ${listens} on ${ports}`,
    because: say`${sends} to ${strong(shown)}, but the process ${listens} on ${strong(ports)}`,
    fields: [target ?? citeAddress(call, 'port', port), actual],
  } as const;
  if (!isAssumed)
    return { ...found, label: `${shown} closed`, blames: target ? 'application' : call.author, advice: safe(repair) };
  const advice = safe(
    `${repair} if the real program listens there. If it listens on ${shown}, declare that port in the container`,
  );
  return { ...found, label: `${shown} assumed closed`, blames: 'unknown', advice };
}

/** A targetPort is public. A port that the client has chosen itself may come from a Secret. */
function shownPort(call: FailedCall, pod: Pod | undefined, port: number): string {
  return pod !== undefined && targetOf(call, pod, port, undefined) !== undefined
    ? String(port)
    : shownAddress(call, port);
}

/** The field that has led the request to this port. Undefined if the client has chosen the port itself. */
function targetOf(call: FailedCall, pod: Pod, port: number, declaredOpen: number | undefined): Citation | undefined {
  const { service, parent, request } = call;
  const isMapped = service?.spec.clusterIP !== 'None' || parent?.request.choice !== undefined || request.service !== '';
  if (service === undefined || !isMapped) return undefined;
  const { ports = [] } = service.spec;
  const numbered = ports.filter(({ targetPort }) => targetPort === port);
  const used = numbered.find((each) => each.port === request.port) ?? numbered[0];
  if (used !== undefined) return citePort(service, used, 'targetPort');
  const named = declaredPorts(pod).find(
    ({ containerPort, name }) => containerPort === port && ports.some(({ targetPort }) => targetPort === name),
  );
  const naming = ports.find(({ targetPort }) => targetPort === named?.name);
  // If the pod declares its open port too, the Service has chosen the wrong name.
  if (naming !== undefined && declaredOpen !== undefined) return citePort(service, naming, 'targetPort');
  return named && citePod(call, pod, [...named.path, 'containerPort'], port);
}

function withoutServer(
  call: FailedCall,
  pod: Pod | undefined,
  port: number,
): Omit<Reason, 'type' | 'station' | 'label'> {
  const { source, service, around } = call;
  const owner = pod && around.topOwner(pod);
  const broad = service && mistakeIn(service, 'selector-too-broad', source);
  if (owner !== undefined && broad?.other === owner)
    return { ...fromMistake(broad, source), detail: `the selector also matches ${owner.metadata.name}` };
  const subject = pod === undefined ? 'the pod' : `pod ${pod.metadata.name}`;
  if (service !== undefined && pod?.metadata.deletionTimestamp !== undefined)
    return {
      blames: 'unknown',
      object: pod,
      detail: 'it is shutting down, but still got the request',
      because: say`${subject} is ${strong('shutting down')}, but still got this request`,
      advice: safe('Add a preStop hook that sleeps a few seconds, so that requests stop before the server does'),
    };
  return silentPod(call, pod, subject, port);
}

/** The pod is meant to get the request, but listens on no port. */
function silentPod(
  call: FailedCall,
  pod: Pod | undefined,
  subject: string,
  port: number,
): Omit<Reason, 'type' | 'station' | 'label'> {
  const why = pod && whyOf(call.source, pod);
  const problem = why?.isProblem === true ? why.short?.headline : undefined;
  // Of several containers without ports, kubelab cannot tell which one is the server.
  const hasUnknownImage = pod !== undefined && imageAssumptionsOf(pod, call.source).length > 0;
  if (hasUnknownImage && !problem && declaredPorts(pod).length === 0 && pod.spec.containers.length > 1)
    return {
      blames: 'unknown',
      object: pod,
      detail: 'it declares no port, so none is assumed',
      because: say`${subject} declares no port, so kubelab assumes that it listens on ${strong('no port')}`,
      advice: safe(`If the real program listens on ${shownPort(call, pod, port)}, declare that port in its container`),
    };
  return {
    blames: why?.verdict === 'broken' ? 'application' : 'unknown',
    object: pod,
    detail: problem ?? 'no server runs in the pod, or not yet',
    because: say`${subject} listens on ${strong('no port')}${problem ? `: ${problem}` : ''}`,
    advice: problem
      ? why?.repair
      : safe('Check that its command starts a server. If that takes time, add a readiness probe'),
  };
}

function loopbackOnly(pod: Pod | undefined, port: number): Reason {
  return {
    type: 'loopback-only',
    station: 'port',
    blames: 'application',
    object: pod,
    label: `${port} closed`,
    detail: 'bound to 127.0.0.1, not 0.0.0.0',
    because: say`the process listens only on ${strong('127.0.0.1')}, which nothing outside its pod can reach`,
    fields: [
      observed('The process', 'listens on', `127.0.0.1:${port}`),
      observed('The request has', 'address', `${pod?.status.podIP}:${port}`),
    ],
    advice: safe('Make the program listen on 0.0.0.0'),
  };
}

/** Undefined if the pod probably means a server of its own. */
function serverElsewhere(call: FailedCall, port: number): Reason | undefined {
  const { sender, source, request, author } = call;
  const fitting = source
    .list<Service>('services', sender?.metadata.namespace)
    .filter(
      (each) => selectedPods(each, source).length > 0 && !matchesLabels(each.spec.selector, sender?.metadata.labels),
    )
    .filter(({ spec }) => spec.ports?.some((each) => each.port === port || each.targetPort === port));
  const service = fitting.length === 1 ? fitting[0] : undefined;
  const isAlone = author === 'application' && sender?.spec.containers.length === 1;
  if (fitting.length === 0 && !isAlone && request.listening?.length) return undefined;
  const name = service?.metadata.name;
  const shown = shownAddress(call, port);
  return {
    type: 'localhost',
    station: 'port',
    blames: author,
    object: sender,
    label: `${shown} closed`,
    detail: `localhost is this pod${name ? `, not Service ${name}` : ' itself'}`,
    because: say`in a pod, ${strong('localhost is the pod itself')}, and nothing there listens on ${shown}`,
    fields: [
      citeAddress(call, 'host', request.asked || request.address),
      service && cite(service, ['metadata', 'name'], service.metadata.name),
    ],
    advice: safe(`To reach another pod, call ${name ?? 'its Service'}`),
    alternative: service && sendTo(call, `Send to ${name}`, service),
  };
}
