// The path of a request as text, with all that its picture folds or shortens. The parts of the picture have the same
// labels.
import { counted, listed } from '../../base/text/phrases.ts';
import type { RequestCause } from './cause-types.ts';
import { type Connection, connectionsOf, reaches, senderNode, senderOf } from './connections.ts';
import type {
  Candidate,
  NodeCrossing,
  PathEntry,
  PathLookup,
  PathPort,
  PathRoute,
  PathService,
  PolicyGate,
  RequestPath,
} from './request-types.ts';
import { answerWords, bareName, ENTRIES, forwardedWords, LOOKUP_RESULTS, receivedWords, routeName } from './wording.ts';

export const ROLES = {
  chosen: 'chosen',
  candidate: 'a candidate',
  skipped: 'skipped',
  unselected: 'not selected',
} as const;

/** One line for the client, and one for each connection. */
export function requestLines(path: RequestPath): readonly string[] {
  const omitted = path.omittedCalls === 0 ? [] : [`The record leaves out ${counted(path.omittedCalls, 'more call')}.`];
  return [clientText(path), ...connectionsOf(path).map((call) => connectionText(path, call)), ...omitted];
}

function connectionText(path: RequestPath, call: Connection): string {
  const { lookup, entry, service, packet, egress, crossing, ingress, host, port, route, assumedFrom } = call;
  const sender = bareName(senderOf(path, call)?.object ?? senderNode(path, call) ?? 'the client');
  const sentences = [
    `From ${sender} to ${call.name}.`,
    assumedFrom && `This call is assumed from the variable ${assumedFrom}.`,
    call.isReused && 'It reused an open connection.',
    lookup && lookupText(lookup),
    entry && entryText(entry),
    service && serviceText(service),
    packet &&
      `The packet starts as ${packet.before.from} to ${packet.before.to}, and ends as ${packet.after.from} to ${packet.after.to}.`,
    egress && gateText(egress, 'egress'),
    crossing && reaches(path, call, 'crossing') && crossingText(crossing),
    ingress && gateText(ingress, 'ingress'),
    ...call.pods.map(podText),
    host && `The destination is ${host.name}.`,
    port && portText(port),
    route && routeText(route),
    route?.forwarded && `It ${forwardedWords(route.forwarded)}.`,
    ...(route?.pods ?? []).map(podText),
    path.failure?.call === call.number && causeText(path.failure.cause),
    `Result: ${answerWords(call)[0]}.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

export function clientText(path: RequestPath): string {
  const { result, remark } = receivedWords(path);
  return `${path.client.text}: ${result}${remark && `, ${remark}`}.`;
}

export function causeText({ label, detail }: RequestCause): string {
  return `The request failed here: ${label}${detail ? `, ${detail}` : ''}.`;
}

export function lookupText({ asked, tries, addresses, record, gate, meant }: PathLookup): string {
  const sentences = [
    `DNS: ${asked} ${addresses.length === 0 ? 'was not resolved' : `is ${listed(addresses)}`}.`,
    tries.length > 0 && `Tried ${tries.map(({ name, code }) => `${name} (${LOOKUP_RESULTS[code]})`).join(', ')}.`,
    record &&
      `The ${record.kind} Service ${bareName(record.service)} is only a DNS record${record.alias ? ` for ${record.alias}` : ''}.`,
    gate && gateText(gate, 'DNS'),
    meant && `${meant.name} exists, with ${counted(meant.readyPods, 'ready pod')}.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

export function entryText({ kind, address, port, node }: PathEntry): string {
  const { name, means } = ENTRIES[kind];
  return address === '' ? `${name}: no address.` : `${name} ${address}:${port}: ${means}${node ? ` (${node})` : ''}.`;
}

export function serviceText({
  object,
  type,
  node,
  mode,
  selector,
  ports,
  nodePort,
  targetPort,
  localPolicy,
}: PathService): string {
  const facts = [
    ports.length > 0 && `port ${listed(ports.map(String))}`,
    nodePort && `nodePort ${nodePort}`,
    targetPort && `targetPort ${targetPort}`,
    selector === '' ? 'no selector' : `selects ${selector}`,
    node && `${mode ?? 'no'} rules on ${node}`,
    localPolicy && `${localPolicy}: Local`,
  ];
  return `${type} Service ${bareName(object)}: ${facts.filter(Boolean).join(', ')}.`;
}

export function gateText({ policies, result, admits, found }: PolicyGate, side: string): string {
  return `NetworkPolicy ${listed(policies.map(bareName))}, ${side}: ${result} (${admits}${found ? `; this connection has ${found}` : ''}).`;
}

export function crossingText({ from, to, kind, means, outer }: NodeCrossing): string {
  const wrapping = outer ? `, inside a packet from ${outer.from} to ${outer.to}` : '';
  return `It crosses from ${from} to ${to} by the ${kind} ${means}${wrapping}.`;
}

export function podText({ object, node, address, role, reason, tally }: Candidate): string {
  const facts = [ROLES[role], reason, address, tally !== undefined && counted(tally, 'connection')];
  return `Pod ${bareName(object)}${node && ` on ${node}`}: ${facts.filter(Boolean).join(', ')}.`;
}

export function portText({ number, isOpen, listening, isAssumed }: PathPort): string {
  const state = `Port ${number} is ${isAssumed ? 'assumed to be ' : ''}${isOpen ? 'open' : 'closed'}`;
  return isOpen || listening.length === 0 ? `${state}.` : `${state}; the pod listens on ${listed(listening)}.`;
}

export function routeText(route: PathRoute): string {
  const rule = `${route.host}${route.path}`;
  if (!route.isMatched) return `No rule matches.${route.object ? ` ${routeName(route)} has ${rule}.` : ''}`;
  const backends = route.backends.map(
    ({ service, weight, isChosen }) =>
      `Service ${bareName(service)}${weight === undefined ? '' : ` (weight ${weight}${isChosen ? ', chosen' : ''})`}`,
  );
  if (route.isDefault) return `${routeName(route)} uses its default backend, ${listed(backends)}.`;
  return `${routeName(route)} matches ${rule || 'every request'}${backends.length === 0 ? '' : `, for ${listed(backends, 16)}`}.`;
}
