// Tells the path of a request as numbered steps: one for each connection, or the stations of a single one.
import type { Flow, Message } from '../../../pictures/flow-types.ts';
import { numbered } from '../action-flow.ts';
import type { StepDraft } from '../step-rule.ts';
import type { CallFacts } from '../path/call-facts.ts';
import { actionOf, type RequestFacts, requestPath, targetName } from '../path/request-path.ts';
import { wayBack } from './answer-steps.ts';
import { connectionStep, stationSteps } from './call-steps.ts';
import { type Journey, journeyOf } from './journey.ts';
import { verdictStep } from './verdict-step.ts';
import { requestHeadline } from './request-headline.ts';

/** `assumed`: what the simulation assumes about a pod that answered. */
export function packetFlow(facts: RequestFacts, root: number, assumed: string | undefined): Flow {
  const path = requestPath(facts);
  const journeys = facts.calls.map((call, number) => journeyOf(call, path.calls[number] ?? path.calls[0], number));
  const [first, ...later] = journeys as [Journey, ...Journey[]];
  const isSingle = later.every(({ call }) => call.assumedFrom !== undefined);
  const withReplies = (step: StepDraft, last: Journey): StepDraft => ({
    ...step,
    messages: [...step.messages, ...repliesAfter(last, journeys)],
  });
  const way = journeys.flatMap((journey) => {
    if (journey === first && isSingle) return stationSteps(journey);
    return journey === journeys.at(-1) ? connectionStep(journey) : withReplies(connectionStep(journey), journey);
  });
  const verdict = verdictStep(first, path, facts.record, assumed);
  const steps = numbered([...way, withReplies(verdict, later.at(-1) ?? first)]);
  const messages = steps.flatMap((step) => step.messages.map((message) => ({ ...message, step: step.number })));
  return {
    kind: 'packet',
    root,
    title: `a ${actionOf(facts.record).toLowerCase()} ${targetName(first.call)}`,
    startUs: (first.lookup ?? first.sender).timeUs,
    headline: requestHeadline(path, verdict),
    steps,
    path,
    everyMessage: messages.sort((one, other) => one.timeUs - other.timeUs),
    isTruncated: false,
  };
}

/**
 * The answers that climb back before the next call begins: that of this call, and of each caller that has no further
 * one.
 */
function repliesAfter(last: Journey, journeys: readonly Journey[]): readonly Message[] {
  const stillOpen = journeys[last.number + 1]?.facts.parent;
  const replies: Message[] = [];
  let timeUs = 0;
  for (let call: CallFacts | undefined = last.facts; call !== undefined && call !== stillOpen; call = call.parent) {
    timeUs = Math.max(timeUs, call.request.result?.endUs ?? 0);
    replies.push(...wayBack(journeys.find(({ facts }) => facts === call) ?? last, timeUs));
  }
  return replies;
}
