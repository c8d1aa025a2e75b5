// The steps at the end of a packet's way: a proxy, the server's answer and its way back, or the place where the packet was lost.
import type { Message } from '../../../../clients/drawing/flow-types.ts';
import type { LoggedRequest } from '../../../../components/network/request-log.ts';
import type { StepDraft } from '../card.ts';
import { brief, cell, code, durationText, nameOf, say, strong } from '../wording.ts';
import { type Journey, placeName, podActor, type Stop, stepAt, traffic } from './journey.ts';

export function lossStep(journey: Journey): StepDraft {
  const { walk, sender, out, lookup } = journey;
  const stop = out.at(-1) ?? (sender.hops.length === 0 ? lookup : undefined) ?? sender;
  const isRefused = walk.outcome === 'refused';
  const isDropped = stop.hops.at(-1)?.text.startsWith('drops') === true;
  const [, reason = walk.verdict] = /^\S+ (?:refuses|drops|dropped) .*?: (.*)$/.exec(walk.verdict) ?? [];
  const lost =
    stop === lookup
      ? say`The ${strong('DNS lookup')} failed.`
      : say`The ${strong('request')} ${stop.hops.length > 0 ? 'was lost in transit' : 'could not be sent'}.`;
  const back = wayBack(journey, stop, 'refused');
  // The network plugin enforces policies, not kube-proxy.
  const isPolicy = isDropped && reason.includes('NetworkPolic');
  const actor = isPolicy ? { ...stop.actor, name: 'NetworkPolicy' } : stop.actor;
  const subject = isPolicy ? say`A ${strong('NetworkPolicy')} on ${actor.machine ?? ''}` : placeName(actor);
  const own = walk.hops.length === 0 ? [] : [{ ...traffic(stop, stop, walk.outcome), from: actor, to: actor }];
  return {
    ...stepAt(stop),
    name: isRefused ? 'Refused' : 'Lost',
    actors: [actor],
    sentence:
      out.length > 0 && (isRefused || isDropped) ? say`${subject} ${isRefused ? 'refused the connection' : 'dropped the packet'}.` : lost,
    evidence: {
      cells: [
        cell(
          'Reason',
          brief(reason.replace(/^([^\s:]+)\S* has no endpoints\./, 'Service $1 has no endpoints: it selects no ready pod.'), 150),
          'failed',
        ),
      ],
    },
    ...(isPolicy && { caveat: 'The network plugin does this; it is drawn in kube-proxy’s place.' }),
    note: walk.outcome === 'dropped' ? 'No reply comes, so the sender waits until it times out.' : undefined,
    messages: (back.length > 0 ? back : own).map((message) => ({ ...message, isFailed: true })),
    isFailed: true,
  };
}

export function answerSteps(journey: Journey): readonly StepDraft[] {
  const { walk, request, sender, out, back } = journey;
  const server = out.at(-1) ?? sender;
  const { status = '', failure = '', endUs = 0 } = request?.result ?? {};
  const isFailed = walk.reply?.result === 'failed' || failure !== '';
  const did = walk.reply?.text ?? 'answered';
  const steps = request?.choice ? proxySteps(journey, request, server) : [serverStep(journey, server, { did, isFailed })];
  if (walk.reply?.result === 'pending' || (isFailed && status === '' && steps.at(-1)?.isFailed)) return steps;
  const arrival = { ...sender, timeUs: Math.max(endUs, back.at(-1)?.timeUs ?? 0) };
  // The spans of the way back are those of the handshake. The answer takes the same way, after the server's own calls.
  const answeredUs = Math.max(...steps.flatMap(({ messages }) => messages.map(({ timeUs }) => timeUs)));
  const answer = status !== '' && walk.assumed && !isFailed ? `${status} (assumed)` : status;
  const hasAnswer = status !== '' || !isFailed;
  const messages = hasAnswer ? wayBack(journey, server, status || 'reply') : [];
  return [
    ...steps,
    {
      ...stepAt(arrival),
      name: 'Reply',
      sentence: say`${placeName(sender.actor)} got ${answer || (isFailed ? 'no answer' : walk.assumed ? 'the assumed answer' : 'the answer')}.`,
      evidence: {
        cells: [cell('From', code(sender.hops[0]?.destination ?? '')), cell('After', durationText(arrival.timeUs - sender.timeUs))],
      },
      note:
        assumption(journey) ??
        (walk.chain && hasAnswer ? 'The reply took the same path back. The pod’s own address stays hidden.' : undefined),
      messages: messages.map((message) => ({ ...message, timeUs: Math.max(message.timeUs, answeredUs), ...(isFailed && { isFailed }) })),
      ...(isFailed && { isFailed }),
    },
  ];
}

