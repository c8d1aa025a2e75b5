// A replay in the box of a workload: its steps take over the card's sentence and the timeline's buttons.
import type { FlowStep } from '../../lab-cluster/pictures/flow-types.ts';
import type { Point } from '../../lab-cluster/pictures/inside/box-types.ts';
import { plainText } from '../store/steps.ts';
import { currentStep, shownFlow } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';

export function replayedStep(view: ViewState): FlowStep | undefined {
  const object = shownFlow(view)?.workload?.object;
  return object !== undefined && object === view.opened?.box?.address.name ? currentStep(view) : undefined;
}

/** The step with which the replay begins also has the headline of the action. */
export function withReplayedStep(view: ViewState, point: Point): Point {
  const [flow, step] = [shownFlow(view), replayedStep(view)];
  if (flow === undefined || step === undefined) return point;
  const lead = step.number === flow.workload?.firstStep ? flow.headline : undefined;
  const told = lead ? [`In the end: ${plainText(lead.sentence)}`, lead.caveat] : [step.caveat, step.note];
  return {
    tone: step.isFailed ? 'bad' : 'plain',
    badge: step.actors[0].part,
    sentence: step.sentence,
    note: [`Step ${step.number} of ${flow.steps.length}.`, ...told].filter(Boolean).join(' '),
    cardActions: [],
  };
}
