// The story of an open box: its point, or the current step of a replay that has opened it.
import type { FlowStep } from '../../lab-cluster/pictures/flow-types.ts';
import { badgeOf } from '../../lab-cluster/pictures/inside/badge.ts';
import type { Box } from '../../lab-cluster/pictures/inside/box.ts';
import type { CardAction } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { Story } from '../frame/story.ts';
import type { Offer } from '../store/caption.ts';
import { OUTCOME } from '../store/facts.ts';
import { markedText, plainText } from '../store/steps.ts';
import { currentStep, shownFlow } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';
import { levelOf } from '../store/levels.ts';

const tones = { plain: 'plain', assumed: 'plain', waiting: 'waiting', bad: 'bad' } as const;
const states = { assumed: 'assumed', waiting: 'waiting', bad: 'failing' } as const;

export function boxStory(view: ViewState, box: Box): Story {
  const { point, title } = box;
  const { icon, ink } = badgeOf(point);
  if (levelOf(view, 'box')?.isMissing === true) {
    const sentence = markedText(['The cluster has no record of ', { strong: title }, ' at this moment.']);
    return {
      tone: 'plain',
      sign: { hexagon: icon, ink: 'edge' },
      sentence,
      note: 'Move the handle, or go back.',
      offers: [],
    };
  }
  const step = replayedStep(view);
  if (step !== undefined) return { ...stepStory(view, step), offers: whatIfOffers(box) };
  return {
    tone: tones[point.tone],
    sign: point.tone === 'plain' ? { hexagon: icon, ink } : { state: states[point.tone] },
    sentence: markedText(point.sentence),
    evidence: { cells: point.note === '' ? [] : [{ title: '', value: [point.note] }] },
    offers: [...actionsOf(view, box).map((cardAction) => offerOf(cardAction)), ...whatIfOffers(box)],
  };
}

export function replayedStep(view: ViewState): FlowStep | undefined {
  const object = shownFlow(view)?.workload?.object;
  return object !== undefined && object === levelOf(view, 'box')?.box?.address.name ? currentStep(view) : undefined;
}

/** The step with which the replay begins also says how the action ended. */
function stepStory(view: ViewState, step: FlowStep): Omit<Story, 'offers'> {
  const flow = shownFlow(view);
  const lead = step.number === flow?.workload?.firstStep ? flow.headline : undefined;
  return {
    tone: step.isFailed ? 'bad' : 'action',
    sign: { step: step.number, from: step.number, of: flow?.steps.length ?? 0 },
    sentence: markedText(step.sentence),
    caveat: step.caveat ?? lead?.caveat,
    evidence: lead ? { cells: [{ title: OUTCOME, value: [plainText(lead.sentence)] }] } : step.evidence,
    note: step.note,
  };
}

/** The past cannot be changed. */
function actionsOf({ goal }: ViewState, { kind, point }: Box): readonly CardAction[] {
  if (kind === 'container') return [];
  return point.cardActions.filter((action) => goal.at === 'live' || 'open' in action || 'describeImage' in action);
}

function offerOf(cardAction: CardAction): Offer {
  const { label, effect = label } = cardAction;
  return { label, tooltip: effect, do: 'cardAction', action: cardAction };
}

function whatIfOffers(box: Box): readonly Offer[] {
  const hasFields = box.kind === 'pod' || (box.kind === 'workload' && box.object !== box.autoscaler);
  return hasFields
    ? [
        {
          label: 'What if…',
          tooltip: 'Run this again on a copy, with one field changed',
          do: 'whatIf',
          action: 'choose',
        },
      ]
    : [];
}
