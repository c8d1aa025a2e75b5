// Saves which part of the cluster's past is on screen. It has only times, numbers and names, because the requests and
// results themselves may hold Secrets. The cluster computes them again after a reload of the window.
import type { Micros, SpanId } from '../../lab-cluster/index.ts';
import { isBoxAddress } from '../../lab-cluster/pictures/inside/box-address.ts';
import type { PathPlace } from '../../lab-cluster/pictures/request/request-types.ts';
import { type Basis, basisOf } from './basis.ts';
import { levelOf } from './levels.ts';
import type { OpenWhatIf } from './opened-box.ts';
import { pictureOf, sceneOf, shownFlow } from './subject.ts';
import type { FilmPlace, ViewData } from './view-data.ts';
import type { ViewState } from './view-state.ts';

export interface SavedPast {
  /** Releases up to 0.43 didn't save it. */
  readonly basis?: Basis | undefined;
  /** The task of the lesson. */
  readonly task?: string | undefined;
  /** The instant of the picture. */
  readonly goal?: ViewData['goal'] | undefined;
  /**
   * Number of the highlighted step, or 0. Earlier versions saved `step`, which counted other steps, so only their
   * instant is restored.
   */
  readonly flowStep?: number | undefined;
  /** The action of the replay. */
  readonly root?: SpanId | undefined;
  readonly place?: PathPlace | undefined;
  readonly request?: { readonly span: SpanId; readonly startUs: Micros } | undefined;
  readonly film?: SavedFilm | undefined;
  readonly whatIf?:
    | (Pick<OpenWhatIf, 'about' | 'field' | 'typed' | 'start'> & { readonly hasRun: boolean })
    | undefined;
  readonly unfolded?: SpanId | undefined;
  readonly showsEveryMessage?: boolean | undefined;
  readonly isExplained?: boolean | undefined;
}

export interface SavedFilm {
  readonly kind: 'film' | 'fromFilm';
  readonly id: string;
  /** The instant at which the user asked for the film. */
  readonly toUs: Micros;
  readonly place?: FilmPlace | undefined;
}

export function savedPast(state: ViewState): SavedPast {
  const { step, walk } = pictureOf(state);
  const scene = sceneOf(state.subject);
  return {
    basis: basisOf(state.lab),
    task: state.lesson?.title,
    goal: state.goal,
    flowStep: step,
    root: shownFlow(state)?.root,
    place: scene.kind === 'step' ? scene.place : undefined,
    request: walk?.flow && { span: walk.span, startUs: walk.flow.startUs },
    film: savedFilm(state),
    whatIf: savedWhatIf(state),
    unfolded: state.unfolded,
    showsEveryMessage: state.showsEveryMessage,
    isExplained: state.isExplained,
  };
}

/** The place of a film that is playing changes too often to be saved, so that film starts over. */
function savedFilm(state: ViewState): SavedFilm | undefined {
  const level = levelOf(state, 'film') ?? levelOf(state, 'fromFilm');
  const toUs = level?.traffic?.film.acts[0]?.toUs;
  if (level?.traffic === undefined || toUs === undefined) return undefined;
  const { filmPlace } = state;
  return { kind: level.kind, id: level.traffic.id, toUs, place: filmPlace?.mode === 'playing' ? undefined : filmPlace };
}

function savedWhatIf(state: ViewState): SavedPast['whatIf'] {
  const level = levelOf(state, 'whatIf');
  if (level === undefined) return undefined;
  const { about, field, typed, start } = level;
  return { about, field, typed, start, hasRun: level.state !== undefined };
}

/** Leaves out every value of a wrong type. */
export function loadPast(saved: SavedPast): SavedPast {
  const { basis, task, goal, flowStep, root, place, request, film, whatIf, unfolded } = saved;
  const isPast = goal?.at === 'past' && areNumbers(goal.timeUs);
  const isStep = isPast && areNumbers(flowStep, root) && flowStep !== 0;
  const isFilm = (film?.kind === 'film' || film?.kind === 'fromFilm') && areNumbers(film.toUs);
  const isWhatIf = isBoxAddress(whatIf?.about?.address) && typeof whatIf?.typed === 'object' && whatIf.typed !== null;
  return {
    basis: areNumbers(basis?.newest) ? basis : undefined,
    task: typeof task === 'string' ? task : undefined,
    goal: isPast ? goal : undefined,
    flowStep: isStep ? flowStep : undefined,
    root: isStep ? root : undefined,
    place: areNumbers(place?.call) ? place : undefined,
    request: areNumbers(request?.span, request?.startUs) ? request : undefined,
    film: isFilm
      ? { ...film, place: areNumbers(film.place?.index, film.place?.second) ? film.place : undefined }
      : undefined,
    whatIf: isWhatIf ? { ...whatIf, start: loadStart(whatIf.start) } : undefined,
    unfolded: areNumbers(unfolded) ? unfolded : undefined,
    showsEveryMessage: saved.showsEveryMessage === true,
    isExplained: saved.isExplained === true,
  };
}

export function loadStart(start: OpenWhatIf['start']): OpenWhatIf['start'] {
  return areNumbers(start?.eventCount, start?.atUs, start?.inputs) ? start : undefined;
}

function areNumbers(...values: readonly unknown[]): boolean {
  return values.every((value) => typeof value === 'number');
}
