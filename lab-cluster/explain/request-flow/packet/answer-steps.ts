// The step at the end of a call's way: a proxy's choice, the server's answer, or the place where the packet was lost.
import { listed } from '../../../base/text/phrases.ts';
import { lossReason } from '../../../components/network/walk-words.ts';
import type { Message } from '../../../pictures/flow-types.ts';
import type { Station } from '../../../pictures/request/request-types.ts';
import type { ProxyChoice } from '../../../unix/network.ts';
import type { StepDraft } from '../step-rule.ts';
import { ownCalls, withoutSecrets } from '../path/call-facts.ts';
import { hasFailed } from '../path/request-path.ts';
import { brief, cell, code, nameOf, say, shortNames, strong } from '../wording.ts';
import { at, type Journey, placeName, type Stop, stepAt, traffic } from './journey.ts';
import { policyDrop } from './policy-steps.ts';

const STATION_NAMES: Partial<Record<Station, string>> = {
  egress: 'Policy',
  ingress: 'Policy',
  service: 'Rules',
  port: 'Port',
  route: 'Route',
};
const FAILURE_WORDS = new Map([
  ['timed out', 'did not answer in time'],
  ['no answer', 'closed the connection without an answer'],
  ['TLS failed', 'accepted the connection, but TLS failed'],
  ['refused', 'did not accept the connection'],
]);

export function lossStep(journey: Journey): StepDraft {
  const { facts, sender, out, call } = journey;
  const { walk } = facts;
  const { end } = walk;
  const stop = out.at(-1) ?? sender;
  const isRefused = call.answer.kind === 'refused';
  const reason = end && lossReason(end);
  const isTargetPort = end?.type === 'podClosed' && walk.chain !== undefined;
  const blocked = end?.type === 'policy' ? policyDrop(end, 'packet', call[end.side]) : undefined;
  // IPVS refuses without a hop of its own.
  const refuser = end?.type === 'noRealServer' ? ({ part: 'proxy', machine: end.node } as const) : stop.actor;
  const actor = blocked?.actors[0] ?? refuser;
  const lost = stop.hops.length === 0 ? 'could not be sent' : isRefused ? 'was refused' : 'was lost';
  const station = lossStation(journey);
  return {
    ...stepAt(stop),
    ...at(journey, station),
    name: STATION_NAMES[station] ?? (isRefused ? 'Refused' : 'Lost'),
    sentence: reason
      ? say`${placeName(actor)} ${isRefused ? 'refused the connection' : 'dropped the packet'}, because ${shortNames(reason)}${isTargetPort ? ', the Service’s targetPort' : ''}.`
      : say`The ${strong('request')} ${lost}. ${missingRule(journey) ?? shortNames(walk.verdict)}`,
    evidence: {
      cells: [...(call.packet ? [cell('To', code(call.packet.after.to))] : []), cell('Result', walk.outcome, 'failed')],
    },
    note: walk.outcome === 'dropped' ? 'A drop is silent, so the sender waits.' : undefined,
    ...blocked,
    messages:
      stop.hops.length === 0 ? [] : [{ ...traffic(stop, stop, walk.outcome), from: actor, to: actor, isFailed: true }],
    isFailed: true,
  };
}

function lossStation({ facts: { walk }, call }: Journey): Station {
  if (walk.end?.type === 'policy') return walk.end.side;
  if (call.route !== undefined) return 'route';
  if (call.port !== undefined && walk.outcome === 'refused') return 'port';
  if (call.crossing !== undefined) return 'crossing';
  return call.service?.node === undefined ? 'entry' : 'service';
}

/** The node knows only that no rule matches. */
function missingRule({ call: { service, protocol } }: Journey): string | undefined {
  if (service?.node === undefined) return undefined;
  const [name, ports] = [nameOf(service.object), listed(service.ports.map(String))];
  if (protocol === 'icmp') return `The rules of Service ${name} cover only port ${ports}, and no ICMP.`;
  return service.ports.includes(service.port)
    ? undefined
    : `Service ${name} has no port ${service.port}, only ${ports}, so no rule forwards it.`;
}

export function serverStep(journey: Journey): StepDraft {
  const { facts, sender, out, call } = journey;
  const server = out.at(-1) ?? sender;
  // A server that passes on the error of another one has not failed itself.
  const isCaused = ownCalls(facts).some(
    ({ request }) => request.origin !== 'assumed' && (request.fault ?? request.result?.failure) !== '',
  );
  const isFailed = hasFailed(call.answer) && !isCaused;
  const step = { ...stepAt(server), ...(isFailed && { isFailed }) };
  const own = (...labels: readonly string[]): Message => ({
    ...traffic(server, server, ...labels),
    ...(isFailed && { isFailed }),
  });
  const { choice } = facts.request;
  if (choice !== undefined)
    return {
      ...step,
      ...at(journey, 'route'),
      ...proxyWords(journey, choice),
      messages: [own('match host and path', 'match')],
    };
  const cells = [
    ...(server.actor.machine ? [cell('Node', server.actor.machine)] : []),
    ...(call.port ? [cell('Listens on', code(listed(call.port.listening)))] : []),
    cell('Sees the sender as', code(call.packet?.after.from ?? '')),
  ];
  return {
    ...step,
    ...at(journey, 'server'),
    sentence: say`${call.host ? strong(call.host.name) : placeName(server.actor)} ${serverActivity(journey)}.`,
    evidence: { cells },
    messages: ownCalls(facts).length === 0 ? [own(brief(serverActivity(journey), 32))] : [],
  };
}

