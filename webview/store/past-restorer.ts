// Brings back the part of a saved screen that needs the cluster's past, as soon as the cluster runs. If the cluster has
// restarted without that past, it tells the user why.
import type { LabState, RestartReason } from '../../lab-cluster/host/protocol.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';
import type { Scene } from '../subjects/registry.ts';
import { type Basis, basisOf } from './basis.ts';
import { shownTraffic } from './film-link.ts';
import type { HostLink } from './host-link.ts';
import { isOpen, type Level, withReopened } from './levels.ts';
import { withScene } from './reduce-subject.ts';
import type { SavedPast } from './saved-past.ts';
import { memoryOf } from './screen-memory.ts';
import { sceneOf, selectedName } from './subject.ts';
import type { ViewState } from './view-state.ts';
import type { ViewStore } from './view-store.ts';

const REASONS: Readonly<Record<RestartReason, string>> = {
  stopped: 'the cluster had to start again',
  lesson: 'a lesson’s cluster restarts after a reload',
  'too-long': 'restoring the cluster’s history would have taken too long',
  'other-release': 'kubelab has been updated',
  'other-images': 'your image files have changed',
  certificates: 'the cluster had to restart to renew its certificates',
  'not-replayable': 'the cluster’s history could not be restored',
};

export class PastRestorer {
  /** It stays in the saved view until it's on screen, so that a second reload doesn't lose it. */
  awaited: SavedPast | undefined;
  readonly #store: ViewStore;
  readonly #host: HostLink;
  #hasBegun = false;

  constructor(store: ViewStore, host: HostLink) {
    this.#store = store;
    this.#host = host;
  }

  /** Call this with each state of the lab, after the store has it. */
  takeLab(lab: LabState | null): void {
    const saved = this.awaited;
    if (saved === undefined || this.#hasBegun || lab?.phase !== 'running') return;
    this.#hasBegun = true;
    const { restart } = lab.past ?? {};
    if (hasPastOf(saved, lab)) return void this.#restore(saved, saved.basis ?? basisOf(lab));
    this.awaited = undefined;
    this.#store.dispatch({ do: 'notice', text: restart === undefined ? '' : lossText(saved, restart.reason) });
  }

  async #restore(saved: SavedPast, basis: Basis): Promise<void> {
    const place = placeOf(this.#store.state);
    // A drill refuses some of these requests, and a cluster may have dropped an old record.
    const [shown, film, whatIf] = await Promise.all([
      this.#scene(saved).catch(() => undefined),
      this.#film(saved).catch(() => undefined),
      this.#whatIf(saved, basis).catch(() => undefined),
    ]);
    const { state } = this.#store;
    const isWanted = this.awaited === saved && placeOf(state) === place && !isOpen(state, 'film');
    this.awaited = undefined;
    if (!isWanted) return;
    const reopened = [film, isOpen(state, 'box') ? whatIf : undefined].filter((level) => level !== undefined);
    const memory = {
      ...memoryOf(shown === undefined ? state : withScene(state, shown.scene)),
      basis,
      task: saved.task ?? '',
      levels: withReopened(state.levels, reopened),
      flow: shown?.flow ?? state.flow,
      filmPlace: saved.film?.place,
      unfolded: saved.unfolded ?? 0,
      showsEveryMessage: saved.showsEveryMessage === true,
      isExplained: saved.isExplained === true,
    };
    const isPlain = shown === undefined && reopened.length === 0 && !memory.isExplained;
    if (!isPlain) this.#store.dispatch({ do: 'recall', memory, lab: state.lab ?? null });
  }

  async #scene(saved: SavedPast): Promise<{ readonly scene: Scene; readonly flow?: Flow } | undefined> {
    const { goal, flowStep: number = 0, root, place, request, showsEveryMessage } = saved;
    const walk = request && (await this.#host.call('shownRequest', request));
    if (request !== undefined && !walk) return undefined;
    if (goal?.at !== 'past') return walk && { scene: { kind: 'packet', walk } };
    const { timeUs } = goal;
    if (root === undefined) return { scene: { kind: 'cluster-past', timeUs } };
    const scene = { kind: 'step', number, timeUs, walk, ...(place && { place }) } as const;
    if (walk !== undefined) return { scene };
    const flow = await this.#host.call('flow', { root, ...(showsEveryMessage && { everyMessage: true }) });
    // Another cluster may have an action with the same number.
    return flow.steps.some(({ atUs }) => atUs <= timeUs) ? { scene, flow } : undefined;
  }

  async #film({ film: saved }: SavedPast): Promise<Level | undefined> {
    const film = saved && (await this.#host.call('trafficFilm', { toUs: saved.toUs }));
    return film && { kind: saved.kind, traffic: shownTraffic(saved.id, film) };
  }

  /** A What if that had already run is marked as interrupted, so it runs again. */
  async #whatIf({ whatIf }: SavedPast, basis: Basis): Promise<Level | undefined> {
    if (whatIf === undefined) return undefined;
    const { about, field, typed, start, hasRun } = whatIf;
    const offer = await this.#host.call('whatIfFields', about);
    const state = hasRun ? ({ stage: 'running', share: 0 } as const) : undefined;
    return { kind: 'whatIf', about, offer, field, typed, basis, start, state };
  }
}

function hasPastOf({ basis, goal }: SavedPast, { past, newest, timeUs }: LabState): boolean {
  if (goal?.at === 'past' && goal.timeUs > timeUs) return false;
  if (basis === undefined) return past?.restart === undefined;
  // A new cluster counts its timelines from the start again.
  return basis.timeline === past?.timeline && basis.newest <= newest;
}

/** This text changes when the user goes elsewhere. A box that no longer exists closes by itself. */
function placeOf(state: ViewState): string {
  const levels = state.levels.map(({ kind }) => kind).filter((kind) => kind !== 'box');
  // A draft takes the card by itself, so the user hasn't moved.
  const { kind } = sceneOf(state.subject);
  return JSON.stringify([kind === 'draft' ? 'cluster-now' : kind, selectedName(state), levels]);
}

/** Empty if the user has lost nothing that they were looking at. */
function lossText(saved: SavedPast, reason: RestartReason): string {
  const isSameCluster = (saved.task !== undefined) === (reason === 'lesson');
  // After Stop Cluster and in a lesson, an empty timeline is no surprise.
  const missesTimeline = (saved.basis?.newest ?? 0) !== 0 && reason !== 'stopped' && reason !== 'lesson';
  const lost = nameOf(saved) ?? (missesTimeline ? 'the timeline' : undefined);
  return isSameCluster && lost !== undefined
    ? `Your objects are back, but not ${lost}, because ${REASONS[reason]}.`
    : '';
}

function nameOf({ film, whatIf, request, root, goal }: SavedPast): string | undefined {
  if (whatIf !== undefined) return 'your What if';
  if (film?.kind === 'film') return 'the film';
  if (request !== undefined) return 'the request’s path';
  if (root !== undefined) return 'the replay';
  return goal?.at === 'past' ? 'the moment that you were looking at' : undefined;
}
