// Decides whether a replay shows its routine first steps as one. Going to one of the hidden steps unfolds them.
import type { Flow, FlowStep } from '../../lab-cluster/pictures/flow-types.ts';
import type { ViewData } from './view-data.ts';

type View = Pick<ViewData, 'lesson' | 'unfolded'>;

/** The sample and the lessons that introduce the components follow a request step by step. */
export function teachesOpening({ lesson }: View, flow: Flow): boolean {
  return flow.isSample === true || lesson?.taught !== undefined;
}

/** Undefined if each step is shown by itself. */
export function shownOpening(view: View, flow: Flow | undefined): FlowStep | undefined {
  return flow === undefined || view.unfolded === flow.root || teachesOpening(view, flow) ? undefined : flow.opening;
}

export function firstStep(view: View, flow: Flow | undefined): number {
  return shownOpening(view, flow)?.number ?? 1;
}

/**
 * The headline, on the step with which the replay of an action begins. Once the user has unfolded the opening, its
 * steps get the room.
 */
export function leadOf(view: View, flow: Flow | undefined, step: number): Flow['headline'] {
  if (flow?.kind !== 'action' || flow.steps.length === 1 || teachesOpening(view, flow) || view.unfolded === flow.root)
    return undefined;
  return step === firstStep(view, flow) ? flow.headline : undefined;
}
