// The words of a sequence diagram: names of actors, elapsed times, and the sentences for screen readers.
import { counted } from '../../base/text/phrases.ts';
import type { Actor, Flow, FlowStep, Message } from '../flow-types.ts';
import { PARTS } from '../part-table.ts';

export const TRUNCATED_TEXT = 'Some messages are missing: they are too old, or there are too many.';

const TEMPLATE_HASH = /-[4-9bcdf]{6,10}(?=-\w{5}$)/;
const KIND_NAMES = { request: 'request', reply: 'reply', watch: 'watch event', traffic: 'traffic' } as const;

/** Undefined if the actor has only the name of its kind. */
export function ownName({ part, name, pod }: Actor): string | undefined {
  return name ?? (part === 'pod' ? pod?.slice(pod.lastIndexOf('/') + 1).replace(TEMPLATE_HASH, '-…') : undefined);
}

export function actorText(actor: Actor): string {
  return `${ownName(actor) ?? PARTS[actor.part].names[0]}${actor.machine === undefined ? '' : ` on ${actor.machine}`}`;
}

/** At most three digits, so that the column of times stays narrow. */
export function elapsedText(us: number): string {
  const seconds = Math.max(0, us) / 1_000_000;
  if (seconds < 0.0995) return `${Math.round(seconds * 1000)} ms`;
  if (seconds < 999.5) return `${seconds.toFixed(seconds < 9.995 ? 2 : seconds < 99.95 ? 1 : 0)} s`;
  return seconds < 5970 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3600)} h`;
}

export function summaryText({ steps, startUs }: Flow, everyMessage: readonly Message[] | undefined): string {
  const endUs = (everyMessage ?? steps.flatMap(({ messages }) => messages)).reduce(
    (end, { timeUs }) => Math.max(end, timeUs),
    steps.at(-1)?.atUs ?? startUs,
  );
  return `${everyMessage ? counted(everyMessage.length, 'message') : counted(steps.length, 'step')} in ${elapsedText(endUs - startUs)}`;
}

export function messageText({ kind, from, to, labels, revision, isFailed, timeUs }: Message, startUs: number): string {
  const [sender, receiver] = [actorText(from), actorText(to)];
  const route = sender === receiver ? sender : `${KIND_NAMES[kind]} from ${sender} to ${receiver}`;
  const result = isFailed ? ' (failed)' : revision === undefined ? '' : ` (revision ${revision})`;
  return `At ${elapsedText(timeUs - startUs)}, ${route}: ${labels[0] ?? ''}${result}.`;
}

export function sentenceText(sentence: FlowStep['sentence']): string {
  return sentence
    .map((piece) => (typeof piece === 'string' ? piece : 'strong' in piece ? piece.strong : piece.code))
    .join('');
}

export function stepText({ number, sentence, messages }: FlowStep, startUs: number): string {
  return [`Step ${number}.`, sentenceText(sentence), ...messages.map((message) => messageText(message, startUs))].join(
    ' ',
  );
}
