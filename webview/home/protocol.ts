// The messages between Home and its host: an editor tab, or the web app.
import type { Diagram, Traffic } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Overview } from '../../lab-cluster/pictures/overview/overview-types.ts';
import type { CourseIndex, Learner, MissedQuestion } from '../../lab-cluster/features/paths/course-types.ts';
import type { Hit, ManualPart } from '../../lab-cluster/features/manual/manual-types.ts';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { ExamName } from '../../lab-cluster/index.ts';
import type { ReviewMessage, ReviewState } from './review/review-protocol.ts';
import type { ClassState, FromHomework, HandInState } from './teach/protocol.ts';

export interface HomeState {
  readonly host: 'web' | 'vscode';
  /** Such as `#/paths/cka`. */
  readonly route: string;
  /** The address of the web app, without a fragment. */
  readonly address?: string;
  readonly course: CourseIndex;
  readonly memory: Learner;
  /** The browser could not read some saved work, so an empty memory does not mean a first visit. */
  readonly hasUnreadWork?: boolean;
  readonly found?: Found;
  readonly review?: ReviewState;
  readonly smallCluster?: SmallClusterFrame | { readonly problem: string };
  readonly leftCluster?: LeftCluster;
  readonly handIn?: HandInState;
  readonly teach?: ClassState;
  /** The projects folder, while it has a backup of the progress that another installation wrote. */
  readonly backupFolder?: string;
  /** Why the text that the user has pasted didn't open. */
  readonly pasteProblem?: string;
  /** A problem, which stands above the page. */
  readonly notice?: string;
}

export interface Found {
  readonly query: string;
  readonly hits: readonly Hit[];
  /** For an empty query: all answers. */
  readonly topics?: ManualPart['topics'];
  readonly problem?: string;
}

export type SmallClusterFrame = LabMethods['smallCluster']['result'];
export type FrameRequest = LabMethods['smallCluster']['params'];

/** The last picture of a step's cluster: its application with the calls that fail, or else its nodes. */
export type LeftCluster = { readonly step: string } & (
  | { readonly diagram: Diagram; readonly traffic: Traffic }
  | Pick<Overview, 'nodes'>
);

/** Home merges each message into its state. `null` removes a member. Send `route` only to change the page. */
export type ToHome = { readonly [Name in keyof HomeState]?: HomeState[Name] | null };

export type FromHome =
  | FromHomework
  /**
   * The user followed a link. Home has already changed to a page of its own. `path`: the path in which the user chose
   * this step.
   */
  | { readonly type: 'open'; readonly route: string; readonly path?: string | undefined }
  | { readonly type: 'smallCluster'; readonly request: FrameRequest }
  /** Shows the page with the rules and the seed of a new mock exam. */
  | { readonly type: 'exam'; readonly exam: ExamName }
  | { readonly type: 'continueExam' | 'exportProgress' | 'importProgress' }
  | { readonly type: 'backup'; readonly choice: 'restore' | 'decline' }
  /** `question` has the time and the round of the new answer. */
  | { readonly type: 'answerAgain'; readonly recordId: string; readonly question: MissedQuestion }
  /** Opens the text in the playground, if it is a manifest. */
  | { readonly type: 'paste'; readonly text: string }
  | { readonly type: 'search'; readonly query: string }
  /** Runs an action that the search has found. */
  | { readonly type: 'action'; readonly command: string }
  | ReviewMessage
  | { readonly type: 'ready' };
