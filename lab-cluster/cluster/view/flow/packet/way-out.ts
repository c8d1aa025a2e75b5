// The steps that bring a packet to its server: the DNS lookup, the sender, the load balancer, and the rules of a node.
import type { StepDraft } from '../card.ts';
import { podAt, ruleTable } from '../rule-table.ts';
import { brief, cell, code, nameOf, say, strong } from '../wording.ts';
import { CORE_DNS, type Journey, placeName, type Stop, stepAt, traffic } from './journey.ts';

export function lookupStep({ sender, lookup, request }: Journey): readonly StepDraft[] {
  // A program resolves the name before it connects, and that query has no span of its own.
  const isResolved = request?.from.kind === 'pod' && request.host.includes('.svc.') && request.address !== '';
  const [, name, address] = isResolved ? ['', request.host, request.address] : (/^(\S+) is (\S+)$/.exec(lookup?.hops[0]?.text ?? '') ?? []);
  if (name === undefined || address === undefined) return [];
  const server = lookup ?? { ...sender, actor: CORE_DNS };
  return [
    {
      ...stepAt(server),
      actors: [CORE_DNS, sender.actor],
      sentence: say`${strong('CoreDNS')} told the ${sender.actor.pod ? 'pod' : 'node'} the address of ${name.split('.')[0] ?? name}.`,
      evidence: { cells: [cell('Name', code(name)), cell('Address', code(address))] },
      note: 'CoreDNS only resolves the name. The request does not pass through it.',
      messages: [
        traffic(sender, server, `look up ${name}`, 'look up'),
        { ...traffic(server, { ...server, actor: sender.actor }, address), kind: 'reply' },
      ],
    },
  ];
}

export function wayOut(journey: Journey): readonly StepDraft[] {
  const { walk, sender, out, routers, pods } = journey;
  const [sent] = sender.hops;
  if (sent === undefined) return [];
  const [, service] = /^Request to Service (\S+)/.exec(walk.title) ?? [];
  const route = routers.slice(0, 1).map(({ actor, hops }) => cell(`Route on ${actor.machine}`, brief(hops.at(-1)?.text ?? '', 72)));
  const steps: StepDraft[] = [
    {
      ...stepAt(sender),
      sentence: say`${placeName(sender.actor)} sent a request to ${service ? `Service ${nameOf(service)}` : sent.destination}.`,
      evidence: { cells: [cell('From', code(sent.source)), cell('To', code(sent.destination)), ...route] },
      note: route.length > 0 ? 'The node only routes it. No kube-proxy rule applies to this address.' : undefined,
      messages: out.slice(0, 1).map((next) => traffic(sender, next, `request to ${sent.destination}`, 'request')),
    },
  ];
  const chooser = walk.chain && out.findLast(({ hops }) => hops.some(({ title }) => title === walk.chain?.chain || title === 'IPVS'));
  for (const [index, stop] of out.entries()) {
    const next = out[index + 1];
    const messages = next ? [traffic(stop, next, `forward to ${stop.hops.at(-1)?.destination}`, 'forward')] : [];
    if (walk.chain && stop === chooser) {
      const endpoint = walk.chain.rows.find(({ chosen }) => chosen)?.endpoint ?? '';
      const node = podAt(pods, endpoint)?.spec.nodeName;
      const choice = node === undefined ? endpoint : `a pod on ${node === stop.actor.machine ? 'the same node' : node}`;
      const sentence = say`${strong('kube-proxy’s rules')} on ${stop.actor.machine ?? ''} picked ${choice}.`;
      steps.push({ ...stepAt(stop), name: 'Rules', sentence, evidence: ruleTable(walk.chain, pods), messages });
    } else if (next !== undefined) steps.push({ ...forwardStep(stop, next), messages });
  }
  return steps;
}

function forwardStep(stop: Stop, { actor }: Stop): StepDraft {
  const { text = '', destination = '' } = stop.hops.at(-1) ?? {};
  const [choice] = /one of \d+ [\w ]+/.exec(text) ?? [];
  const place =
    actor.machine === undefined ? 'out of the cluster' : actor.machine === stop.actor.machine ? 'to the pod' : `to ${actor.machine}`;
  return {
    ...stepAt(stop),
    sentence: say`${placeName(stop.actor)} forwarded it ${place}.`,
    evidence: {
      cells: [choice ? cell('Picked', `${actor.machine}, ${choice}`) : cell('How', brief(text, 90)), cell('Sends to', code(destination))],
    },
    note: stop.actor.part === 'balancer' ? 'It knows only the nodes, not the pods.' : undefined,
  };
}
