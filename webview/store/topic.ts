// Names what Explain is about. When that name changes, Explain closes.
import { shownRequest } from './shown-request.ts';
import { selectionOf, subjectKey } from './subject.ts';
import type { ViewState } from './view-state.ts';
import { isOpen, levelOf, shownComparison } from './levels.ts';

export function topicOf(state: ViewState): string {
  const box = levelOf(state, 'box')?.box?.address;
  // A box that hasn't arrived yet is not on screen.
  const levels = state.levels.map(({ kind }) => kind).filter((kind) => kind !== 'box');
  return JSON.stringify([
    levels,
    box?.kind,
    box?.name,
    shownComparison(state) === undefined,
    state.showsSequence,
    isOpen(state, 'film', 'trial') || subjectTopic(state),
  ]);
}

function subjectTopic(state: ViewState): unknown {
  const { subject, lab } = state;
  const selection = selectionOf(state);
  // A box stays the subject while the user moves through its time.
  if (levelOf(state, 'box')?.box !== undefined) return selection && { ...selection, scene: undefined };
  // The explanation of a request has all its stations.
  const request = selection === undefined ? shownRequest(state) : undefined;
  if (request !== undefined) return request.flow.root;
  if (subject.kind === 'cluster-past') return subject.timeUs;
  // The card tells of the user's newest action.
  return subject.kind === 'cluster-now' ? [subject.problem, subjectKey(state), lab?.newest] : subjectKey(state);
}
