// The steps of one call: one for each of its stations, or one for them all.
import type { EvidenceCell } from '../../../pictures/flow-types.ts';
import type { StepDraft } from '../step-rule.ts';
import { ownCalls, withoutSecrets } from '../path/call-facts.ts';
import { hasFailed } from '../path/request-path.ts';
import { brief, cell, code, distinct, nameOf, say, strong } from '../wording.ts';
import { lossStep, serverActivity, serverStep } from './answer-steps.ts';
import { type Journey, placeName, stepAt } from './journey.ts';
import { lookupStep } from './lookup-steps.ts';
import { RULES_NOTE, sendWords, wayOut } from './way-out.ts';

export function stationSteps(journey: Journey): readonly StepDraft[] {
  const { way, walk } = journey.facts;
  const lookup = lookupStep(journey);
  if (lookup !== undefined && way.length === 0) return [lookup];
  return [
    ...(lookup ? [lookup] : []),
    ...wayOut(journey, walk.outcome === 'answered' ? serverStep(journey) : lossStep(journey)),
  ];
}

export function connectionStep(journey: Journey): StepDraft {
  const { call, number, sender } = journey;
  const stations = stationSteps(journey);
  const last = stations.at(-1) ?? lossStep(journey);
  const { assumedFrom } = call;
  return {
    ...stepAt(sender),
    spans: distinct(stations.flatMap(({ spans }) => spans)),
    atUs: last.atUs,
    actors: last.actors,
    name: brief(call.name, 20),
    place: { call: number },
    ...connectionWords(journey, last),
    evidence: { cells: connectionCells(journey) },
    messages: stations.flatMap(({ messages }) => messages),
    objects: distinct([...last.objects, ...(call.service ? [call.service.object] : [])]),
    ...(assumedFrom === undefined
      ? last.isFailed && { isFailed: true }
      : { caveat: `The image is unknown. Only its variable ${assumedFrom} suggests this call.` }),
  };
}

function connectionWords(journey: Journey, last: StepDraft): Pick<StepDraft, 'sentence' | 'note'> {
  const { call, facts, sender } = journey;
  const caller = placeName(sender.actor);
  const target = call.service ? `Service ${nameOf(call.service.object)}` : call.name;
  if (call.assumedFrom !== undefined)
    return { sentence: say`${caller} is assumed to call ${target}. ${last.sentence}` };
  const isProxied = facts.parent?.request.choice !== undefined && call.service === undefined;
  if (call.route !== undefined || facts.walk.outcome !== 'answered')
    return { sentence: last.sentence, note: last.note };
  const pod = call.pods.find(({ role }) => role === 'chosen');
  const server = strong(nameOf(pod?.object ?? call.host?.name ?? call.name));
  const ending = ownCalls(facts).length === 0 || last.isFailed ? `, which ${serverActivity(journey)}` : '';
  if (isProxied)
    return {
      sentence: say`The proxy picked ${server}${ending}.`,
      note: 'It connects straight to the pod, without kube-proxy’s rules.',
    };
  if (call.service !== undefined && !call.isReused)
    return { sentence: say`The rules of ${strong(target)} picked ${server}${ending}.`, note: RULES_NOTE };
  const sent = sendWords(journey, `called ${call.lookup?.asked ?? target} directly`);
  return { ...sent, sentence: ending === '' ? sent.sentence : say`${sent.sentence} ${last.sentence}` };
}

function connectionCells({
  call: { lookup, packet, egress, ingress, answer },
  facts,
}: Journey): readonly EvidenceCell[] {
  const cells: EvidenceCell[] = [];
  const asked = facts.request.choice?.asked;
  if (asked) cells.push(cell('Asked for', code(brief(withoutSecrets(facts, asked.host + asked.path), 48))));
  else if (lookup) cells.push(cell('DNS', code(`${lookup.asked} = ${lookup.addresses[0] ?? 'no address'}`)));
  if (packet) cells.push(cell('To', code(distinct([packet.before.to, packet.after.to]).join(' → '))));
  const gate = ingress ?? egress;
  if (gate) cells.push(cell('NetworkPolicy', `${gate.policies.map(nameOf).join(', ')}: ${gate.result}`));
  return [...cells, cell('Answer', answer.status ?? answer.kind, hasFailed(answer) ? 'failed' : undefined)];
}
