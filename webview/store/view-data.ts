// What the view knows apart from its subject. Subjects read it; view-state.ts adds the subject.
import type { Analogy, Explanation, FlowRow, Micros } from '../../lab-cluster/index.ts';
import type { Diagram, Traffic } from '../../lab-cluster/clients/drawing/diagram-types.ts';
import type { BookmarkRow, Cursor, LabState, ServicePort } from '../../lab-cluster/host/protocol.ts';
import { clockText, labClock, type FaultyLines, type LessonStrip, type Preview, type Source } from '../protocol.ts';
import type { Level } from '../layout/level.ts';
import type { Activity } from './activity.ts';
import { type DrawingChoices, firstChoices } from './drawing-choices.ts';
import { firstTabs, type Tabs } from './tabs.ts';
import { emptyPicture, type Picture } from './picture.ts';
import type { TraceModel } from './trace-model.ts';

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
  readonly trace: TraceModel | undefined;
  /** Which steps of the trace are numbered: those that matter, or all. */
  readonly detail: 'story' | 'all';
  /** True while a replay shows one step after the other. */
  readonly playing: boolean;
  readonly explanation: Explanation | undefined;
  /** The key of the subject that the explanation belongs to. The view ignores an explanation of another subject. */
  readonly explained: string;
  readonly timeline: Timeline;
  /** Level of detail on screen. With tiles, the trace shows the activity of all components instead of one request. */
  readonly level: Level;
  readonly activity: Activity | undefined;
  /** What components have written. It is loaded when the user asks for a data flow. */
  readonly flows: readonly FlowRow[];
  readonly textView: boolean;
  /** The user chose the upright Cluster picture also for large panels. */
  readonly prefersUpright: boolean;
  /** The list of past requests replaces the picture. Its search stays while it is closed. */
  readonly requests: { readonly isOpen: boolean; readonly search: string };
  /** The user opened the explanation: causes, tables and the command. */
  readonly isExplained: boolean;
  /** The user opened the trace, in a panel that shows it as one line otherwise. */
  readonly isTraceOpen: boolean;
  readonly telling: Analogy;
  readonly lesson: LessonStrip | undefined;
  /** Files that objects were applied from. */
  readonly sources: readonly Source[];
  readonly faultyLines: FaultyLines;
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

export const live: Cursor = { at: 'live' };

export const initialData: ViewData = {
  tabs: firstTabs,
  application: undefined,
  preview: undefined,
  drawing: firstChoices,
  endedClusters: 0,
  lab: undefined,
  picture: emptyPicture,
  hasPicture: false,
  cursor: live,
  goal: live,
  trace: undefined,
  detail: 'story',
  playing: false,
  explanation: undefined,
  explained: '',
  timeline: { fromUs: 0, toUs: 0, revisions: [] },
  level: 'names',
  activity: undefined,
  flows: [],
  textView: false,
  prefersUpright: false,
  requests: { isOpen: false, search: '' },
  isExplained: false,
  isTraceOpen: false,
  telling: 'plain',
  lesson: undefined,
  sources: [],
  faultyLines: {},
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

/** The instant on screen, as the bar above the picture writes it. */
export function shownClock({ goal, lab }: Pick<ViewData, 'goal' | 'lab'>): string {
  return goal.at === 'past' ? clockText(goal.timeUs, true) : lab ? labClock(lab) : '';
}

const noBookmarks: readonly BookmarkRow[] = [];

export function bookmarksOf({ lab }: Pick<ViewData, 'lab'>): readonly BookmarkRow[] {
  return lab?.past?.bookmarks ?? noBookmarks;
}
