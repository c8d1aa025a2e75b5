// Computes the next state of the view from an action.
import type { Episode, Explanation, PacketWalk, PictureDelta } from '../../lab-cluster/index.ts';
import { patched } from '../../lab-cluster/pictures/diagram-delta.ts';
import type { Cursor, LabState } from '../../lab-cluster/host/protocol.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';
import type { PathPlace } from '../../lab-cluster/pictures/request/request-types.ts';
import type { EditorState, Feed, Tab } from '../protocol.ts';
import type { Scene, Selection } from '../subjects/registry.ts';
import { levelOf, without } from './levels.ts';
import { applyDelta, emptyPicture } from './picture.ts';
import {
  givingWay,
  type LevelAction,
  levelsAfterCluster,
  reduceLevels,
  withLevels,
  withoutOutdated,
  withoutStaleWayToFilm,
} from './reduce-levels.ts';
import {
  clusterNow,
  liveScene,
  visiting,
  withEpisode,
  withFlow,
  withoutPath,
  withScene,
  withSeenPacket,
  withSelection,
  withStep,
  withSubject,
} from './reduce-subject.ts';
import { allowedLevels, beginsQuestion, shownPart } from './secrecy.ts';
import { type ScreenMemory, withMemory } from './screen-memory.ts';
import { pictureOf } from './subject.ts';
import { mayReplayVisit, needsDiagram, withChosenTab, withLesson } from './tabs.ts';
import { topicOf } from './topic.ts';
import { sameCursor, type Scroll, type Switches, type Timeline } from './view-data.ts';
import { initialState, type ViewState } from './view-state.ts';
import { withoutOvertakenDraft } from './reduce-draft.ts';
import { editorStateOf, firstDrawing, withEditorState } from './reduce-editor.ts';

export type Action = LevelAction | ClusterNews | Move | Choice | EditorNews;

/** What the cluster has sent or answered. */
type ClusterNews =
  | { readonly do: 'lab'; readonly state: LabState | null }
  | { readonly do: 'picture'; readonly delta: PictureDelta; readonly cursor: Cursor }
  | { readonly do: 'application'; readonly news: Extract<Feed, { readonly type: 'application' }> }
  | { readonly do: 'episode'; readonly episode: Episode }
  | { readonly do: 'actions'; readonly actions: ViewState['actions'] }
  | { readonly do: 'allActions'; readonly actions: ViewState['allActions'] }
  | { readonly do: 'flow'; readonly flow: Flow }
  | { readonly do: 'explained'; readonly key: string; readonly explanation: Explanation | undefined }
  | { readonly do: 'timeline'; readonly timeline: Timeline }
  | { readonly do: 'keys'; readonly keys: ViewState['keys'] }
  | { readonly do: 'flows'; readonly flows: ViewState['flows'] }
  /** A packet that the view did not send. It replaces a selection, but not the past. */
  | { readonly do: 'packetSeen'; readonly walk: PacketWalk }
  /** A cluster of another timeline has replaced the running one. The trace no longer exists. */
  | { readonly do: 'rewound' };

/** These change the subject or the tab. */
type Move =
  /** Shows a step of another action. */
  | { readonly do: 'replay'; readonly flow: Flow; readonly step: number }
  /** Shows a scene and closes the selection. */
  | { readonly do: 'scene'; readonly scene: Scene }
  /** Shows a numbered step at the instant of its result. */
  | { readonly do: 'step'; readonly step: number; readonly place?: PathPlace }
  /** Shows the live cluster. After the steps of a packet, it shows the packet again. */
  | { readonly do: 'live' }
  /** Without a selection, the scene is the subject again. */
  | { readonly do: 'select'; readonly selection: Selection | undefined }
  /** The user's own choice. */
  | { readonly do: 'tab'; readonly tab: Tab | 'file' }
  /** Shows the Architecture picture until the subject is the live cluster again. */
  | { readonly do: 'visit' }
  /** Shows the screen that the previous page had when its tab was hidden. */
  | { readonly do: 'recall'; readonly memory: ScreenMemory; readonly lab: LabState | null }
  | { readonly do: 'restore'; readonly part: Partial<ViewState> };

