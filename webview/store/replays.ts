// Opens and plays replays, and moves through their steps and through the revisions of the past.
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';
import type { Micros, SpanId } from '../../lab-cluster/index.ts';
import { episodeAbout, spanLimit, stepOfRoot } from './episodes.ts';
import type { HostLink } from './host-link.ts';
import { createPlayer, hasSettled } from './player.ts';
import { clusterNow } from './reduce-subject.ts';
import { pictureOf, selectionOf, shownFlow } from './subject.ts';
import { mayReplayVisit } from './tabs.ts';
import type { ViewStore } from './view-store.ts';
import { shownRequest } from './shown-request.ts';
import type { PathPlace } from '../../lab-cluster/pictures/request/request-types.ts';
import { decidingStep, stepAt } from './steps.ts';
import { firstStep, shownOpening } from './opening.ts';
import { isOpen } from './levels.ts';

export class Replays {
  readonly #store: ViewStore;
  readonly #host: HostLink;
  readonly #fail: (error: unknown) => void;
  readonly #player: ReturnType<typeof createPlayer>;
  /** The user's first action, until it has settled. */
  #awaited: SpanId | undefined;
  #isIntroducing = false;
  /** Grows with each move of the user. A replay that arrives after the next move does not open. */
  #moves = 0;

  constructor(store: ViewStore, host: HostLink, fail: (error: unknown) => void) {
    this.#store = store;
    this.#host = host;
    this.#fail = fail;
    this.#player = createPlayer(store);
    store.subscribe(() => this.#playAwaited());
  }

  stop(): void {
    this.#awaited = undefined;
    this.#isIntroducing = false;
    this.#moves++;
    this.#player.stop();
  }

  /**
   * Plays the user's first action in the Architecture tab once it has all its steps. A lesson keeps the tab that it
   * chose.
   */
  introduce(root: SpanId): void {
    const { tabs } = this.#store.state;
    if (isOpen(this.#store.state, 'box', 'trial') || (tabs.task !== '' && tabs.tab !== 'cluster')) return;
    this.#awaited = root;
    this.#store.dispatch({ do: 'restore', part: { tabs: { ...tabs, tab: 'cluster' } } });
  }

  /** The user did not ask for that replay, so any click ends it. */
  endIntroduction(): void {
    if (this.#isIntroducing && this.#store.state.playing) this.returnToLive();
    else if (this.#isIntroducing || this.#awaited !== undefined) this.stop();
  }

  #playAwaited(): void {
    if (this.#awaited === undefined || !hasSettled(this.#store.state, this.#awaited)) return;
    this.#open(
      this.#awaited,
      (flow) => firstStep(this.#store.state, flow),
      () => this.#player.start(),
    );
    this.#isIntroducing = true;
  }

  returnToLive(): void {
    this.stop();
    this.#store.dispatch({ do: 'scene', scene: clusterNow });
  }

  goToStep(step: number): void {
    this.stop();
    this.#store.dispatch({ do: 'step', step });
  }

  toggleOpening(): void {
    const flow = shownFlow(this.#store.state);
    if (shownOpening(this.#store.state, flow)) return this.goToStep(1);
    this.goToStep(flow?.opening?.number ?? 1);
    this.#store.dispatch({ do: 'switch', part: { unfolded: 0 } });
  }

  /** Opens a connection or a station of the request on screen. */
  readonly goToPlace = (place: PathPlace): void => {
    const request = shownRequest(this.#store.state);
    if (request === undefined) return;
    this.stop();
    this.#store.dispatch({ do: 'step', step: (stepAt(request.flow, place) ?? request.step).number, place });
  };

  lookAt(timeUs: Micros): void {
    if (timeUs >= (this.#store.state.lab?.timeUs ?? Number.POSITIVE_INFINITY)) return this.returnToLive();
    this.stop();
    this.#store.dispatch({ do: 'scene', scene: { kind: 'cluster-past', timeUs } });
  }

  /**
   * In a replay it moves by one step, elsewhere in the past by one revision. From the present it goes back to the
   * newest step.
   */
  move(direction: 1 | -1): void {
    const request = shownRequest(this.#store.state);
    if (request !== undefined) return this.goToStep(request.step.number + direction);
    const { at, step } = pictureOf(this.#store.state);
    const last = shownFlow(this.#store.state)?.steps.length ?? 0;
    if (step === 0) return at.at === 'live' && last > 0 ? this.goToStep(last) : this.moveByRevision(direction);
    if (step + direction <= last) return this.goToStep(step + direction);
    this.stop();
    this.#store.dispatch({ do: 'live' });
  }

  moveByRevision(direction: 1 | -1): void {
    const { goal, lab, timeline } = this.#store.state;
    const hereUs = goal.at === 'past' ? goal.timeUs : (lab?.timeUs ?? 0);
    const { revisions } = timeline;
    const target =
      direction > 0
        ? revisions.find(({ timeUs }) => timeUs > hereUs)
        : revisions.findLast(({ timeUs }) => timeUs < hereUs);
    if (target !== undefined) this.lookAt(target.timeUs);
    else if (direction > 0) this.returnToLive();
  }

  /**
   * Plays from the current step, or from the first. At an instant without a step, it plays the action before that
   * instant.
   */
  playOrPause(): void {
    const { state } = this.#store;
    if (state.playing) return this.stop();
    const { at, step } = pictureOf(state);
    if (at.at === 'past' && step === 0) {
      const action = state.actions.findLast(({ startUs }) => startUs <= at.timeUs) ?? state.actions[0];
      return action && this.play(action.root);
    }
    const flow = shownFlow(state);
    this.goToStep(step > 0 && step < (flow?.steps.length ?? 0) ? step : firstStep(state, flow));
    this.#player.start();
  }

  play(root: SpanId): void {
    this.#open(
      root,
      (flow) => this.#workloadOf(flow)?.firstStep ?? firstStep(this.#store.state, flow),
      (flow) => {
        this.#openWorkload(flow);
        this.#player.start();
      },
    );
  }

  showAction(root: SpanId): void {
    this.#open(
      root,
      (flow) =>
        (flow.path && decidingStep(flow)?.number) ??
        this.#workloadOf(flow)?.decidingStep ??
        firstStep(this.#store.state, flow),
      (flow) => this.#openWorkload(flow),
    );
  }

  /**
   * The Architecture picture draws a rollout itself. The sequence diagram stays too, and so does the picture of a
   * lesson about something else.
   */
  #workloadOf({ workload }: Flow): Flow['workload'] {
    const { showsSequence, lesson, tabs } = this.#store.state;
    const hasOwnPicture = tabs.task !== '' || lesson?.taught !== undefined || tabs.tab === 'cluster';
    const keepsPicture = hasOwnPicture && lesson?.box?.kind !== 'workload';
    return showsSequence || keepsPicture ? undefined : workload;
  }

  #openWorkload(flow: Flow): void {
    const name = this.#workloadOf(flow)?.object;
    if (name !== undefined) this.#store.dispatch({ do: 'openBox', address: { kind: 'workload', name } });
  }

  showStep(root: SpanId, step: number): void {
    this.#open(root, () => step);
  }

  showSpan(root: SpanId): void {
    this.#open(root, async (flow) => stepOfRoot(await this.#host.call('episode', { root, limit: spanLimit }), flow));
  }

  /** Shows the newest action that touched the selected object. Without a selected object, it is the newest action. */
  async followSelection(): Promise<void> {
    const selection = selectionOf(this.#store.state);
    if (selection?.kind !== 'object') return this.goToStep(Number.POSITIVE_INFINITY);
    const episode = await episodeAbout(this.#host, selection.object);
    if (episode === undefined)
      return this.#store.dispatch({ do: 'announce', text: 'No request in the trace touched it' });
    this.#open(
      episode.root,
      ({ steps }) => steps.findLast(({ objects }) => objects.includes(selection.object))?.number ?? steps.length,
    );
  }

  #open(root: SpanId, stepOf: (flow: Flow) => number | Promise<number>, opened?: (flow: Flow) => void): void {
    this.stop();
    const moves = this.#moves;
    const show = async (flow: Flow): Promise<void> => {
      if (flow.steps.length === 0)
        throw new Error(
          flow.isTruncated ? 'The trace no longer contains these steps.' : 'This action has no steps yet.',
        );
      const step = await stepOf(flow);
      if (moves !== this.#moves) return;
      this.#store.dispatch({ do: 'replay', flow, step });
      if (flow.path === undefined && mayReplayVisit(this.#store.state.tabs)) this.#store.dispatch({ do: 'visit' });
      opened?.(flow);
    };
    this.#host
      .call('flow', { root, ...(this.#store.state.showsEveryMessage && { everyMessage: true }) })
      .then(show)
      .catch(this.#fail);
  }
}
