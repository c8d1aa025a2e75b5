// What the view knows apart from its subject. Subjects read it; view-state.ts adds the subject.
import type { ActionRow, Analogy, DueRow, Episode, Explanation, FlowRow, Micros } from '../../lab-cluster/index.ts';
import type { Diagram, Traffic } from '../../lab-cluster/pictures/diagram-types.ts';
import type { BookmarkRow, Cursor, LabMethods, LabState, ServicePort } from '../../lab-cluster/host/protocol.ts';
import {
  clockText,
  labClock,
  type FaultyLines,
  type FirstStep,
  type FolderResult,
  type KnownPage,
  type ShownFilm,
  type RejectedApply,
  type RepairedFault,
  type LessonStrip,
  type Preview,
  type Source,
} from '../protocol.ts';
import { type DrawingChoices, firstChoices } from './drawing-choices.ts';
import { firstTabs, type Tabs } from './tabs.ts';
import { emptyPicture, type Picture } from './picture.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';
import type { OpenedBox, TriedEdit } from './opened-box.ts';
import { hidesExplanations } from './hidden-explanations.ts';

export interface Timeline {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly revisions: readonly { readonly revision: number; readonly timeUs: Micros }[];
}

/** How far each scrolling part was scrolled, and for which content. */
export interface Scroll {
  readonly inspector: { readonly key: string; readonly top: number };
  readonly text: { readonly key: string; readonly top: number };
}

export interface Application {
  readonly diagram: Diagram;
  readonly traffic: Traffic;
  readonly isPast: boolean;
}

export interface ViewData {
  readonly tabs: Tabs;
  /** It replaces the picture. The subject and its moment stay. */
  readonly opened: OpenedBox | undefined;
  /** It replaces the picture too, and also an open box. */
  readonly triedEdit: TriedEdit | undefined;
  /** Read it with `shownApplication`. */
  readonly application: Application | undefined;
  /** Set only while the preview is the subject. */
  readonly preview: Preview | undefined;
  readonly drawing: DrawingChoices;
  /** How many clusters have ended. The next one gets a fresh layout, even if its objects have the same names. */
  readonly endedClusters: number;
  /** Undefined until the first message of the extension; null while there is no cluster. */
  readonly lab: LabState | null | undefined;
  readonly picture: Picture;
  /** False until the first picture has arrived. */
  readonly hasPicture: boolean;
  /** The instant of the picture on screen. */
  readonly cursor: Cursor;
  /** The instant that the subject needs. It differs from `cursor` until that picture has arrived. */
  readonly goal: Cursor;
  /** What the user has done, oldest first. */
  readonly actions: LabMethods['episodes']['result'];
  /**
   * All that has a flow, newest first: also reads, and what the cluster did by itself. Those never become the subject
   * by themselves.
   */
  readonly allActions: readonly ActionRow[];
  /** The root of the replay whose routine opening the user has unfolded, or 0. */
  readonly unfolded: number;
  /** The spans of the newest action. */
  readonly episode: Episode | undefined;
  /** The steps of the action that the user replays, or else of the newest one. Read it with `shownFlow`. */
  readonly flow: Flow | undefined;
  /** True while a replay shows one step after the other. */
  readonly playing: boolean;
  readonly explanation: Explanation | undefined;
  /** The key of the subject that the explanation belongs to. The view ignores an explanation of another subject. */
  readonly explained: string;
  readonly timeline: Timeline;
  /** A folder of etcd. It is loaded while etcd is selected. */
  readonly keys: { readonly prefix: string; readonly listing?: LabMethods['etcdKeys']['result'] };
  /** What components have written. It is loaded when the user asks for a data flow. */
  readonly flows: readonly FlowRow[];
  readonly textView: boolean;
  /** The user has opened the sequence diagram. A wide panel keeps the architecture beside it. */
  readonly showsSequence: boolean;
  readonly showsLegend: boolean;
  readonly showsEveryMessage: boolean;
  readonly showsSystemPods: boolean;
  /** Also the parts that the lesson has not taught yet. */
  readonly showsAllParts: boolean;
  /** The list of past requests replaces the picture. Its search stays while it is closed. */
  readonly requests: { readonly isOpen: boolean; readonly search: string };
  /** Explain is open. It closes when its subject changes. */
  readonly isExplained: boolean;
  readonly analogy: Analogy;
  readonly lesson: LessonStrip | undefined;
  /** Files that objects were applied from. */
  readonly sources: readonly Source[];
  readonly repaired?: RepairedFault | undefined;
  /**
   * The rejected action that a later Apply has made obsolete. That Apply is not an action if it had nothing to change.
   */
  readonly withdrawn?: RejectedApply['after'] | undefined;
  readonly rejection?: RejectedApply | undefined;
  /** The result of the newest Apply Folder, and whether the user is on its level or below it. */
  readonly result?: FolderResult | undefined;
  readonly showsResult: boolean;
  /** The same for what Open has last shown in place of a page. */
  readonly known?: KnownPage | undefined;
  readonly showsKnown: boolean;
  readonly film?: ShownFilm | undefined;
  readonly showsFilm?: boolean | undefined;
  /** The user has come to the open request from one of the film's dots. */
  readonly followsFilm?: boolean | undefined;
  /** The sentence while Open waits for pods. */
  readonly waitingToOpen?: string | undefined;
  readonly faultyLines: FaultyLines;
  readonly firstStep: FirstStep;
  /** The editor is switching to another cluster, which hasn't begun to start yet. */
  readonly isClusterExpected: boolean;
  /** The object whose manifest has the editor's cursor. Its card is outlined while nothing is selected. */
  readonly underCursor: string;
  /** Where Services are on the user's computer. */
  readonly localPorts: readonly ServicePort[];
  /** Whether a port of this computer can be forwarded. */
  readonly hasPorts: boolean;
  readonly scroll: Scroll;
  /** A text for screen readers, which read it once. */
  readonly announcement: string;
  /** The last error, in one sentence; or empty. */
  readonly problem: string;
}

