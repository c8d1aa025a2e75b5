// Computes the next state of the view from an action.
import type { Analogy, Episode, Explanation, PacketWalk, PictureDelta } from '../../lab-cluster/index.ts';
import { patched } from '../../lab-cluster/pictures/diagram-delta.ts';
import type { Cursor, LabState } from '../../lab-cluster/host/protocol.ts';
import type { LessonStrip, Preview, Tab, ToView } from '../protocol.ts';
import type { Scene, Selection, Subject } from '../subjects/registry.ts';
import { applyDelta, emptyPicture } from './picture.ts';
import { pictureOf, sceneOf, shownFlow } from './subject.ts';
import { isMachinery, mayReplayVisit, needsDiagram, withChosenTab, withLesson } from './tabs.ts';
import type { Scroll, Switches, Timeline } from './view-data.ts';
import { initialState, type ViewState } from './view-state.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';
import { endsTestPod, isPacket } from './episodes.ts';
import { type BoxAction, lessonBox, reduceBox, withLessonBox } from './reduce-box.ts';
import { topicOf } from './topic.ts';
import { shownRequest } from './shown-request.ts';
import type { PathPlace } from '../../lab-cluster/pictures/request/request-types.ts';

export type Action =
  | BoxAction
  | { readonly do: 'lab'; readonly state: LabState | null }
  | { readonly do: 'picture'; readonly delta: PictureDelta; readonly cursor: Cursor }
  | { readonly do: 'episode'; readonly episode: Episode }
  | { readonly do: 'actions'; readonly actions: ViewState['actions'] }
  | { readonly do: 'allActions'; readonly actions: ViewState['allActions'] }
  | { readonly do: 'flow'; readonly flow: Flow }
  /** Shows a step of another action. */
  | { readonly do: 'replay'; readonly flow: Flow; readonly step: number }
  /** Shows a scene and closes the selection. */
  | { readonly do: 'scene'; readonly scene: Scene }
  /** Shows a numbered step at the instant of its result. */
  | { readonly do: 'step'; readonly step: number; readonly place?: PathPlace }
  /** Shows the live cluster. After the steps of a packet, it shows the packet again. */
  | { readonly do: 'live' }
  | { readonly do: 'playing'; readonly playing: boolean }
  /** Without a selection, the scene is the subject again. */
  | { readonly do: 'select'; readonly selection: Selection | undefined }
  | { readonly do: 'explained'; readonly key: string; readonly explanation: Explanation | undefined }
  | { readonly do: 'timeline'; readonly timeline: Timeline }
  /** A cluster of another timeline has replaced the running one. The trace no longer exists. */
  | { readonly do: 'rewound' }
  | { readonly do: 'keys'; readonly keys: ViewState['keys'] }
  | { readonly do: 'flows'; readonly flows: ViewState['flows'] }
  | { readonly do: 'requests'; readonly isOpen: boolean; readonly search?: string | undefined }
  | { readonly do: 'switch'; readonly part: Switches }
  | { readonly do: 'textView'; readonly on: boolean }
  | { readonly do: 'explain'; readonly on: boolean }
  | { readonly do: 'lesson'; readonly strip: LessonStrip | undefined }
  | { readonly do: 'analogy'; readonly analogy: Analogy }
  | { readonly do: 'scroll'; readonly place: keyof Scroll; readonly key: string; readonly top: number }
  | { readonly do: 'announce'; readonly text: string }
  | { readonly do: 'problem'; readonly text: string }
  | { readonly do: 'sources'; readonly sources: ViewState['sources'] }
  | { readonly do: 'services'; readonly ports: ViewState['localPorts']; readonly hasPorts?: false }
  | { readonly do: 'underCursor'; readonly object: string }
  | { readonly do: 'rejection'; readonly rejection: ViewState['rejection'] }
  | { readonly do: 'emptyState'; readonly part: Pick<ViewState, 'firstStep' | 'isClusterExpected'> }
  | { readonly do: 'faultyLines'; readonly lines: ViewState['faultyLines'] }
  /** A packet that the view did not send. It replaces a selection, but not the past. */
  | { readonly do: 'packetSeen'; readonly walk: PacketWalk }
  /** The user's own choice. */
  | { readonly do: 'tab'; readonly tab: Tab | 'file' }
  /** Shows the Architecture picture until the subject is the live cluster again. */
  | { readonly do: 'visit' }
  | { readonly do: 'application'; readonly news: Extract<ToView, { readonly type: 'application' }> }
  | { readonly do: 'preview'; readonly preview: Preview | undefined }
  | { readonly do: 'drawing'; readonly part: Partial<ViewState['drawing']> }
  | { readonly do: 'restore'; readonly part: Partial<ViewState> };

