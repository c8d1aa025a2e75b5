// Gives the card to the draft when the user edits a file, and takes it back when the draft is gone or overtaken.
import type { DraftNews } from '../protocol.ts';
import { isAtRest } from './at-rest.ts';
import { plannedProblems } from './draft-diagram.ts';
import { wholeDraft } from './draft.ts';
import { clusterNow, withScene, withSubject } from './reduce-subject.ts';
import { sceneOf } from './subject.ts';
import { mayReplayVisit } from './tabs.ts';
import type { ViewState } from './view-state.ts';

/** `state` already has the new draft. `news` is undefined if only the cluster has changed it. */
export function followingDraft(before: ViewState, state: ViewState, news: DraftNews | undefined): ViewState {
  if (state.draft === undefined) return withoutDraftScene(state);
  if (news === undefined) return state;
  // Opening a file takes the card from nothing that the user has chosen, and typing also from a selection.
  const isPlain = state.levels.length === 0 && ['cluster-now', 'draft'].includes(state.subject.kind);
  // A replay shows the past, where an edit couldn't be seen.
  const isReplay = state.levels.length === 0 && sceneOf(state.subject).kind === 'step';
  if (!(news.isTyped ? isAtRest(state) || isReplay : isPlain)) return state;
  const known = new Set(plannedProblems(before).map(({ key }) => key));
  const added = plannedProblems(state).findIndex(({ key }) => !known.has(key));
  const current = state.subject.kind === 'draft' ? state.subject.problem : 0;
  // The first replay has left the Architecture picture open, which can't show an edit.
  const tabs =
    news.isTyped && mayReplayVisit(state.tabs) ? ({ ...state.tabs, tab: 'application' } as const) : state.tabs;
  return withSubject({ ...state, levels: [], tabs }, { ...wholeDraft, problem: added < 0 ? current : added });
}

/** The card tells what the user's newest action has done, and the picture keeps the draft. */
export function withoutOvertakenDraft(before: ViewState, state: ViewState): ViewState {
  const isOvertaken = before.lab?.phase === 'running' && before.lab.newest !== state.lab?.newest;
  return isOvertaken ? withoutDraftScene(state) : state;
}

function withoutDraftScene(state: ViewState): ViewState {
  return sceneOf(state.subject).kind === 'draft' ? withScene(state, clusterNow) : state;
}
