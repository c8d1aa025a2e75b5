// Derives the numbered steps of a packet from its walk.
import type { Flow } from '../../../../clients/drawing/flow-types.ts';
import type { PacketWalk } from '../../../../components/network/packet-walk-types.ts';
import type { LoggedRequest } from '../../../../components/network/request-log.ts';
import { numbered } from '../action-flow.ts';
import type { FlowSource } from '../flow-source.ts';
import { nameOf } from '../wording.ts';
import { answerSteps, lossStep } from './answer-steps.ts';
import { journeyOf } from './journey.ts';
import { lookupStep, wayOut } from './way-out.ts';

export function packetFlow(source: FlowSource, walk: PacketWalk, request: LoggedRequest | undefined): Flow {
  const journey = journeyOf(source, walk, request);
  const end = walk.outcome === 'answered' ? answerSteps(journey) : [lossStep(journey)];
  const steps = numbered([...lookupStep(journey), ...wayOut(journey), ...end]);
  const cause = source.span(source.span(walk.span)?.cause ?? 0);
  const [, target] = /^Request to (?:Service |pod )?(\S+)/.exec(walk.title) ?? [];
  return {
    kind: 'packet',
    root: cause?.kind === 'input' ? cause.id : walk.span,
    title: target === undefined ? 'a request' : `a request to ${nameOf(request?.choice?.route?.key ?? target)}`,
    startUs: (journey.lookup ?? journey.sender).timeUs,
    steps,
    everyMessage: steps.flatMap(({ number, messages }) => messages.map((message) => ({ ...message, step: number }))),
    isTruncated: false,
  };
}
