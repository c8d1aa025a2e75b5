// The present with the draft of the user's edits on top of it, whatever is on screen.
import type { Diagram, Problem } from '../../lab-cluster/pictures/diagram-types.ts';
import { NO_CLUSTER, withDraft } from '../../lab-cluster/pictures/draft/with-draft.ts';
import { knownApplication } from './application.ts';
import { memo } from './memo.ts';
import type { ViewData } from './view-data.ts';

const overlaid = memo(withDraft);

/** Undefined without a draft. */
export function draftDiagram(view: ViewData): Diagram | undefined {
  return view.draft && overlaid(knownApplication(view)?.diagram ?? NO_CLUSTER, view.draft);
}

export function plannedProblems(view: ViewData): readonly Problem[] {
  return draftDiagram(view)?.problems.filter(({ isPlanned }) => isPlanned) ?? [];
}