export function reduce(state: ViewState, action: Action): ViewState {
  const changed =
    action.do === 'box' || action.do === 'openBox' || action.do === 'triedEdit'
      ? reduceBox(state, action)
      : applyAction(state, action);
  // Explain never outlives its subject.
  const next = state.isExplained && topicOf(changed) !== topicOf(state) ? { ...changed, isExplained: false } : changed;
  // An old diagram must not appear when the user returns to its tab.
  const isCurrent = next.preview === undefined && needsDiagram(next) === needsDiagram(state);
  return next.application === undefined || isCurrent ? next : { ...next, application: undefined };
}

function applyAction(state: ViewState, action: Exclude<Action, BoxAction>): ViewState {
  switch (action.do) {
    case 'lab':
      return applyLab(state, action.state);
    case 'picture':
      return withPicture({ ...state, cursor: action.cursor }, applyDelta(state.picture, action.delta));
    case 'episode':
      return applyEpisode(state, action.episode);
    case 'actions':
      return { ...state, actions: action.actions };
    case 'allActions':
      return { ...state, allActions: action.actions };
    case 'flow':
      return applyFlow(state, action.flow);
    case 'replay':
      return applyStep(
        { ...withoutPages(state), flow: action.flow, subject: clusterNow, ...withoutInside },
        action.step,
      );
    case 'scene':
      // A box is explained through its selection, and stays the subject while the user moves through its time.
      return (state.isExplained && state.opened?.box ? withScene : withSubject)(withoutPages(state), action.scene);
    case 'step':
      return applyStep(withoutPages(state), action.step, action.place);
    case 'live':
      return withSubject(state, liveScene(state));
    case 'playing':
      return { ...state, playing: action.playing };
    case 'select':
      return select({ ...withoutPages(state), underCursor: '' }, action.selection);
    case 'explained':
      return { ...state, explained: action.key, explanation: action.explanation };
    case 'timeline':
      return { ...state, timeline: action.timeline };
    case 'rewound':
      return withSubject(
        {
          ...state,
          actions: [],
          allActions: [],
          episode: undefined,
          flow: undefined,
          repaired: undefined,
          known: undefined,
        },
        state.preview === undefined ? clusterNow : state.subject,
      );
    case 'keys':
      return { ...state, keys: action.keys };
    case 'flows':
      return { ...state, flows: action.flows };
    case 'requests':
      return {
        ...state,
        showsLegend: false,
        requests: { isOpen: action.isOpen, search: action.search ?? state.requests.search },
      };
    case 'sources':
      return { ...state, sources: action.sources };
    case 'services':
      return { ...state, localPorts: action.ports, hasPorts: action.hasPorts ?? state.hasPorts };
    case 'rejection':
      return withRejection(state, action.rejection);
    case 'faultyLines':
      return { ...state, faultyLines: action.lines };
    case 'packetSeen':
      return withSeenPacket(state, action.walk);
    case 'emptyState':
    case 'switch':
      return { ...state, ...action.part };
    case 'textView':
      return { ...withoutPages(state), textView: action.on };
    case 'explain':
      return { ...state, isExplained: action.on };
    case 'scroll':
      return { ...state, scroll: { ...state.scroll, [action.place]: { key: action.key, top: action.top } } };
    case 'announce':
      return { ...state, announcement: action.text };
    case 'problem':
      return { ...state, problem: action.text };
    case 'restore':
      return withSubject({ ...state, ...action.part }, action.part.subject ?? state.subject);
    default:
      return reduceApplication(state, action);
  }
}

type ApplicationAction = Extract<
  Action,
  { readonly do: 'tab' | 'lesson' | 'analogy' | 'visit' | 'application' | 'preview' | 'drawing' | 'underCursor' }
>;