/** These leave the subject as it is. */
type Choice =
  | { readonly do: 'playing'; readonly playing: boolean }
  | { readonly do: 'switch'; readonly part: Switches }
  | { readonly do: 'textView'; readonly on: boolean }
  | { readonly do: 'explain'; readonly on: boolean }
  | { readonly do: 'scroll'; readonly place: keyof Scroll; readonly key: string; readonly top: number }
  | { readonly do: 'drawing'; readonly part: Partial<ViewState['drawing']> }
  | { readonly do: 'underCursor'; readonly object: string }
  | { readonly do: 'announce'; readonly text: string }
  | { readonly do: 'notice'; readonly text: string }
  | { readonly do: 'problem'; readonly text: string };

type EditorNews = { readonly do: 'editorState'; readonly changes: Partial<EditorState> };

type Reducers = {
  readonly [Name in Action['do']]: (state: ViewState, action: Extract<Action, { readonly do: Name }>) => ViewState;
};

const reducers: Reducers = {
  open: reduceLevels,
  openBox: reduceLevels,
  leave: reduceLevels,
  giveWay: reduceLevels,
  changeLevel: reduceLevels,

  lab: (state, action) => withoutOvertakenDraft(state, withoutOutdated(state, withLab(state, action.state))),
  picture: (state, { delta, cursor }) => withPicture({ ...state, cursor }, applyDelta(state.picture, delta)),
  application: (state, { news }) => withNews(state, news),
  episode: (state, { episode }) => withEpisode(state, episode),
  actions: (state, { actions }) => ({ ...state, actions }),
  allActions: (state, { actions }) => withoutOutdated(state, { ...state, allActions: actions }),
  flow: (state, { flow }) => withFlow(state, flow),
  explained: (state, { key, explanation }) => ({ ...state, explained: key, explanation }),
  timeline: (state, { timeline }) => ({ ...state, timeline }),
  keys: (state, { keys }) => ({ ...state, keys }),
  flows: (state, { flows }) => ({ ...state, flows }),
  packetSeen,
  rewound,

  replay: (state, { flow, step }) => withStep({ ...givingWay(state, 'otherSubject'), flow, subject: clusterNow }, step),
  scene: (state, { scene }) => atScene(state, scene),
  step: (state, { step, place }) => withStep(givingWay(state, 'otherMoment'), step, place),
  live: (state) => withSubject(state, liveScene(state)),
  select: (state, { selection }) => withSelection({ ...givingWay(state, 'selection'), underCursor: '' }, selection),
  tab: (state, { tab }) => ({ ...givingWay(withoutPath(state), 'tab'), tabs: withChosenTab(state.tabs, tab) }),
  visit: visiting,
  recall: (state, { memory, lab }) => withMemory(state, memory, lab),
  restore: (state, { part }) => withSubject({ ...state, ...part }, part.subject ?? state.subject),

  playing: (state, { playing }) => ({ ...state, playing }),
  switch: (state, { part }) => ({ ...state, ...part }),
  textView: (state, { on }) => ({ ...givingWay(state, 'selection'), textView: on }),
  explain: (state, { on }) => ({ ...state, isExplained: on }),
  scroll: (state, { place, key, top }) => ({ ...state, scroll: { ...state.scroll, [place]: { key, top } } }),
  drawing: (state, { part }) => ({ ...state, drawing: { ...state.drawing, ...part } }),
  underCursor: (state, { object }) => ({ ...state, underCursor: object }),
  announce: (state, { text }) => ({ ...state, announcement: text }),
  notice: (state, { text }) => ({ ...state, notice: text }),
  problem: (state, { text }) => ({ ...state, problem: text, notice: '' }),

  // A request of an earlier task would cover the experiment that follows a question.
  editorState: (state, { changes }) =>
    withEditorState(beginsQuestion(state, changes) ? withoutPath(state) : state, changes),
};

export function reduce(state: ViewState, action: Action): ViewState {
  const reducer = reducers[action.do] as (state: ViewState, action: Action) => ViewState;
  const wished = reducer(state, action);
  const changed = withoutStaleWayToFilm(withLevels(wished, allowedLevels(wished)));
  const next = endsExplanation(state, changed) ? { ...changed, isExplained: false } : changed;
  // An old diagram must not appear when the user returns to its tab.
  const isCurrent = needsDiagram(next) === needsDiagram(state);
  return next.application === undefined || isCurrent ? next : { ...next, application: undefined };
}

