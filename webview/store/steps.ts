// Reads the numbered steps of an action or a packet.
import type { Actor, Flow, FlowStep, Message, Phrase } from '../../lab-cluster/pictures/flow-types.ts';
import type { PacketWalk } from '../../lab-cluster/index.ts';
import type { ViewData } from './view-data.ts';
import { PARTS } from '../../lab-cluster/pictures/part-table.ts';
import type { PathPlace } from '../../lab-cluster/pictures/request/request-types.ts';

/** A packet brings its own steps. */
export function flowFor(walk: PacketWalk | undefined, view: Pick<ViewData, 'flow'>): Flow | undefined {
  return walk === undefined ? view.flow : walk.flow;
}

/** Of a request: the step at which it died, or else its answer. */
export function decidingStep(flow: Flow): FlowStep | undefined {
  const failure = flow.path?.failure;
  const failed = flow.steps.slice(0, -1).findLast(({ isFailed, place }) => isFailed && place?.call === failure?.call);
  return (failure && (failed ?? stepAt(flow, failure))) ?? flow.steps.at(-1);
}

/** The step of that station, or else one of its connection. */
export function stepAt({ steps }: Flow, { call, station }: PathPlace): FlowStep | undefined {
  const own = steps.filter(({ place }) => place?.call === call);
  const before = own.filter(({ place }) => place?.station !== 'answer');
  return (
    own.find(({ place }) => place?.station === station) ?? before.find(({ isFailed }) => isFailed) ?? before.at(-1)
  );
}

export function plainText(phrase: Phrase): string {
  return phrase
    .map((piece) => (typeof piece === 'string' ? piece : 'code' in piece ? piece.code : piece.strong))
    .join('');
}

/**
 * The form of an answer's text: names stand between two asterisks. A word joiner keeps the user's own asterisks from
 * marking anything.
 */
export function markedText(phrase: Phrase): string {
  const marked = phrase.map((piece) => {
    const text = plainText([piece]).replace(/\*/g, '\u2060*\u2060');
    return typeof piece === 'string' ? text : 'code' in piece ? `\`${text}\`` : `**${text}**`;
  });
  return marked.join('');
}

export function messageText({ from, to, labels }: Message): string {
  const nameOf = ({ name, part }: Actor) => name ?? PARTS[part].names[0];
  return markedText([
    { strong: nameOf(from) },
    nameOf(from) === nameOf(to) ? '' : ` to ${nameOf(to)}`,
    `: ${labels[0] ?? 'a message'}`,
  ]);
}
