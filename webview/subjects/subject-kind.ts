// What each kind of subject defines: what it needs from the cluster, and what the caption, the explanation and the
// picture show.
import type { Explanation, PacketWalk } from '../../lab-cluster/index.ts';
import type { Cursor, LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { Part } from '../explanation/inspector-parts.ts';
import type { Caption } from '../store/caption.ts';
import type { UserActions } from '../store/user-actions.ts';
import type { ViewData } from '../store/view-data.ts';

/** The data of a subject. Its `kind` names the definition. */
export interface SubjectData {
  readonly kind: string;
}

export interface SubjectKind<Data extends SubjectData> {
  readonly kind: Data['kind'];
  /** Tells subjects apart. An explanation and a scroll position belong to one key. */
  key(subject: Data, view: ViewData): string;
  /** What the cluster is asked to explain; undefined if the view already has all data. */
  question(subject: Data, view: ViewData): Question | undefined;
  /** Says in one sentence what happened. `explanation` is undefined until the cluster has answered the question. */
  caption(subject: Data, view: ViewData, explanation: Explanation | undefined): Caption;
  /** What the explanation shows below the caption. */
  explanation(subject: Data, view: ViewData, context: ExplanationContext): Columns;
}

export type Question = LabMethods['explain']['params'];

/** The plain sentences that answer the question, and then the raw material. */
export type Columns = readonly [readonly Part[], readonly Part[]];

export interface ExplanationContext {
  /** The cluster's explanation of this subject, if it has arrived. */
  readonly explanation: Explanation | undefined;
  /** The cluster has not answered the question yet. */
  readonly isWaiting: boolean;
  readonly actions: UserActions;
  readonly width: number;
}

/** A subject that decides which instant the picture shows, and what is highlighted in it. */
export interface SceneKind<Data extends SubjectData> extends SubjectKind<Data> {
  picture(subject: Data): PictureSubject;
}

export interface PictureSubject {
  /** The instant that the picture shows. */
  readonly at: Cursor;
  /** Number of the highlighted step, or 0. */
  readonly step: number;
  /** The packet whose way is drawn. */
  readonly walk: PacketWalk | undefined;
}

/** A subject that the user selects in the picture, which stays as it is. */
export interface SelectionKind<Data extends SubjectData> extends SubjectKind<Data> {
  /** The object or component that the picture marks as selected, or empty. */
  selected(subject: Data): string;
}

export function defineScene<Data extends SubjectData>(kind: SceneKind<Data>): SceneKind<Data> {
  return kind;
}

export function defineSelection<Data extends SubjectData>(kind: SelectionKind<Data>): SelectionKind<Data> {
  return kind;
}
