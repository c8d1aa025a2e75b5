// The parts of the cluster's explanation in the same order for every subject: causes, role and command, and then tables
// and changes.
import { nothing } from 'lit';
import type { Explanation, Reason } from '../../lab-cluster/index.ts';
import type { UserActions } from '../store/user-actions.ts';
import type { ViewData } from '../store/view-data.ts';
import { progress } from '../theme/toolkit.ts';
import { assumedPart } from './assumed-part.ts';
import {
  causePart,
  commandPart,
  diffPart,
  nextPart,
  type Part,
  pipelinePart,
  reasonsPart,
  rolePart,
} from './inspector-parts.ts';
import { chainPart, schedulerPart } from './inspector-tables.ts';
import { isolationParts } from './isolation-part.ts';

interface ExplainedOptions {
  readonly explanation: Explanation | undefined;
  readonly actions: UserActions;
  readonly width: number;
}

/** `own` are the subject's own parts. With `isTrouble`, the causes have the colours of a problem. */
export function explainedColumns(
  { analogy }: ViewData,
  { explanation, actions, width }: ExplainedOptions,
  own: readonly Part[] = [],
  isTrouble = false,
): readonly [readonly Part[], readonly Part[]] {
  if (explanation === undefined) {
    return [own, []];
  }
  const { scheduler, chain, isolation, pipeline, reasons, diff, command, why, assumed } = explanation;
  const open = ({ text, span, object }: Reason) => {
    if (object !== undefined) actions.selectObject(object);
    else if (span > 0) actions.selectCause(span, text);
    else actions.showRequests(explanation.title);
  };
  const assumption = assumedPart(assumed?.texts, assumed?.next);
  const history = reasonsPart(reasons, isTrouble, open);
  const asked = commandPart(command, actions.copy);
  const placement = schedulerPart(scheduler, width < 340 ? 'narrow' : 'wide');
  const role = rolePart(explanation, analogy, actions.setAnalogy);
  const raw = [placement, chainPart(chain), ...isolationParts(isolation), pipelinePart(pipeline), diffPart(diff)];
  if (why === undefined) return [[assumption, causePart(reasons, open), ...own, history, role, asked], raw];
  // A problem opens with its cause and its repair.
  return [[causePart(reasons, open), nextPart(why.next), ...own, assumption, history, role, asked], raw];
}

/** For subjects that have little to show before the cluster has answered. */
export function waitingPart(isWaiting: boolean): Part {
  return isWaiting ? progress('Asking the cluster') : nothing;
}
