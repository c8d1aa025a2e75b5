// Decides which of the two pictures is on screen. The user's choice always wins.
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import type { Draft } from '../../lab-cluster/pictures/draft/draft-types.ts';
import type { FileShape, LessonStrip, Tab } from '../protocol.ts';

export interface Tabs {
  readonly tab: Tab;
  /** The user has clicked a tab. From then on, a replay stays in the picture that is on screen. */
  readonly isChosen: boolean;
  /** The Architecture picture shows something that only it can show. Afterwards `tab` returns. */
  readonly isVisiting: boolean;
  /** The task of a lesson that last chose the tab, so that it chooses only once. */
  readonly task: string;
  /** The tab that the user's own cluster had when a lesson or an exam began. */
  readonly ownTab?: Tab | undefined;
  /** The task in which the user has left the picture of its file. */
  readonly leftFileIn?: string | undefined;
}

export const firstTabs: Tabs = { tab: 'application', isChosen: false, isVisiting: false, task: '' };

type View = { readonly tabs: Tabs };

export function shownTab(view: View): Tab {
  return view.tabs.isVisiting ? 'cluster' : view.tabs.tab;
}

/**
 * A cluster that the user starts here comes up in the Architecture picture. Otherwise the tab that will follow is shown
 * at once.
 */
export function tabBeforePicture(
  view: View & {
    readonly lab: LabState | null | undefined;
    readonly isClusterExpected: boolean;
    readonly isClusterSaved: boolean;
    readonly draft: Draft | undefined;
  },
): Tab {
  const { lab, isClusterExpected, draft } = view;
  const drawsFiles = draft !== undefined && (draft.isRequested === true || (lab === null && !view.isClusterSaved));
  return drawsFiles || isClusterExpected || lab === undefined || lab?.phase === 'running' ? shownTab(view) : 'cluster';
}

export function shownFile(view: View & { readonly lesson: LessonStrip | undefined }): FileShape | undefined {
  const { tabs, lesson } = view;
  return tabs.isVisiting || tabs.leftFileIn === tabs.task ? undefined : lesson?.file;
}

export function withChosenTab(tabs: Tabs, tab: Tab | 'file'): Tabs {
  const chosen = { ...tabs, isChosen: true, isVisiting: false };
  return tab === 'file' ? { ...chosen, leftFileIn: undefined } : { ...chosen, tab, leftFileIn: tabs.task };
}

/** True while the Application picture shows the cluster. */
export function needsDiagram(view: View): boolean {
  return shownTab(view) === 'application';
}

/** When the lesson ends, the tab returns that the user had before it. */
export function withLesson(before: Tabs, strip: LessonStrip | undefined): Tabs {
  const { ownTab, ...others } = before;
  if (strip === undefined)
    return ownTab === undefined && before.task === '' ? before : { ...others, tab: ownTab ?? before.tab, task: '' };
  const tabs = ownTab === undefined ? { ...before, ownTab: before.tab } : before;
  if (strip.picture === undefined) return tabs.task === '' ? tabs : { ...tabs, task: '' };
  const task = `${strip.picture} ${strip.title}`;
  return task === tabs.task ? tabs : { ...tabs, tab: strip.picture, isVisiting: false, task };
}

/**
 * A request travels through the components, so its replay visits the Architecture picture, unless the user or a lesson
 * chose the tab.
 */
export function mayReplayVisit({ isChosen, task }: Tabs): boolean {
  return !isChosen && task === '';
}

/** True for a node or etcd, and for the empty name that problems of processes have. */
export function isMachinery(object: string): boolean {
  return !object.includes('/') || object.startsWith('nodes/');
}
