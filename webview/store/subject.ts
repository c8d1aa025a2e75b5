// Reads the definition of the view's subject, so that other files need not distinguish the kinds of subjects.
import type { Explanation } from '../../lab-cluster/index.ts';
import {
  type Scene,
  sceneKind,
  type Selection,
  selectionKind,
  type Subject,
  subjectKind,
} from '../subjects/registry.ts';
import type { Columns, ExplanationContext, PictureSubject, Question } from '../subjects/subject-kind.ts';
import type { Caption } from './caption.ts';
import type { ViewState } from './view-state.ts';
import type { Flow, FlowStep } from '../../lab-cluster/pictures/flow-types.ts';
import { draftSubjectOf } from './draft.ts';
import { flowFor } from './steps.ts';
import { boxOfProblem } from '../subjects/cluster-now.ts';
import { boxOfStep } from './opened-box.ts';
import type { BoxAddress } from '../../lab-cluster/pictures/inside/box-types.ts';

/** The subject without a selection: what the picture shows. */
export function sceneOf(subject: Subject): Scene {
  return 'scene' in subject ? subject.scene : subject;
}

export function pictureOf({ subject }: Pick<ViewState, 'subject'>): PictureSubject {
  const scene = sceneOf(subject);
  return sceneKind(scene).picture(scene);
}

export function selectionOf({ subject }: Pick<ViewState, 'subject'>): Selection | undefined {
  return 'scene' in subject ? subject : undefined;
}

/** The selected object or component, or empty. */
export function selectedName(state: Pick<ViewState, 'subject'>): string {
  const selection = selectionOf(state);
  return selection === undefined ? '' : selectionKind(selection).selected(selection);
}

export function shownFlow(state: Pick<ViewState, 'subject' | 'flow'>): Flow | undefined {
  return flowFor(pictureOf(state).walk, state);
}

/** Undefined if no step is highlighted, or until the steps have arrived. */
export function currentStep(state: Pick<ViewState, 'subject' | 'flow'>): FlowStep | undefined {
  return shownFlow(state)?.steps[pictureOf(state).step - 1];
}

/**
 * The subject of the texts. Until the flow of a step or the picture of another instant has arrived, they describe the
 * instant that is on screen.
 */
function describedSubject(state: ViewState): Subject {
  const { subject, cursor } = state;
  const draft = draftSubjectOf(state);
  if (draft !== undefined) return draft;
  if (subject.kind === 'step' && currentStep(state) === undefined) {
    return { kind: 'cluster-past', timeUs: subject.timeUs };
  }
  if (subject.kind !== 'cluster-now' && subject.kind !== 'cluster-past') return subject;
  if (cursor.at === 'past') return { kind: 'cluster-past', timeUs: cursor.timeUs };
  return subject.kind === 'cluster-now' ? subject : { kind: 'cluster-now', problem: 0 };
}

export function subjectKey(state: ViewState): string {
  const subject = describedSubject(state);
  return subjectKind(subject).key(subject, state);
}

export function questionOf(state: ViewState): Question | undefined {
  const subject = describedSubject(state);
  return subjectKind(subject).question(subject, state);
}

/** The cluster's explanation of the subject, if it has arrived. */
function explanationOf(state: ViewState): Explanation | undefined {
  return state.explained === subjectKey(state) ? state.explanation : undefined;
}

export function captionOf(state: ViewState): Caption {
  const subject = describedSubject(state);
  return subjectKind(subject).caption(subject, state, explanationOf(state));
}

export function explanationColumns(state: ViewState, options: Pick<ExplanationContext, 'actions' | 'width'>): Columns {
  const subject = describedSubject(state);
  const isWaiting = state.explained !== subjectKey(state);
  return subjectKind(subject).explanation(subject, state, { ...options, isWaiting, explanation: explanationOf(state) });
}

/** The box of the step or the problem that the card describes. */
export function boxOfCard(state: ViewState): BoxAddress | undefined {
  const step = currentStep(state);
  if (step !== undefined) return boxOfStep(step);
  return state.subject.kind === 'cluster-now' ? boxOfProblem(state.subject, state) : undefined;
}
