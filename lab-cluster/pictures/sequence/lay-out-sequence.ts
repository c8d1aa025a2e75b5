// Places the lanes and rows of a sequence diagram. It never sees the current step, so stepping moves nothing.
import type { Flow, FlowStep, Message } from '../flow-types.ts';
import type { Measure } from '../layout-types.ts';
import { type Run, wrapped } from '../paint/words.ts';
import { isStored, type Lanes, placeLanes } from './lanes.ts';
import { elapsedText, sentenceText } from './texts.ts';

/** What the user can select: a step with its messages, or one of all messages. */
export interface Band {
  /** 0 for a message outside the numbered steps. */
  readonly number: number;
  readonly span: number;
  /** Absent while every message is shown. */
  readonly step?: FlowStep;
  readonly messages: readonly Message[];
  /** The sentence of the step, above its messages. A step without messages always has it. */
  readonly lines: readonly (readonly Run[])[];
  /** From the top of the first band. */
  readonly y: number;
  readonly height: number;
}

export interface SequenceLayout {
  readonly flow: Flow;
  readonly isUnfolded: boolean;
  readonly measure: Measure;
  readonly width: number;
  readonly lanes: Lanes;
  readonly bands: readonly Band[];
  /** The right edge of the column of times. */
  readonly timeRight: number;
  readonly rowHeight: number;
  /** A part of the head. 0 in a low room. */
  readonly titleHeight: number;
  readonly headHeight: number;
  readonly bodyHeight: number;
  readonly footHeight: number;
}

export interface SequenceWish {
  readonly width: number;
  /** The rows stretch or shrink towards it, within their limits. */
  readonly height: number;
  readonly measure: Measure;
  readonly showsEveryMessage?: boolean | undefined;
  /** For a diagram without a card beside it. */
  readonly showsSentences?: boolean;
}

export const LINE_HEIGHT = 15;
const MAX_LINES = 12;
const MIN_ROW = 19;
const MAX_ROW = 32;
/** The smallest target for a pointer. */
const MIN_BAND = 24;
const TITLE_FROM = 600;

export function layOutSequence(
  flow: Flow,
  { width, height, measure, showsEveryMessage, showsSentences }: SequenceWish,
): SequenceLayout {
  const every = showsEveryMessage === true ? flow.everyMessage : undefined;
  const plain: readonly Omit<Band, 'y' | 'height' | 'lines'>[] =
    every?.map((message) => ({ number: message.step, span: message.span, messages: [message] })) ??
    flow.steps.map((step) => ({ number: step.number, span: step.span, step, messages: step.messages }));
  const messages = every ?? flow.steps.flatMap(messagesOf);
  const widest = (texts: readonly string[], face: 'regular' | 'strong'): number =>
    Math.ceil([...new Set(texts)].reduce((most, text) => Math.max(most, measure(text, 11, face)), 0));
  const times = messages.map(({ timeUs }) => elapsedText(timeUs - flow.startUs));
  const revisions = messages.filter(isStored).map(({ revision }) => `rev ${revision}`);
  const timeRight = 31 + widest(times, 'strong');
  const drawn = plain.flatMap((group) => group.messages);
  const lanes = placeLanes(flow.kind, drawn.length > 0 ? drawn : messages, {
    left: timeRight + 9,
    width,
    revisionWidth: widest(revisions, 'regular') + 11,
    measure,
  });
  const groups = plain.map((group) => {
    const { step } = group;
    if (step === undefined || !(showsSentences || step.isVerdict || step.messages.length === 0))
      return { ...group, lines: [] };
    const run: Run = {
      text: sentenceText(step.sentence),
      size: 11,
      face: 'strong',
      ink: step.isFailed ? 'badText' : 'text',
    };
    return { ...group, lines: wrapped(measure, run, Math.min(width, lanes.width) - timeRight - 26, MAX_LINES) };
  });
  const titleHeight = height >= TITLE_FROM ? 40 : 0;
  const headHeight = titleHeight + (lanes.isStaggered ? 85 : 60);
  const footHeight = flow.isTruncated ? 42 : 24;
  const heightOf = ({ messages: rows, lines }: Pick<Band, 'messages' | 'lines'>, row: number): number =>
    Math.max(MIN_BAND, rows.length * row + linesHeight(lines) + Math.floor((row - MIN_ROW) * 0.7) + 2);
  const total = (row: number): number => groups.reduce((sum, group) => sum + heightOf(group, row), 0);
  const room = height - headHeight - footHeight;
  // A diagram that scrolls anyway gains nothing from the tightest rows.
  let rowHeight = every !== undefined || total(MIN_ROW) > room ? MIN_ROW + 2 : MIN_ROW;
  while (every === undefined && rowHeight < MAX_ROW && total(rowHeight + 1) <= room) rowHeight++;
  let bodyHeight = 0;
  const bands = groups.map((group): Band => {
    const band = { ...group, y: bodyHeight, height: heightOf(group, rowHeight) };
    bodyHeight += band.height;
    return band;
  });
  const heights = { rowHeight, titleHeight, headHeight, bodyHeight, footHeight };
  return { flow, isUnfolded: every !== undefined, measure, width: lanes.width, lanes, bands, timeRight, ...heights };
}

export function linesHeight({ length }: Band['lines']): number {
  return length === 0 ? 0 : length * LINE_HEIGHT + 6;
}

/** A step without messages still needs room for its time, and a diagram needs one lane. */
function messagesOf({ messages, span, atUs, actors: [actor] }: FlowStep): readonly Message[] {
  return messages.length > 0 ? messages : [{ span, timeUs: atUs, kind: 'request', from: actor, to: actor, labels: [] }];
}
