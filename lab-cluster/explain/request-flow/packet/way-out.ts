// The steps that bring a packet to its server: the sender, the load balancer, and the rules and policies of a node.
import type { Phrase } from '../../../pictures/flow-types.ts';
import type { StepDraft } from '../step-rule.ts';
import { actIn } from '../path/call-facts.ts';
import { podAt, ruleTable, modeOf, RULE_NAMES } from '../rule-table.ts';
import { brief, cell, code, nameOf, say, strong } from '../wording.ts';
import { at, type Journey, placeName, type Stop, stepAt, traffic } from './journey.ts';
import { allowanceStep } from './policy-steps.ts';

export const RULES_NOTE = 'A Service is only rules on each node. They swap its address for a pod’s.';

/** `end` is the step at which the way ends. */
export function wayOut(journey: Journey, end: StepDraft): readonly StepDraft[] {
  const { facts, sender, out, routers, call } = journey;
  const { chain } = facts.walk;
  if (sender.hops.length === 0) return [end];
  let sent = sendStep(journey);
  const steps = routers.flatMap((stop) => allowanceStep(journey, stop) ?? []);
  const chooser = chain && out.findLast(({ hops }) => hops.some(({ title }) => title === chain.chain));
  for (const [index, stop] of out.entries()) {
    const next = out[index + 1];
    const messages = next ? [traffic(stop, next, `forward to ${stop.hops.at(-1)?.destination}`, 'forward')] : [];
    const allowed = allowanceStep(journey, stop);
    if (chain && stop === chooser)
      steps.push({ ...rulesStep(journey, stop, chain), messages: allowed ? [] : messages });
    // A router that only delivers to a node's own address decides nothing.
    else if (actIn(stop.hops, 'arp')?.isService === false)
      sent = { ...sent, messages: [...sent.messages, ...messages] };
    else if (next && !allowed) {
      const isEntry = stop.actor.part === 'balancer' || actIn(stop.hops, 'hostPort') !== undefined;
      steps.push({ ...forwardStep(stop, next), ...at(journey, isEntry ? 'entry' : 'crossing'), messages });
    }
    if (allowed) steps.push({ ...allowed, messages });
  }

  const [first = end, ...later] = [...steps, end];
  if (facts.isReused) return [{ ...sent, messages: [sent, ...steps].flatMap(({ messages }) => messages) }, end];
  // On the way to a Service, the first station says all that the sender did.
  const isImplied = call.service !== undefined && call.entry?.kind !== 'port mapping' && call.entry?.kind !== 'tunnel';
  return isImplied
    ? [{ ...first, messages: [...sent.messages, ...first.messages] }, ...later]
    : [sent, first, ...later];
}

function sendStep(journey: Journey): StepDraft {
  const { sender, out, call } = journey;
  const { from = '', to = '' } = call.packet?.before ?? {};
  const { crossing, entry, service } = call;
  const what = call.protocol === 'icmp' ? 'ping' : 'request';
  const inside = service === undefined ? 'crossing' : 'service';
  const route = crossing ? [cell(`${crossing.from} to ${crossing.to}`, `${crossing.kind}: ${crossing.means}`)] : [];
  return {
    ...stepAt(sender),
    ...at(journey, entry === undefined ? inside : 'entry'),
    name: 'Send',
    ...sendWords(journey, `sent a ${what} to ${service ? `Service ${nameOf(service.object)}` : to}`),
    evidence: { cells: [cell('From', code(from)), cell('To', code(to)), ...route] },
    messages: out.slice(0, 1).map((next) => traffic(sender, next, `${what} to ${to}`, what)),
  };
}

export function sendWords(
  { sender, call }: Journey,
  usual: string,
): { readonly sentence: Phrase; readonly note: string | undefined } {
  const { entry, crossing, service, isReused } = call;
  const told = (did: string, note?: string) => ({ sentence: say`${placeName(sender.actor)} ${did}.`, note });
  if (isReused)
    return told(`used its open connection to ${call.name}`, 'Rules and policies decide only for a new connection.');
  switch (entry?.kind) {
    case 'localhost':
      return told(
        `called itself on port ${entry.port}`,
        'All containers of a pod share localhost. No Service or policy applies.',
      );
    case 'port-forward':
      return told(
        `reached port ${call.port?.number} of one pod through port-forward`,
        'That bypasses the Service’s rules and all policies.',
      );
    case 'port mapping':
      return told(`called localhost:${entry.port}, which is mapped to ${entry.node}`);
    case 'tunnel':
      return told(`${usual}, through minikube tunnel`);
    default:
      if (service !== undefined || entry !== undefined || call.pods.length === 0) return told(usual);
      return told(
        usual,
        crossing?.kind === 'overlay'
          ? `The overlay carries it to ${crossing.to}. No kube-proxy rule applies.`
          : 'The node only routes it. No kube-proxy rule applies.',
      );
  }
}

function rulesStep(journey: Journey, stop: Stop, chain: NonNullable<Journey['facts']['walk']['chain']>): StepDraft {
  const { pods } = journey.facts;
  const endpoint = chain.rows.find(({ chosen }) => chosen)?.endpoint ?? '';
  const node = podAt(pods, endpoint)?.spec.nodeName;
  const choice = node === undefined ? endpoint : `a pod on ${node === stop.actor.machine ? 'the same node' : node}`;
  const rules = strong(`kube-proxy’s ${RULE_NAMES[modeOf(chain)]}`);
  return {
    ...stepAt(stop),
    ...at(journey, 'service'),
    name: 'Rules',
    sentence: say`${rules} on ${stop.actor.machine ?? ''} picked ${choice}${choiceReason(journey, stop)}.`,
    evidence: ruleTable(chain, pods),
    note: actIn(stop.hops, 'masquerades')
      ? 'The node becomes the sender (SNAT), so the reply returns through it.'
      : RULES_NOTE,
  };
}

function choiceReason({ call: { service, entry } }: Journey, stop: Stop): string {
  if (actIn(stop.hops, 'affinity')) return ', because sessionAffinity keeps this client on its pod';
  if (service?.localPolicy) return `, because ${service.localPolicy} is Local`;
  return entry?.kind === 'node address' ? '. A node port is open on every node' : '';
}

function forwardReason(stop: Stop): string {
  if (actIn(stop.hops, 'picksNode')?.isLocal) return ', which has a ready pod, as externalTrafficPolicy Local demands';
  if (actIn(stop.hops, 'bgp')) return ', which announces the address over BGP';
  if (actIn(stop.hops, 'arp')?.isService) return ', whose MetalLB speaker answers ARP for the address';
  const mapped = actIn(stop.hops, 'hostPort');
  return mapped ? `, which has hostPort ${mapped.hostPort}` : '';
}

function forwardStep(stop: Stop, { actor }: Stop): StepDraft {
  const { text = '', destination = '' } = stop.hops.at(-1) ?? {};
  const { count = 0 } = actIn(stop.hops, 'picksNode') ?? {};
  const choice = count > 1 && `one of ${count} nodes`;
  const place =
    actor.machine === undefined
      ? 'out of the cluster'
      : actor.machine === stop.actor.machine
        ? 'to the pod'
        : `to ${actor.machine}`;
  return {
    ...stepAt(stop),
    sentence: say`${placeName(stop.actor)} forwarded the request ${place}${forwardReason(stop)}.`,
    evidence: {
      cells: [
        choice ? cell('Picked', `${actor.machine}, ${choice}`) : cell('How', brief(text, 90)),
        cell('Sends to', code(destination)),
      ],
    },
    note: stop.actor.part === 'balancer' ? 'It knows only the nodes, not the pods.' : undefined,
  };
}
