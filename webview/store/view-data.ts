// What the view knows apart from its subject. Subjects read it; view-state.ts adds the subject.
import type { ActionRow, DueRow, Episode, Explanation, FlowRow, Micros } from '../../lab-cluster/index.ts';
import type { Diagram, Traffic } from '../../lab-cluster/pictures/diagram-types.ts';
import type { BookmarkRow, Cursor, LabMethods, LabState } from '../../lab-cluster/host/protocol.ts';
import { clockText, type StoredEditorState, firstEditorState, labClock, type RejectedApply } from '../protocol.ts';
import { type DrawingChoices, firstChoices } from './drawing-choices.ts';
import { firstTabs, type Tabs } from './tabs.ts';
import { emptyPicture, type Picture } from './picture.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';
import type { Trial } from './opened-box.ts';
import type { Level } from './levels.ts';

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

/** Where the player is in the film with this id. `skipping` waits for the acts that aren't recorded yet. */
export interface FilmPlace {
  readonly id: string;
  readonly index: number;
  readonly second: number;
  readonly mode: 'playing' | 'paused' | 'skipping' | 'ended';
}

export interface Application {
  readonly diagram: Diagram;
  readonly traffic: Traffic;
  readonly isPast: boolean;
  /** The instant in the past that it shows. */
  readonly timeUs?: Micros | undefined;
}

export interface ViewData extends StoredEditorState {
  readonly tabs: Tabs;
  readonly levels: readonly Level[];
  /** The last trial that had to give way to something newer. The ⋯ menu opens it again. */
  readonly lastTrial?: Trial | undefined;
  readonly filmPlace?: FilmPlace | undefined;
  /** Read it with `shownApplication`. */
  readonly application: Application | undefined;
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
  readonly showsEveryMessage: boolean;
  readonly showsSystemPods: boolean;
  /** Also the parts that the lesson has not taught yet. */
  readonly showsAllParts: boolean;
  /** The search in the list of past requests. It stays while the list is closed. */
  readonly requestSearch: string;
  /** Explain is open. It closes when its subject changes. */
  readonly isExplained: boolean;
  /**
   * The rejected action that a later Apply has made obsolete. That Apply is not an action if it had nothing to change.
   */
  readonly withdrawn?: RejectedApply['after'] | undefined;
  /** The object whose manifest has the editor's cursor. Its card is outlined while nothing is selected. */
  readonly underCursor: string;
  readonly scroll: Scroll;
  /** A text for screen readers, which read it once. */
  readonly announcement: string;
  /** The last error, in one sentence; or empty. */
  readonly problem: string;
  /** Why a reload has not brought back the same screen; or empty. It ends with the user's next action. */
  readonly notice: string;
}

export type Switches = Partial<
  Pick<
    ViewData,
    | 'showsSequence'
    | 'showsEveryMessage'
    | 'showsSystemPods'
    | 'showsAllParts'
    | 'unfolded'
    | 'filmPlace'
    | 'requestSearch'
    | 'analogy'
  >
>;

export const live: Cursor = { at: 'live' };

export const initialData: ViewData = {
  ...firstEditorState,
  tabs: firstTabs,
  levels: [],
  application: undefined,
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
  showsEveryMessage: false,
  showsSystemPods: false,
  showsAllParts: false,
  requestSearch: '',
  isExplained: false,
  underCursor: '',
  scroll: { inspector: { key: '', top: 0 }, text: { key: '', top: 0 } },
  announcement: '',
  problem: '',
  notice: '',
};

/** True from the moment at which the picture is asked to go to the past until a live picture has arrived. */
export function isPast({ goal, cursor }: Pick<ViewData, 'goal' | 'cursor'>): boolean {
  return goal.at === 'past' || cursor.at === 'past';
}

export function sameCursor(a: Cursor, b: Cursor): boolean {
  return a.at === 'past' && b.at === 'past' ? a.timeUs === b.timeUs : a.at === b.at;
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

/** What lies ahead, the earliest first. */
export function dueOf(view: ViewData): readonly DueRow[] {
  return (view.picture.due ?? []).filter(({ atUs }) => atUs > nowOf(view));
}
