// How the subject of the view changes, and with it the instant of the picture.
import type { Episode, PacketWalk } from '../../lab-cluster/index.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';
import type { PathPlace } from '../../lab-cluster/pictures/request/request-types.ts';
import type { Scene, Selection, Subject } from '../subjects/registry.ts';
import { isOnlyInDraft, wholeDraft } from './draft.ts';
import { endsTestPod, isPacket } from './episodes.ts';
import { isOpen, levelOf } from './levels.ts';
import { shownRequest } from './shown-request.ts';
import { pictureOf, sceneOf, shownFlow } from './subject.ts';
import { isMachinery } from './tabs.ts';
import type { ViewState } from './view-state.ts';

export const clusterNow = { kind: 'cluster-now', problem: 0 } as const;

/** Only this function changes the subject. The instant of the picture follows from it. Only steps can be replayed. */
export function withSubject(state: ViewState, subject: Subject): ViewState {
  const { at, step } = pictureOf({ subject });
  const endsVisit = state.tabs.isVisiting && subject.kind === 'cluster-now';
  return {
    ...state,
    subject,
    tabs: endsVisit ? { ...state.tabs, isVisiting: false } : state.tabs,
    goal: at,
    playing: state.playing && step > 0,
  };
}

/** Keeps a selection. */
export function withScene(state: ViewState, scene: Scene): ViewState {
  return withSubject(state, 'scene' in state.subject ? { ...state.subject, scene } : scene);
}

export function visiting(state: ViewState): ViewState {
  return state.tabs.tab === 'cluster' ? state : { ...state, tabs: { ...state.tabs, isVisiting: true } };
}

export function withoutPath(state: ViewState): ViewState {
  return shownRequest(state) === undefined ? state : withSubject(state, clusterNow);
}

/** A new request replaces the steps of an older one, unless they are playing. */
export function withSeenPacket(state: ViewState, walk: PacketWalk): ViewState {
  const shown = pictureOf(state).walk;
  // A film covers the subject, and Back must lead to where the user has opened it.
  if (isOpen(state, 'film')) return state;
  // The card of a known route already tells of this request.
  if (state.known?.walk.span === walk.span) return state;
  // A path from the timeline, or of a view that was hidden meanwhile, has no walk.
  const showsOther = shown === undefined ? shownRequest(state) !== undefined : shown.span !== walk.span;
  const isNewer = showsOther && !state.playing;
  if (!isShowingNow(state) && !isNewer) return state;
  return withSubject(state, { kind: 'packet', walk });
}

export function withSelection(before: ViewState, selection: Selection | undefined): ViewState {
  const needsMap = selection !== undefined && selection.kind !== 'cause' && !isOpen(before, 'box');
  const state = needsMap ? withoutPath(before) : before;
  if (selection?.kind === 'object' && isOnlyInDraft(state, selection.object))
    return withSubject(state, { ...wholeDraft, selected: selection.object });
  const shown = sceneOf(state.subject);
  const scene = shown.kind === 'draft' ? { ...shown, selected: '' } : shown;
  const needsCluster =
    selection?.kind === 'component' || (selection?.kind === 'object' && isMachinery(selection.object));
  return withSubject(
    needsCluster && levelOf(state, 'box')?.box === undefined ? visiting(state) : state,
    selection === undefined ? scene : { ...selection, scene },
  );
}

function isShowingNow({ subject }: ViewState): boolean {
  const { kind } = sceneOf(subject);
  return kind === 'cluster-now' || kind === 'draft' || kind === 'packet';
}

/** After the steps of a packet, the live scene is that packet again. */
export function liveScene({ subject }: ViewState): Scene {
  const scene = sceneOf(subject);
  const { walk } = pictureOf({ subject });
  if (walk !== undefined) return { kind: 'packet', walk };
  return scene.kind === 'cluster-now' ? scene : clusterNow;
}

/** A new action replaces the card of a packet, a line or an older problem. A replay and a selected object stay. */
export function withEpisode(state: ViewState, episode: Episode): ViewState {
  const next = { ...state, episode };
  const isNew = state.episode !== undefined && state.episode.root !== episode.root && !isPacket(episode);
  const request = pictureOf(state).walk?.flow;
  // A command that sent a packet began before it.
  const isLater = episode.startUs > (request?.startUs ?? -1) && !endsTestPod(episode, request);
  if (!isNew || !isLater || !isShowingNow(state)) return next;
  return state.subject.kind === 'line' ? withSubject(next, clusterNow) : withScene(next, clusterNow);
}

/** While the cluster works on an action, new steps may come before the current one. */
export function withFlow(state: ViewState, flow: Flow): ViewState {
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

export function withStep(state: ViewState, wanted: number, place?: PathPlace): ViewState {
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
