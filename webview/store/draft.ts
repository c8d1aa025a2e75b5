// Says when the draft of the user's edits is in the picture, and when the card tells of it.
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import { NO_CLUSTER } from '../../lab-cluster/pictures/draft/with-draft.ts';
import { noticesOf } from '../stories/notices/notices.ts';
import type { DraftSubject } from '../subjects/draft.ts';
import { cardOf, shownApplication } from './application.ts';
import { draftDiagram } from './draft-diagram.ts';
import { needsDiagram } from './tabs.ts';
import { isPast, type ViewData } from './view-data.ts';
import type { ViewState } from './view-state.ts';

export const wholeDraft: DraftSubject = { kind: 'draft', problem: 0, selected: '' };

export function hasCluster({ lab, hasPicture }: ViewData): boolean {
  return lab?.phase === 'running' && hasPicture;
}

/**
 * Only the present can be edited, and a report or a request has a picture of its own. A saved cluster, or one that is
 * starting, may already have the objects, so there only Preview Application draws them.
 */
export function showsDraft(view: ViewState): boolean {
  const { draft, subject, lab, levels } = view;
  if (draft === undefined || !needsDiagram(view) || isPast(view)) return false;
  if (!hasCluster(view))
    return draft.isRequested === true || (lab === null && !view.isClusterSaved && !view.isClusterExpected);
  const { kind } = 'scene' in subject ? subject.scene : subject;
  return (kind === 'cluster-now' || kind === 'draft') && levels.every((level) => level.kind === 'legend');
}

/** What the Application picture draws. Undefined until the cluster's diagram has arrived. */
export function drawnDiagram(view: ViewState): Diagram | undefined {
  const live = shownApplication(view)?.diagram;
  const isWaiting = live === undefined && hasCluster(view);
  return showsDraft(view) && !isWaiting ? draftDiagram(view) : live;
}

/** Whether the picture on screen differs from the cluster. */
export function showsEdits(view: ViewState): boolean {
  return showsDraft(view) && drawnDiagram(view) !== shownApplication(view)?.diagram;
}

/** Whether the picture has this object only because of the draft. */
export function isOnlyInDraft(view: ViewState, object: string): boolean {
  const drawn = showsDraft(view) ? drawnDiagram(view) : undefined;
  const card = drawn && cardOf(drawn, object);
  if (card === undefined) return false;
  const isNewTag = card.tags.some(({ key, draft }) => key === object && draft === 'added');
  return (
    isNewTag ||
    card.presence === 'planned' ||
    cardOf(shownApplication(view)?.diagram ?? NO_CLUSTER, object) === undefined
  );
}

/** Undefined unless the card tells of the draft. It also does so while there's nothing to say about the cluster. */
export function draftSubjectOf(view: ViewState): DraftSubject | undefined {
  const { subject, draft, lab } = view;
  if (draft === undefined) return undefined;
  if (subject.kind === 'draft') return subject;
  if (subject.kind === 'line' || !showsDraft(view)) return undefined;
  if (!hasCluster(view)) return wholeDraft;
  if (subject.kind !== 'cluster-now' || view.picture.construction !== undefined || noticesOf(view).length > 0)
    return undefined;
  const changesObject = draft.forecast?.objects.some(({ isNew }) => !isNew) === true;
  return !lab?.newest || (changesObject && isCalm(view)) ? wholeDraft : undefined;
}

function isCalm({ picture: { problems = [], pods } }: ViewState): boolean {
  return problems.length === 0 && [...pods.values()].every(({ ready, terminating }) => ready && !terminating);
}