/** Explain never outlives its subject. But the user may have opened it before that subject's picture arrived. */
function endsExplanation(before: ViewState, after: ViewState): boolean {
  if (!before.isExplained) return false;
  const isFirstPicture = !before.hasPicture && after.hasPicture;
  const hasPictureArrived = isFirstPicture || !sameCursor(before.cursor, after.cursor);
  return !hasPictureArrived && topicOf(after) !== topicOf(before);
}

function atScene(before: ViewState, scene: Scene): ViewState {
  const state = givingWay(before, scene.kind === 'draft' ? 'selection' : 'otherMoment');
  // A box is explained through its selection, and stays the subject while the user moves through its time.
  const keepsSelection = state.isExplained && levelOf(state, 'box')?.box !== undefined;
  return keepsSelection ? withScene(state, scene) : withSubject(state, scene);
}

/** A packet that opens no path may still replace the request that is on screen. */
function packetSeen(state: ViewState, { walk }: { readonly walk: PacketWalk }): ViewState {
  const shown = pictureOf(state).walk ?? shownPart(state, 'requestPath', walk);
  return shown === undefined ? state : withSeenPacket(state, walk);
}

function rewound(state: ViewState): ViewState {
  const forgotten = { actions: [], allActions: [], episode: undefined, flow: undefined };
  const levels = without(state.levels, 'known');
  return withSubject({ ...state, ...forgotten, levels }, clusterNow);
}

/**
 * Only the Architecture picture shows a cluster under construction, so that opens it, unless the user or a lesson has
 * chosen a tab.
 */
function withPicture(state: ViewState, picture: ViewState['picture']): ViewState {
  const isBegun = picture.construction !== undefined && state.picture.construction === undefined;
  const tabs = isBegun && mayReplayVisit(state.tabs) ? ({ ...state.tabs, tab: 'cluster' } as const) : state.tabs;
  return { ...state, picture, tabs, hasPicture: true };
}

/** Changes that were on their way while the tab was left have no diagram to change. */
function withNews(
  state: ViewState,
  { delta, traffic, cursor }: Extract<Feed, { readonly type: 'application' }>,
): ViewState {
  const before = state.application?.diagram;
  if (before === undefined && delta.namespaces === undefined) return state;
  const isSame = (delta.cards ?? delta.lines ?? delta.problems ?? delta.namespaces) === undefined;
  const diagram = before !== undefined && isSame ? before : patched(before, delta);
  const timeUs = cursor.at === 'past' ? cursor.timeUs : undefined;
  return { ...state, application: { diagram, traffic, isPast: timeUs !== undefined, timeUs } };
}

function withLab(state: ViewState, lab: LabState | null): ViewState {
  if (lab === null || lab.phase === 'starting') return withoutCluster(state, lab);
  // A page that was hidden when a lesson ended hears of that only now.
  const tabs = state.lesson === undefined ? withLesson(state.tabs, undefined) : state.tabs;
  const notice = lab.newest === state.lab?.newest ? state.notice : '';
  return { ...state, lab, tabs, notice, problem: lab.phase === 'running' ? state.problem : '' };
}

/** Without a cluster, only the preferences of the user remain, and what the editor has said. */
function withoutCluster(state: ViewState, lab: LabState | null): ViewState {
  const { subject, isExplained, levels, drawing } = state;
  const kept: ViewState = {
    ...initialState,
    ...editorStateOf(state),
    ...(subject.kind === 'draft' && { subject, isExplained }),
    lab,
    picture: lab === null ? emptyPicture : state.picture,
    tabs: { ...state.tabs, isVisiting: false },
    endedClusters: state.endedClusters,
    filmPlace: state.filmPlace,
    showsSequence: state.showsSequence,
    showsSystemPods: state.showsSystemPods,
    textView: state.textView,
    requestSearch: state.requestSearch,
  };
  if (state.lab?.phase === 'running') {
    // The focus, the filter and the level of detail were chosen for the application of that cluster.
    const fresh = { levels: levelsAfterCluster(state), drawing: firstDrawing(state.lesson) };
    return { ...kept, ...fresh, endedClusters: state.endedClusters + 1 };
  }
  // A page that has seen no cluster yet has its levels and its selection from before a reload.
  const isSelection = subject.kind === 'object' || subject.kind === 'component';
  return { ...kept, levels, drawing, ...(isSelection && { subject: { ...subject, scene: clusterNow } }) };
}