/** What the server did, to follow its name. */
export function serverActivity({ call: { answer, protocol }, facts }: Journey): string {
  const { request, http, answer: bytes } = facts;
  const { kind, status } = answer;
  const assumed = kind === 'assumed' ? ' (assumed)' : '';
  const failedPath = kind === 'error' && http && withoutSecrets(facts, http.path).replace(/\?.*/, '');
  if (status !== undefined) return `answered ${status}${failedPath ? ` for ${brief(failedPath, 32)}` : assumed}`;
  if (hasFailed(answer)) return FAILURE_WORDS.get(request.result?.failure ?? '') ?? 'answered with an error';
  if (kind === 'answered' || bytes !== undefined) return `answered${assumed}`;
  return `${protocol === 'udp' ? 'received the datagram' : 'accepted the connection'}${assumed}`;
}

/** An Ingress controller or a Gateway's proxy ends the connection, and opens another one to a pod. */
function proxyWords(
  { call, facts }: Journey,
  choice: ProxyChoice,
): Pick<StepDraft, 'name' | 'sentence' | 'evidence' | 'note'> {
  const { route, backend, asked, sentPath } = choice;
  const [host, path] = [withoutSecrets(facts, asked?.host ?? ''), withoutSecrets(facts, asked?.path ?? '')];
  const subject = say`The ${strong(call.name === 'ingress' ? 'Ingress controller' : 'Gateway proxy')}`;
  if (route === undefined) {
    const sentence = say`${subject} has no rule for the host ${host} and the path ${brief(path || '/')}.`;
    return { name: 'Route', sentence, evidence: { cells: [cell('Matching rule', 'none', 'failed')] } };
  }
  const rule = `${matchText(choice)} of ${route.kind} ${nameOf(route.key)}`;
  const service = call.route?.backends.find(({ isChosen }) => isChosen)?.service;
  const target = service === undefined ? 'its backend' : `Service ${nameOf(service)}`;
  const told = (ending: string, note?: string) => ({
    name: 'Route',
    sentence: say`${subject} matched ${rule}, ${ending}.`,
    evidence: {
      cells: [cell('Asked for', code(brief(host + path, 48))), ...(service ? [cell('Backend', target)] : [])],
    },
    note,
  });
  if (backend === undefined) return told(`and answered ${call.answer.status ?? 'it'} by itself`);
  if (ownCalls(facts).length === 0 && hasFailed(call.answer))
    return told(call.route?.pods ? `but found no endpoint of ${target}` : `but did not call ${target}`);
  const kept = sentPath === '/' ? undefined : 'The path stays as it is.';
  return told(
    `and chose ${target}${splitText(choice)}`,
    sentPath === undefined || sentPath === asked?.path
      ? kept
      : `It rewrote the path to ${brief(withoutSecrets(facts, sentPath))}.`,
  );
}

function matchText({ match }: ProxyChoice): string {
  if (match === undefined) return 'the default backend';
  const conditions = [match.method ?? [], (match.values ?? []).map(({ name, value }) => `${name}=${value}`)].flat();
  return `path ${match.path}${conditions.length > 0 ? ` with ${conditions.join(', ')}` : ''}`;
}

function splitText({ weight, isPinned }: ProxyChoice): string {
  return weight
    ? `, whose weight is ${weight.own} of ${weight.total}`
    : isPinned
      ? ', as the canary header or cookie demands'
      : '';
}

/**
 * The answer or refusal. It takes the way of the handshake, whose spans it borrows. A node that only routes it is left
 * out.
 */
export function wayBack({ back, out, sender, call: { answer } }: Journey, timeUs: number): readonly Message[] {
  const server = out.at(-1);
  if (server === undefined || answer.kind === 'silent' || answer.kind === 'pending') return [];
  const isOnTheWay = ({ hops }: Stop): boolean =>
    [sender, ...out].some((stop) => stop !== server && stop.hops[0]?.place === hops[0]?.place);
  const stops = back.length === 0 ? [sender] : back.filter(isOnTheWay);
  const label = answer.status ?? (answer.kind === 'answered' ? 'reply' : answer.kind);
  return stops.map((stop, index) => ({
    ...traffic(stops[index - 1] ?? server, stop, label),
    kind: 'reply',
    timeUs: Math.max(stop.timeUs, timeUs),
    ...(hasFailed(answer) && { isFailed: true }),
  }));
}
