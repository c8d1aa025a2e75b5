// A step of a request. The picture shows the instant of its result, and the steps up to it.
import type { Micros, PacketWalk } from '../../lab-cluster/index.ts';
import { stepState } from '../../lab-cluster/pictures/legend/states.ts';
import { explainedColumns } from '../explanation/explained-columns.ts';
import { plainCaption } from '../store/caption.ts';
import { defineScene } from './subject-kind.ts';
import { factsPart } from '../explanation/inspector-parts.ts';
import { failurePart, packetColumns } from '../explanation/packet-part.ts';
import { flowFor, markedText, plainText } from '../store/steps.ts';
import type { ViewData } from '../store/view-data.ts';
import type { PathPlace } from '../../lab-cluster/pictures/request/request-types.ts';
import { leadOf, shownOpening, teachesOpening } from '../store/opening.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';

export interface StepSubject {
  readonly kind: 'step';
  /** From 1. */
  readonly number: number;
  /** The instant that the picture shows. */
  readonly timeUs: Micros;
  /** The packet that the steps belong to. */
  readonly walk: PacketWalk | undefined;
  /** The user has opened this place of a request's path, which may have no step of its own. */
  readonly place?: PathPlace;
}

const tones = { failing: 'bad', waiting: 'waiting', none: '' } as const;

export const step = defineScene<StepSubject>({
  kind: 'step',
  picture: ({ number, timeUs, walk }) => ({ at: { at: 'past', timeUs }, step: number, walk }),
  key: (subject, view) => `span ${stepOf(subject, view)?.span ?? 0}`,
  question(subject, view) {
    const shown = stepOf(subject, view);
    return shown === undefined || shown.span === 0 ? undefined : { span: shown.span };
  },
  caption(subject, view) {
    const { number } = subject;
    const [flow, shown] = [flowFor(subject.walk, view), stepOf(subject, view)];
    if (flow === undefined || shown === undefined) return { ...plainCaption, icon: 'clock', text: `Step ${number}` };
    const routine = teachesOpening(view, flow) ? 0 : (flow.opening?.number ?? 0);
    const isFolded = shown === flow.opening;
    const lead = leadOf(view, flow, number);
    return {
      ...plainCaption,
      ...(lead && { lead }),
      ...(number <= routine && {
        offer: {
          label: isFolded ? 'Unfold' : 'Fold',
          tooltip: `Show steps 1 to ${routine} ${isFolded ? 'one by one' : 'as one'}`,
          do: 'toggleOpening',
        },
      }),
      icon: 'clock',
      tone: tones[stepState(shown) ?? 'none'],
      text: markedText(shown.sentence),
      step: { number, of: flow.steps.length, kind: flow.kind, ...(isFolded && { isFolded }) },
      evidence: isFolded ? { cells: [] } : shown.evidence,
      note: isFolded ? furtherChanges(flow) : shown.note,
      caveat: [shown.caveat, shown.pictureCaveat].filter(Boolean).join(' ') || undefined,
    };
  },
  explanation(subject, view, context) {
    const { walk } = subject;
    const cause = flowFor(walk, view)?.path?.failure?.cause;
    if (walk !== undefined) return packetColumns(walk, stepOf(subject, view), context.actions);
    return explainedColumns(view, context, [failurePart(cause, context.actions), factsPart(context.explanation)]);
  },
});

function furtherChanges({ changes = [] }: Flow): string {
  const further = changes.filter(({ isInHeadline }) => !isInHeadline).slice(0, 2);
  return further.map(({ sentence }) => plainText(sentence)).join(' ');
}

function stepOf({ number, walk }: StepSubject, view: ViewData) {
  const flow = flowFor(walk, view);
  const opening = shownOpening(view, flow);
  return opening?.number === number ? opening : flow?.steps[number - 1];
}
