// How the state of the view changes when a level opens, closes or goes out of date.
import type { BoxAddress } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { LessonStrip } from '../protocol.ts';
import { basisOf, isOutdated } from './basis.ts';
import {
  after,
  change,
  isOpen,
  leave,
  type Level,
  type LevelKind,
  type LevelOf,
  levelOf,
  type Occasion,
  open,
  without,
} from './levels.ts';
import type { OpenedBox } from './opened-box.ts';
import { sceneOf } from './subject.ts';
import type { ViewState } from './view-state.ts';

type LevelChange = {
  [Kind in LevelKind]: { readonly do: 'changeLevel'; readonly kind: Kind; readonly part: Partial<LevelOf<Kind>> };
}[LevelKind];

export type LevelAction =
  | { readonly do: 'open'; readonly level: Exclude<Level, { readonly kind: 'box' }> }
  | { readonly do: 'openBox'; readonly address: BoxAddress }
  | { readonly do: 'leave'; readonly kind: LevelKind }
  | { readonly do: 'giveWay'; readonly to: Occasion }
  | LevelChange;

export function reduceLevels(state: ViewState, action: LevelAction): ViewState {
  switch (action.do) {
    case 'open':
      return withLevel(state, action.level);
    case 'openBox':
      return withBox(state, action.address);
    case 'leave':
      return withLevels(state, leave(state.levels, action.kind));
    case 'giveWay':
      return givingWay(state, action.to);
    case 'changeLevel':
      return withLevels(state, change<LevelKind>(state.levels, action.kind, action.part));
  }
}

export function withLevels(state: ViewState, levels: readonly Level[]): ViewState {
  return levels === state.levels ? state : { ...state, levels };
}

export function withLevel(state: ViewState, level: Level): ViewState {
  // The user has already arrived at the film's request, which may have opened a box.
  const box = level.kind === 'fromFilm' ? levelOf(state, 'box') : undefined;
  const levels = open(state.levels, level);
  return withLevels(state, box === undefined ? levels : open(levels, box));
}

export function givingWay(state: ViewState, occasion: Occasion): ViewState {
  return pushedAside(state, after(state.levels, occasion));
}

/** The user didn't close these levels, so they may want to see a finished trial again. */
function pushedAside(state: ViewState, levels: readonly Level[]): ViewState {
  const trial = levelOf(state, 'trial');
  const isWorthKeeping = trial?.state?.stage === 'done' && !isOpen({ levels }, 'trial');
  return withLevels(isWorthKeeping ? { ...state, lastTrial: trial } : state, levels);
}

/** A What if describes the cluster that it has copied, so it gives way when the user changes that cluster. */
export function withoutOutdated(before: ViewState, state: ViewState): ViewState {
  const hasChanged = before.lab?.phase === 'running' && isOutdated(basisOf(before.lab), state.lab);
  const next = hasChanged ? withoutWhatIfs(state) : state;
  return isKnownOutdated(next) ? withLevels(next, without(next.levels, 'known')) : next;
}

export function withoutWhatIfs(state: ViewState): ViewState {
  return pushedAside(state, without(state.levels, 'whatIf', 'trial'));
}

/** A later request says nothing against a known route, but a later change may. */
function isKnownOutdated({ known, allActions }: ViewState): boolean {
  return known !== undefined && allActions.some(({ kind, root }) => kind === 'change' && root > known.walk.span);
}

/** The way back to a film ends with the request or the box to which the film has led. */
export function withoutStaleWayToFilm(state: ViewState): ViewState {
  const isStale = state.levels.at(-1)?.kind === 'fromFilm' && sceneOf(state.subject).kind === 'cluster-now';
  return isStale ? withLevels(state, leave(state.levels, 'fromFilm')) : state;
}

function withBox(state: ViewState, address: BoxAddress): ViewState {
  const before = levelOf(state, 'box');
  return withLevel(state, {
    kind: 'box',
    address,
    // The old box stays on screen until the new one has arrived.
    box: before?.box,
    selected: address.name === before?.address.name ? before.selected : undefined,
    via: viaOf(before, address),
  });
}

/**
 * The way only leads inward: from a workload to any other box, and from any box to a pod. So Back never goes in
 * circles.
 */
function viaOf(opened: OpenedBox | undefined, { kind, name }: BoxAddress): OpenedBox['via'] {
  if (name === opened?.address.name) return opened.via;
  const from = opened?.box;
  if (from === undefined || kind === 'workload') return undefined;
  if (from.address.kind === kind) return opened?.via;
  return from.kind === 'workload' || kind === 'pod' ? { label: from.title, address: from.address } : undefined;
}

/** A task opens its box once, so the user can close it. The next task shows its own picture. */
export function withLessonBox(before: ViewState, strip: LessonStrip | undefined): ViewState {
  const isOfOtherTask = levelOf(before, 'trial')?.task !== strip?.title;
  const state = isOfOtherTask ? withLevels(before, without(before.levels, 'trial')) : before;
  const { lesson, levels } = state;
  const isSameBox = JSON.stringify(strip?.box) === JSON.stringify(lesson?.box);
  if (isSameBox && (lesson === undefined || strip?.title === lesson.title)) return state;
  if (strip?.box === undefined || isOpen(state, 'film')) return withLevels(state, without(levels, 'box', 'whatIf'));
  const box = isSameBox ? levelOf(state, 'box')?.box : undefined;
  return withLevel(state, { kind: 'box', address: strip.box, isOfLesson: true, box });
}

/** The film of a check outlives the clusters that replay its moments. */
export function levelsAfterCluster(state: ViewState): readonly Level[] {
  const film = levelOf(state, 'film');
  if (film !== undefined && film.traffic === undefined) return [film];
  const address = state.lesson?.box;
  return address === undefined ? [] : [{ kind: 'box', address, isOfLesson: true }];
}