function serverStep(journey: Journey, server: Stop, { did, isFailed }: { readonly did: string; readonly isFailed: boolean }): StepDraft {
  const { walk } = journey;
  const { destination, source } = server.hops.at(-1) ?? {};
  const [page] = /\u201c.*\u201d/.exec(walk.verdict) ?? [];
  const cells = [
    ...(server.actor.machine ? [cell('Node', server.actor.machine)] : []),
    ...(destination && source
      ? [cell('Listens on', code(destination)), cell('Sees the sender as', code(source.replace(/:\d+$/, '')))]
      : []),
    cell(
      'Answer',
      walk.assumed && !isFailed ? 'assumed' : brief(page ?? did.replace('answered ', ''), 32),
      isFailed ? 'failed' : undefined,
    ),
  ];
  return {
    ...stepAt(server),
    sentence: say`${placeName(server.actor)} ${walk.assumed && !isFailed ? `${did} (assumed)` : did}.`,
    evidence: { cells },
    note: walk.reply?.behind ? brief(walk.reply.behind, 140) : assumption(journey),
    messages: [{ ...traffic(server, server, brief(did, 32)), ...(isFailed && { isFailed }) }],
    ...(isFailed && { isFailed }),
  };
}

/** An Ingress controller or a Gateway's proxy ends the connection, and opens another one to a pod. */
function proxySteps(journey: Journey, { choice, calls, result }: LoggedRequest, stop: Stop): readonly StepDraft[] {
  const { route, backend } = choice ?? {};
  const name = route === undefined ? 'Proxy' : route.kind === 'Ingress' ? 'Ingress controller' : 'Gateway proxy';
  const call = backend === undefined ? undefined : calls?.at(-1);
  const subject = say`The ${strong(route ? name : 'proxy')}`;
  const step = { ...stepAt(stop), name: name.replace(/ .*/, '') };
  const cells = [
    route ? cell('Matching rule', `${route.kind} ${nameOf(route.key)}`) : cell('Matching rule', 'none', 'failed'),
    ...(typeof backend === 'string' ? [cell('Backend', `Service ${nameOf(backend)}`)] : []),
  ];
  if (call === undefined) {
    const did =
      route === undefined ? 'has no rule for this host and path' : backend === undefined ? 'answered by itself' : 'found no ready pod';
    return [{ ...step, sentence: say`${subject} ${did}.`, evidence: { cells }, ...(result?.failure && { isFailed: true }) }];
  }
  const actor = call.pod === '' ? ({ part: 'pod', name: 'Backend' } as const) : podActor(journey.pods, call.pod);
  const target: Stop = { actor, span: call.span, timeUs: call.startUs, hops: [] };
  const { status = '', failure = '', endUs = call.startUs } = call.result ?? {};
  const isFailed = failure !== '';
  const answer = serverStep(journey, target, {
    did: status ? `answered ${status}` : isFailed ? 'did not answer' : 'accepted the connection',
    isFailed,
  });
  const reply: Message = { ...traffic(target, { ...target, actor: stop.actor, timeUs: endUs }, status), kind: 'reply' };
  return [
    {
      ...step,
      sentence: say`${subject} matched a rule and picked a pod.`,
      evidence: { cells: [...cells, cell('Sends to', code(call.endpoint))] },
      note: call.endpoint.startsWith(`${call.address}:`) ? 'It connects straight to the pod, without kube-proxy’s rules.' : undefined,
      messages: [traffic(stop, target, `request to ${call.endpoint}`, 'request')],
    },
    status === '' ? answer : { ...answer, messages: [reply] },
  ];
}

/** A node that only routes the reply is left out, as on the way there. */
function wayBack({ back, out, sender }: Journey, server: Stop, label: string): readonly Message[] {
  const stops = back.filter(({ hops }) => [sender, ...out].some((stop) => stop !== server && stop.hops[0]?.place === hops[0]?.place));
  return stops.map((stop, index) => ({ ...traffic(stops[index - 1] ?? server, stop, label), kind: 'reply' }));
}

function assumption({ walk }: Journey): string | undefined {
  return walk.assumed && brief(`Assumed: ${walk.assumed.texts[0]}`, 150);
}
