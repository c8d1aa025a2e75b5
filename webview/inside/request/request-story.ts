// The story of a request: the sentence of its station, the two values that disagree, and what the user can send or fix.
import type { PacketOrder } from '../../../lab-cluster/index.ts';
import type { Flow, FlowStep } from '../../../lab-cluster/pictures/flow-types.ts';
import type { CitedField, RequestCause } from '../../../lab-cluster/pictures/request/cause-types.ts';
import { mismatchOf } from '../../../lab-cluster/pictures/request/connections.ts';
import type { Story } from '../../frame/story.ts';
import { type CardEvidence, type Cell, type Offer, remedyOffer } from '../../store/caption.ts';
import type { FieldLine } from '../../store/field-lines.ts';
import { ADVICE } from '../../store/facts.ts';
import { decidingStep, markedText } from '../../store/steps.ts';

const repeats = 10;

interface Extras {
  /** It helps where a request from outside cannot arrive. */
  readonly fromInside?: Offer | undefined;
  /** The file and line of the field to correct. */
  readonly line?: FieldLine | undefined;
}

export function requestStory(flow: Flow, step: FlowStep, extras: Extras = {}): Story {
  const cause = causeAt(flow, step);
  const { line } = extras;
  return {
    tone: toneOf(step, cause),
    sign: { step: step.number, from: step.number, of: flow.steps.length },
    sentence: markedText(cause?.apart?.own ?? cause?.sentence ?? step.sentence),
    caveat: step.caveat,
    evidence: cause === undefined ? step.evidence : causeEvidence(cause),
    source: cause && line && `${line.file}, line ${line.line}`,
    note: cause?.apart?.since ?? step.note,
    offers: offersOf(flow, extras),
  };
}

/** The step that failed and the last one show the cause. */
function causeAt(flow: Flow, step: FlowStep): RequestCause | undefined {
  return step === decidingStep(flow) || step === flow.steps.at(-1) ? flow.path?.failure?.cause : undefined;
}

function toneOf({ isFailed }: FlowStep, cause: RequestCause | undefined): Story['tone'] {
  if (cause !== undefined) return 'bad';
  return isFailed ? 'bad' : 'packet';
}

/** Two values stand side by side only if they should be equal. Otherwise the suspect stands above the advice. */
function causeEvidence(cause: RequestCause): CardEvidence {
  const pair = mismatchOf(cause);
  const suspect = cause.fields?.[0];
  const advice = cause.advice === undefined ? [] : [{ title: ADVICE, value: [cause.advice.text] }];
  // A policy may be right to drop a connection, so neither value is marked as the wrong one.
  if (pair !== undefined && cause.blames === 'policy') return { cells: pair.map((field) => fieldCell(field, 'plain')) };
  if (pair !== undefined) return { cells: [fieldCell(pair[0], 'wrong'), fieldCell(pair[1], 'right')] };
  return { cells: [...(suspect === undefined ? [] : [fieldCell(suspect, 'plain')]), ...advice] };
}

function fieldCell({ title, name, value }: CitedField, tone: 'wrong' | 'right' | 'plain'): Cell {
  return { title, value: [{ code: `${name}: ` }], highlight: { text: value, tone } };
}

/** They are the same at each step. */
function offersOf({ path }: Flow, { fromInside, line }: Extras): readonly Offer[] {
  const { fix, alternative, advice, fields = [] } = path?.failure?.cause ?? {};
  const offers: (Offer | undefined)[] = [
    advice?.remedy && remedyOffer(advice.remedy),
    fix && {
      label: line ? `Edit ${line.file}` : fix.label,
      tooltip: fix.label,
      do: 'showField',
      place: fix.place,
      purpose: 'edit',
    },
    alternative ? { label: alternative.label, do: 'sendRequest', order: alternative.order } : fromInside,
    ...repeatOffers(path?.again as PacketOrder | undefined),
    ...fields.map(
      ({ name, place }): Offer | undefined =>
        place && { label: `Show ${name} in the YAML`, do: 'showField', place, purpose: 'look' },
    ),
  ];
  return offers.filter((offer) => offer !== undefined);
}

function repeatOffers(again: PacketOrder | undefined): readonly Offer[] {
  if (again === undefined) return [];
  const { count: _count, ...once } = again;
  return [
    { label: 'Send again', do: 'sendRequest', order: once },
    { label: `Send ${repeats}`, do: 'sendRequest', order: { ...again, count: repeats } },
  ];
}
