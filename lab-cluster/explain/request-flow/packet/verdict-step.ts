// The last step of a request: what its client got, and after a failure the judge's cause, at the tier where it arose.
import { listed } from '../../../base/text/phrases.ts';
import type { RequestRecord } from '../../../components/network/record/record-types.ts';
import { totalOf } from '../../../pictures/layout/lists.ts';
import { answeringCall } from '../../../pictures/request/connections.ts';
import type { CallAnswer, RequestPath } from '../../../pictures/request/request-types.ts';
import { forwardedWords } from '../../../pictures/request/wording.ts';
import type { StepDraft } from '../step-rule.ts';
import { bypassesPolicy } from '../path/policy-gates.ts';
import { hasFailed } from '../path/request-path.ts';
import { brief, cell, code, distinct, durationText, say } from '../wording.ts';
import { type Journey, placeName, stepAt } from './journey.ts';

const RECEIVED: Readonly<Record<CallAnswer['kind'], string>> = {
  answered: 'got an answer',
  connected: 'is connected',
  assumed: 'reached a server that is only assumed',
  pending: 'still waits for the answer',
  error: 'got an error',
  refused: 'was refused',
  silent: 'got no answer',
  unresolved: 'got no address',
};
const DETOURS = {
  pending: 'The load balancer has no address yet, so this request used a node port.',
  internal: 'Real visitors cannot reach this Service, so this request started inside the cluster.',
};

/** `journey` is that of the client's own call. */
export function verdictStep(
  journey: Journey,
  path: RequestPath,
  { client, times }: RequestRecord,
  assumed: string | undefined,
): StepDraft {
  const { sender, call, facts } = journey;
  const { answer } = call;
  const { failure, omittedCalls } = path;
  const isFailed = failure !== undefined || hasFailed(answer);
  const isUnenforced = path.calls.some(({ egress, ingress }) => (egress ?? ingress)?.result === 'not enforced');
  const doubted = path.calls
    .filter((each) => each.assumedFrom !== undefined && hasFailed(each.answer))
    .map(({ name }) => name);
  const caveats = [
    bypassesPolicy(facts) && 'A NetworkPolicy never blocks the pod’s own node, so other clients may be dropped.',
    client.detour && DETOURS[client.detour],
    !isFailed && doubted.length > 0 && `The real program may fail, because it cannot reach ${listed(doubted, 2)}.`,
    !isFailed && prefixCaveat(path),
    rewriteCaveat(path),
    assumed && brief(`Assumed: ${assumed}`, 150),
    isUnenforced && 'A NetworkPolicy applies, but the network plugin does not enforce it.',
    omittedCalls > 0 && `The record left out ${omittedCalls} of the calls.`,
  ];
  const caveat = caveats.filter(Boolean).join(' ');
  const result = cell('Answer', answer.status ?? answer.kind, isFailed ? 'failed' : undefined);
  const step = {
    ...stepAt({ ...sender, timeUs: facts.request.result?.endUs ?? sender.timeUs }),
    spans: [],
    name: 'Answer',
    isVerdict: true,
    ...(caveat !== '' && { caveat }),
    ...(isFailed && { isFailed }),
  } as const;
  if (failure === undefined) {
    const cells = answer.tookUs ? [result, cell('After', durationText(answer.tookUs))] : [result];
    const sentence = say`${placeName(sender.actor)} ${received(journey)}.`;
    const place = { call: answeringCall(path), station: 'answer' } as const;
    return { ...step, place, sentence, evidence: { cells }, note: spreadNote(path) ?? exitNote(path) };
  }
  const { cause } = failure;
  const fields = (cause.fields ?? []).map(({ title, name, value }) => cell(title, code(`${name}: ${value}`)));
  return {
    ...step,
    place: { call: failure.call, station: 'answer' },
    sentence: cause.sentence,
    evidence: { cells: [...fields, result, ...(times > 1 ? [cell('Failed alike', `${times} requests`)] : [])] },
    note: cause.advice?.text ? `${cause.advice.text}.` : undefined,
    objects: cause.object === undefined ? step.objects : [cause.object],
  };
}

/** An unknown image answers every path, so a missing rewrite causes no error here. */
function prefixCaveat({ calls }: RequestPath): string | undefined {
  const unknown = calls.filter(({ answer, port }) => answer.kind === 'assumed' && port?.isAssumed === true);
  const paths = unknown.map(({ parent }) => (parent === undefined ? undefined : calls[parent]?.route?.forwarded));
  const whole = paths.find((each) => each?.isRewritten === false);
  return whole && `The pod got the whole path ${whole.path}, which the real program may not serve.`;
}

/** The status can be good although the client got another page than it asked for. */
function rewriteCaveat({ calls }: RequestPath): string | undefined {
  const mistaken = calls.map(({ route }) => route?.forwarded).find((each) => each?.missingGroup !== undefined);
  return mistaken && `The Ingress ${forwardedWords(mistaken)}.`;
}

function received({ call: { answer, packet, lookup, protocol } }: Journey): string {
  const { kind, status, firstLine } = answer;
  if (kind === 'answered' && packet === undefined) return `got ${listed(lookup?.addresses ?? [], 3)}`;
  if (status === undefined)
    return kind === 'connected' && protocol === 'udp' ? 'has delivered its datagram' : RECEIVED[kind];
  if (kind === 'assumed') return `got ${status} (assumed)`;
  return firstLine === undefined || kind === 'error' ? `got ${status}` : `got ${status}: “${firstLine}”`;
}

/** How the user's repeats spread over the pods of the first tier that has several. */
function spreadNote({ repeats, calls }: RequestPath): string | undefined {
  const tier = calls.find(({ pods }) => pods.some(({ role }) => role === 'candidate'));
  if (repeats === undefined || tier === undefined) return undefined;
  const offered = tier.pods.filter(({ tally }) => tally !== undefined);
  const workloads = distinct(offered.map(({ workload }) => workload));
  if (workloads.length > 1) {
    const shareOf = (name: string): number =>
      totalOf(offered, ({ workload, tally = 0 }) => (workload === name ? tally : 0));
    const shares = workloads.map((name) => `${name} got ${shareOf(name)}`);
    return `In ${repeats.count} requests, ${listed(shares, 6)} of the connections.`;
  }
  const tallies = offered
    .toSorted((one, other) => (one.node < other.node ? -1 : 1))
    .flatMap(({ tally }) => tally ?? []);
  return tallies.length > 6
    ? undefined
    : `In ${repeats.count} requests, the pods of ${listed(workloads)} got ${listed(tallies.map(String), 6)} connections.`;
}

/** nslookup of busybox asks for each search domain. */
function exitNote({ client, calls: [{ packet, lookup }] }: RequestPath): string | undefined {
  if (!client.exitCode) return undefined;
  const hasMisses = packet === undefined && lookup?.tries.at(-1)?.code === 'NXDOMAIN';
  return `The command still exited with ${client.exitCode}${hasMisses ? ', because the other search domains lack the name' : ''}.`;
}