function reduceApplication(state: ViewState, action: ApplicationAction): ViewState {
  switch (action.do) {
    case 'tab':
      return {
        ...withoutPages(withPreview(withoutPath(state), undefined)),
        ...withoutReports,
        ...withoutInside,
        tabs: withChosenTab(state.tabs, action.tab),
      };
    case 'lesson':
      return {
        ...withLessonBox(state, action.strip),
        ...(action.strip?.showsSystemPods !== state.lesson?.showsSystemPods && {
          showsSystemPods: action.strip?.showsSystemPods === true,
          drawing: firstDrawing(action.strip),
        }),
        lesson: action.strip,
        tabs: withLesson(state.tabs, action.strip),
      };
    case 'analogy':
      return { ...state, analogy: action.analogy };
    case 'visit':
      return visiting(state);
    case 'application':
      return withNews(state, action.news);
    case 'preview':
      return withPreview(state, action.preview);
    case 'underCursor':
      return { ...state, underCursor: action.object };
    case 'drawing':
      return { ...state, drawing: { ...state.drawing, ...action.part } };
  }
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

function firstDrawing(strip: LessonStrip | undefined): ViewState['drawing'] {
  return strip?.showsSystemPods === true ? { ...initialState.drawing, toggled: ['kube-system'] } : initialState.drawing;
}

/** Changes that were on their way while the tab was left have no diagram to change. */
function withNews(
  state: ViewState,
  { delta, traffic, cursor }: Extract<ToView, { readonly type: 'application' }>,
): ViewState {
  const before = state.application?.diagram;
  if (before === undefined && delta.namespaces === undefined) return state;
  const isSame = (delta.cards ?? delta.lines ?? delta.problems ?? delta.namespaces) === undefined;
  const diagram = before !== undefined && isSame ? before : patched(before, delta);
  return { ...state, application: { diagram, traffic, isPast: cursor.at === 'past' } };
}

/** A new one takes the card from a selection or a replay, because no notification may tell of it. */
function withRejection(state: ViewState, rejection: ViewState['rejection']): ViewState {
  if (rejection === undefined) return { ...state, rejection, withdrawn: state.rejection?.after };
  const isNews =
    rejection.isEdited === false && rejection.after >= (state.lab?.newest ?? 0) && state.preview === undefined;
  return isNews
    ? withSubject({ ...withoutPages(state), ...withoutReports, rejection }, clusterNow)
    : { ...state, rejection };
}

function visiting(state: ViewState): ViewState {
  return state.tabs.tab === 'cluster' ? state : { ...state, tabs: { ...state.tabs, isVisiting: true } };
}

/**
 * A new version of the same files keeps the current problem and the selection, unless the user has just typed a new
 * problem.
 */
function withPreview(state: ViewState, preview: Preview | undefined): ViewState {
  if (preview === undefined) return state.preview === undefined ? state : withSubject(state, clusterNow);
  const isSame = state.preview?.title === preview.title;
  const known = new Set(isSame ? state.preview?.diagram.problems.map(({ key }) => key) : []);
  const added = preview.diagram.problems.findIndex(({ key }) => !known.has(key));
  return isSame && added < 0
    ? { ...state, preview }
    : withSubject(
        { ...withoutPages(state), preview, ...withoutInside },
        { kind: 'preview', problem: Math.max(0, added), selected: '' },
      );
}

/** Leaves an open box, and the What if of an edit. */
const withoutInside = { opened: undefined, triedEdit: undefined };

/** Leaves the levels of a folder's result and of a known route. */
export const withoutReports = { showsResult: false, showsKnown: false } as const;

export const clusterNow = { kind: 'cluster-now', problem: 0 } as const;

/** Only this function changes the subject. The instant of the picture follows from it. Only steps can be replayed. */
function withSubject(state: ViewState, subject: Subject): ViewState {
  const { at, step } = pictureOf({ subject });
  const tabs =
    state.tabs.isVisiting && subject.kind === 'cluster-now' ? { ...state.tabs, isVisiting: false } : state.tabs;
  const preview = subject.kind === 'preview' ? state.preview : undefined;
  return { ...state, subject, tabs, preview, goal: at, playing: state.playing && step > 0 };
}

/** The list of past requests and the legend would hide what the user wants to see. */
function withoutPages(state: ViewState): ViewState {
  return state.requests.isOpen || state.showsLegend
    ? { ...state, showsLegend: false, requests: { ...state.requests, isOpen: false } }
    : state;
}

/** Keeps a selection. */
function withScene(state: ViewState, scene: Scene): ViewState {
  return withSubject(state, 'scene' in state.subject ? { ...state.subject, scene } : scene);
}

function withoutPath(state: ViewState): ViewState {
  return shownRequest(state) === undefined ? state : withSubject(state, clusterNow);
}

/** A drill has no path to show. A new request replaces the steps of an older one, unless they are playing. */
function withSeenPacket(state: ViewState, walk: PacketWalk): ViewState {
  const shown = pictureOf(state).walk;
  if (state.lesson?.hidesCauses === true && shown === undefined) return state;
  // The card of a known route already tells of this request.
  if (state.known?.walk.span === walk.span) return state;
  // A path from the timeline, or of a view that was hidden meanwhile, has no walk.
  const showsOther = shown === undefined ? shownRequest(state) !== undefined : shown.span !== walk.span;
  const isNewer = showsOther && !state.playing;
  if (!isShowingNow(state) && !isNewer) return state;
  return withSubject(state, { kind: 'packet', walk });
}

function select(before: ViewState, selection: Selection | undefined): ViewState {
  const needsMap = selection !== undefined && selection.kind !== 'cause' && before.opened === undefined;
  const state = needsMap ? withoutPath(before) : before;
  const scene = sceneOf(state.subject);
  if (scene.kind === 'preview') {
    return withSubject(state, { ...scene, selected: selection?.kind === 'object' ? selection.object : '' });
  }
  const needsCluster =
    selection?.kind === 'component' || (selection?.kind === 'object' && isMachinery(selection.object));
  return withSubject(
    needsCluster && state.opened?.box === undefined ? visiting(state) : state,
    selection === undefined ? scene : { ...selection, scene },
  );
}

function isShowingNow({ subject }: ViewState): boolean {
  const { kind } = sceneOf(subject);
  return kind === 'cluster-now' || kind === 'packet';
}

function liveScene({ subject }: ViewState): Scene {
  const scene = sceneOf(subject);
  const { walk } = pictureOf({ subject });
  return walk !== undefined ? { kind: 'packet', walk } : scene.kind === 'cluster-now' ? scene : clusterNow;
}

/** Without a cluster, only the preferences of the user remain. */
function applyLab(state: ViewState, lab: LabState | null): ViewState {
  if (lab === null || lab.phase === 'starting') {
    const hasEnded = state.lab?.phase === 'running';
    const selection = state.subject.kind === 'object' || state.subject.kind === 'component' ? state.subject : undefined;
    return {
      ...initialState,
      lab,
      tabs: { ...state.tabs, isVisiting: false },
      // The focus, the filter and the level were chosen for the application of that cluster.
      drawing: hasEnded ? firstDrawing(state.lesson) : state.drawing,
      endedClusters: state.endedClusters + Number(hasEnded),
      // A page that has seen no cluster yet has its selection from before a reload.
      ...(!hasEnded && selection !== undefined && { subject: { ...selection, scene: clusterNow } }),
      opened: hasEnded ? lessonBox(state.lesson) : state.opened,
      triedEdit: hasEnded ? undefined : state.triedEdit,
      showsSequence: state.showsSequence,
      // The film of a check outlives the clusters that replay its moments.
      ...(state.film !== undefined &&
        state.film.state !== 'traffic' && { film: state.film, showsFilm: state.showsFilm }),
      result: state.result,
      showsResult: state.showsResult && !hasEnded,
      showsKnown: state.showsKnown && !hasEnded,
      hasPorts: state.hasPorts,
      firstStep: state.firstStep,
      isClusterExpected: state.isClusterExpected,
      ...(state.preview !== undefined && {
        preview: state.preview,
        subject: state.subject,
        isExplained: state.isExplained,
      }),
      textView: state.textView,
      showsSystemPods: state.showsSystemPods,
      analogy: state.analogy,
      lesson: state.lesson,
      picture: lab === null ? emptyPicture : state.picture,
    };
  }
  const problem = lab.phase === 'running' ? state.problem : '';
  return { ...state, lab, problem };
}

/** A new action replaces the card of a packet or of an older problem. A replay and a selection stay. */
function applyEpisode(state: ViewState, episode: Episode): ViewState {
  const next = { ...state, episode };
  const isNew = state.episode !== undefined && state.episode.root !== episode.root && !isPacket(episode);
  const request = pictureOf(state).walk?.flow;
  // A command that sent a packet began before it.
  const isLater = episode.startUs > (request?.startUs ?? -1) && !endsTestPod(episode, request);
  return isNew && isLater && isShowingNow(state) ? withScene(next, clusterNow) : next;
}

/** While the cluster works on an action, new steps may come before the current one. */
function applyFlow(state: ViewState, flow: Flow): ViewState {
  const scene = sceneOf(state.subject);
  if (scene.kind !== 'step' || scene.walk !== undefined) return { ...state, flow };
  // The user has opened another replay since the view asked.
  if (state.flow !== undefined && state.flow.root !== flow.root) return state;
  const { span, isVerdict } = state.flow?.steps[scene.number - 1] ?? {};
  const step =
    flow.steps.find((each) => each.span === span && each.isVerdict === isVerdict) ??
    flow.steps[scene.number - 1] ??
    flow.steps.at(-1);
  return withScene(
    { ...state, flow },
    step === undefined
      ? { kind: 'cluster-past', timeUs: scene.timeUs }
      : { ...scene, number: step.number, timeUs: step.atUs },
  );
}

function applyStep(state: ViewState, wanted: number, place?: PathPlace): ViewState {
  const steps = shownFlow(state)?.steps ?? [];
  const step = steps[Math.max(1, Math.min(steps.length, wanted)) - 1];
  const { opening, root = 0 } = shownFlow(state) ?? {};
  return withSubject(
    opening && wanted < opening.number ? { ...state, unfolded: root } : state,
    step === undefined
      ? state.subject
      : { kind: 'step', number: step.number, timeUs: step.atUs, walk: pictureOf(state).walk, ...(place && { place }) },
  );
}
