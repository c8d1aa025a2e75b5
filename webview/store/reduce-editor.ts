// How the view follows the state of the extension. Most of it is only stored, but some changes open or close a level.
import { type EditorState, firstEditorState, type LessonStrip, type RejectedApply } from '../protocol.ts';
import { without } from './levels.ts';
import { followingDraft } from './reduce-draft.ts';
import { givingWay, withLessonBox, withLevel, withLevels } from './reduce-levels.ts';
import { clusterNow, withSubject } from './reduce-subject.ts';
import { withLesson } from './tabs.ts';
import { initialState, type ViewState } from './view-state.ts';

export function withEditorState(before: ViewState, changes: Partial<EditorState>): ViewState {
  const { lesson, rejection, draftNews, isFilmOpen, ...stored } = changes;
  let state: ViewState = { ...before, ...stored };
  if ('lesson' in changes) state = withStrip(state, lesson);
  if ('draft' in changes || draftNews !== undefined) state = followingDraft(before, state, draftNews);
  if ('rejection' in changes) state = withRejection(state, rejection);
  if (isFilmOpen === true) state = withLevel(state, { kind: 'film' });
  return withoutLostLevels(before, state);
}

/** A level ends with its content. A result also gives way to the action that has made it out of date. */
function withoutLostLevels(before: ViewState, state: ViewState): ViewState {
  const isLost = (field: 'result' | 'known' | 'film') => before[field] !== undefined && state[field] === undefined;
  const isOvertaken = state.result?.isOvertaken === true && before.result?.isOvertaken === false;
  let { levels } = state;
  if (isLost('result') || isOvertaken) levels = without(levels, 'result');
  if (isLost('known')) levels = without(levels, 'known');
  if (isLost('film')) levels = without(levels, 'film', 'fromFilm');
  return withLevels(state, levels);
}

/** It stays when a cluster ends, because the extension sends only changes. */
export function editorStateOf(state: ViewState): Partial<ViewState> {
  const fields = Object.keys(firstEditorState);
  return Object.fromEntries(Object.entries(state).filter(([field]) => fields.includes(field)));
}

function withStrip(state: ViewState, strip: LessonStrip | undefined): ViewState {
  return {
    ...withLessonBox(state, strip),
    ...(strip?.showsSystemPods !== state.lesson?.showsSystemPods && {
      showsSystemPods: strip?.showsSystemPods === true,
      drawing: firstDrawing(strip),
    }),
    lesson: strip,
    tabs: withLesson(state.tabs, strip),
  };
}

export function firstDrawing(strip: LessonStrip | undefined): ViewState['drawing'] {
  return strip?.showsSystemPods === true ? { ...initialState.drawing, toggled: ['kube-system'] } : initialState.drawing;
}

/**
 * A new one takes the card from a selection or a replay, because no notification may tell of it. A page that has just
 * loaded stays where the user has left it.
 */
function withRejection(state: ViewState, rejection: RejectedApply | undefined): ViewState {
  if (rejection === undefined) return { ...state, rejection, withdrawn: state.rejection?.after };
  const isNewest = state.lab !== undefined && rejection.after >= (state.lab?.newest ?? 0);
  if (rejection.isEdited || !isNewest) return { ...state, rejection };
  return withSubject({ ...givingWay(state, 'newerAction'), rejection }, clusterNow);
}