export type Switches = Partial<
  Pick<
    ViewData,
    | 'showsSequence'
    | 'showsLegend'
    | 'showsEveryMessage'
    | 'showsSystemPods'
    | 'showsAllParts'
    | 'unfolded'
    | 'repaired'
    | 'result'
    | 'showsResult'
    | 'film'
    | 'showsFilm'
    | 'followsFilm'
    | 'known'
    | 'showsKnown'
    | 'waitingToOpen'
  >
>;

export const live: Cursor = { at: 'live' };

export const initialData: ViewData = {
  tabs: firstTabs,
  opened: undefined,
  triedEdit: undefined,
  application: undefined,
  preview: undefined,
  drawing: firstChoices,
  endedClusters: 0,
  lab: undefined,
  picture: emptyPicture,
  hasPicture: false,
  cursor: live,
  goal: live,
  actions: [],
  allActions: [],
  unfolded: 0,
  episode: undefined,
  flow: undefined,
  playing: false,
  explanation: undefined,
  explained: '',
  timeline: { fromUs: 0, toUs: 0, revisions: [] },
  keys: { prefix: '/registry/' },
  flows: [],
  textView: false,
  showsSequence: false,
  showsResult: false,
  showsKnown: false,
  showsLegend: false,
  showsEveryMessage: false,
  showsSystemPods: false,
  showsAllParts: false,
  requests: { isOpen: false, search: '' },
  isExplained: false,
  analogy: 'plain',
  lesson: undefined,
  sources: [],
  faultyLines: {},
  firstStep: { kind: 'openSample' },
  isClusterExpected: false,
  underCursor: '',
  localPorts: [],
  hasPorts: true,
  scroll: { inspector: { key: '', top: 0 }, text: { key: '', top: 0 } },
  announcement: '',
  problem: '',
};

/** True from the moment at which the picture is asked to go to the past until a live picture has arrived. */
export function isPast({ goal, cursor }: Pick<ViewData, 'goal' | 'cursor'>): boolean {
  return goal.at === 'past' || cursor.at === 'past';
}

/** The instant on screen. */
export function shownClock({ goal, lab }: Pick<ViewData, 'goal' | 'lab'>): string {
  return goal.at === 'past' ? clockText(goal.timeUs, true) : lab ? labClock(lab) : '';
}

const noBookmarks: readonly BookmarkRow[] = [];

export function bookmarksOf({ lab }: Pick<ViewData, 'lab'>): readonly BookmarkRow[] {
  return lab?.past?.bookmarks ?? noBookmarks;
}

/** The clock of all countdowns. */
export function nowOf({ lab, picture, cursor }: Pick<ViewData, 'lab' | 'picture' | 'cursor'>): Micros {
  return cursor.at === 'past' ? picture.timeUs : Math.max(picture.timeUs, lab?.timeUs ?? 0);
}

/** What lies ahead, the earliest first. It would give away the cause of a drill, or the answer to a question. */
export function dueOf(view: ViewData): readonly DueRow[] {
  return hidesExplanations(view) ? [] : (view.picture.due ?? []).filter(({ atUs }) => atUs > nowOf(view));
}
