// Updates steps and timeline when the cluster has changed, at most four times a second, and never while it is paused or
// the view is hidden.
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { SpanId } from '../../lab-cluster/index.ts';
import type { HostLink } from './host-link.ts';
import { pictureOf, selectedName } from './subject.ts';
import type { ViewStore } from './view-store.ts';
import { isOpen, spanLimit } from './episodes.ts';
import { placeOf } from './places.ts';

const shortestPauseMs = 250;
/** The revisions, and the steps of a large action, cost more and change little, so they are updated less often. */
const longPauseMs = 1000;
/** An action gets its verdict only after a quiet time (lab-cluster/explain/request-flow/ending/ending.ts). */
const recheckAfterUs = [3_000_000, 10_000_000, 30_000_000, 60_000_000];
const maxActions = 40;
const maxKeys = 200;

export class Poller {
  readonly #store: ViewStore;
  readonly #host: HostLink;
  #visible = true;
  #busy = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** The state of the cluster at the last update of trace and timeline. */
  #seenTrace = '';
  #seenTimeline = '';
  #lastPoll = 0;
  #lastTimeline = Number.NEGATIVE_INFINITY;
  /** The timeline so far. Only newer revisions are requested. */
  #revisions: LabMethods['timeline']['result']['revisions'] = [];
  /** The timeline so far is valid while the cluster reports this text. */
  #shape = '';
  /** Grows when the history changes. Answers to earlier requests are then dropped. */
  #epoch = 0;
  /** Names the last request for steps, if the cluster was idle then. */
  #idleFlow = '';
  #idleSinceUs = 0;

  constructor(store: ViewStore, host: HostLink) {
    this.#store = store;
    this.#host = host;
  }

  forget(): void {
    this.#seenTrace = '';
    this.#seenTimeline = '';
    this.#epoch++;
    this.#revisions = [];
    this.wake();
  }

  setVisible(visible: boolean): void {
    this.#visible = visible;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.wake();
  }

  /** Schedules the next update if the cluster has changed. */
  wake(): void {
    const { lab, episode, goal } = this.#store.state;
    if (!this.#visible || this.#busy || this.#timer !== undefined || lab?.phase !== 'running') {
      return;
    }
    const mark = this.#mark();
    if (mark === this.#seenTrace && mark === this.#seenTimeline) {
      return;
    }
    const isLarge = episode?.truncated === true && episode.root === lab.newest && !lab.idle && goal.at === 'live';
    const due =
      mark === this.#seenTrace || isLarge ? this.#lastTimeline + longPauseMs : this.#lastPoll + shortestPauseMs;
    this.#timer = setTimeout(
      () => {
        this.#timer = undefined;
        void this.#poll();
      },
      Math.max(0, due - performance.now()),
    );
  }

  /** Stays the same while there is nothing new. */
  #mark(): string {
    const { lab, picture, cursor, showsEveryMessage, lesson } = this.#store.state;
    // The same cluster may have more to tell once a lesson has moved on or ended.
    const wishes = `${this.#followed() || lab?.newest} ${showsEveryMessage} ${this.#folder()} ${lesson?.place}`;
    const revision = Math.max(lab?.revision ?? 0, cursor.at === 'live' ? picture.revision : 0);
    return `${revision} ${lab?.newest ?? 0} ${lab?.idle === true} ${lab?.paused === true ? lab.timeUs : ''} ${wishes}`;
  }

  /** The action whose steps the user looks at, or 0. */
  #followed(): SpanId {
    const { state } = this.#store;
    const { step, walk } = pictureOf(state);
    return step > 0 && walk === undefined ? (state.flow?.root ?? 0) : 0;
  }

  #folder(): string | undefined {
    const { state } = this.#store;
    return placeOf(selectedName(state)).kind === 'etcd' ? state.keys.prefix : undefined;
  }

  async #poll(): Promise<void> {
    this.#busy = true;
    const mark = this.#mark();
    try {
      const isLongDue = performance.now() >= this.#lastTimeline + longPauseMs;
      const hasChanged = mark !== this.#seenTrace;
      this.#seenTrace = mark;
      if (isLongDue) {
        this.#seenTimeline = mark;
        this.#lastTimeline = performance.now();
      }
      if (hasChanged) {
        this.#lastPoll = performance.now();
        await this.#pollKeys();
        await this.#pollEpisode();
      }
      const { episode, flow } = this.#store.state;
      if (episode?.truncated === true && flow?.root === episode.root ? isLongDue : hasChanged) await this.#pollFlow();
      if (isLongDue) await Promise.all([this.#pollTimeline(), this.#pollAllActions()]);
    } catch {
      // The cluster may have stopped. Its next state says so.
    } finally {
      this.#busy = false;
      this.wake();
    }
  }

  async #pollEpisode(): Promise<void> {
    const epoch = this.#epoch;
    const actions = (await this.#host.call('episodes', { limit: maxActions })).toReversed();
    if (epoch !== this.#epoch) return;
    if (differ(actions, this.#store.state.actions)) this.#store.dispatch({ do: 'actions', actions });
    const root = actions.at(-1)?.root;
    const known = this.#store.state.episode;
    const ended = known !== undefined && known.root === root && !isOpen(known) ? known.spans.length : -1;
    // If a long action is cut short and the known part has ended, that part no longer changes.
    if (root === undefined || ended >= spanLimit) return;
    const episode = await this.#host.call('episode', { root, limit: spanLimit });
    if (epoch === this.#epoch && episode.spans.length !== ended) this.#store.dispatch({ do: 'episode', episode });
  }

  async #pollFlow(): Promise<void> {
    const epoch = this.#epoch;
    const { actions, showsEveryMessage, lab, episode, flow: known } = this.#store.state;
    const root = this.#followed() || actions.at(-1)?.root;
    if (this.#idleFlow === '' || known?.root !== root) this.#idleSinceUs = lab?.timeUs ?? 0;
    const quietUs = (lab?.timeUs ?? 0) - this.#idleSinceUs;
    const age = lab?.paused === true ? quietUs : recheckAfterUs.filter((us) => quietUs >= us).length;
    const request = lab?.idle === true ? `${epoch} ${root} ${showsEveryMessage} ${age}` : '';
    // Heartbeats alone must not make the cluster go through a large action every second.
    const isKnown = request !== '' && request === this.#idleFlow && known?.root === root && episode?.truncated === true;
    this.#idleFlow = request;
    if (root === undefined || isKnown) return;
    const flow = await this.#host.call('flow', { root, ...(showsEveryMessage && { everyMessage: true }) });
    if (epoch !== this.#epoch) return;
    if (differ(flow, this.#store.state.flow)) this.#store.dispatch({ do: 'flow', flow });
  }

  async #pollAllActions(): Promise<void> {
    const epoch = this.#epoch;
    const actions = await this.#host.call('actions', { limit: maxActions });
    if (epoch === this.#epoch && differ(actions, this.#store.state.allActions))
      this.#store.dispatch({ do: 'allActions', actions });
  }

  async #pollKeys(): Promise<void> {
    const prefix = this.#folder();
    if (prefix === undefined) return;
    const listing = await this.#host.call('etcdKeys', { prefix, limit: maxKeys });
    if (prefix === this.#folder()) this.#store.dispatch({ do: 'keys', keys: { prefix, listing } });
  }

  async #pollTimeline(): Promise<void> {
    const epoch = this.#epoch;
    const since = this.#revisions.at(-1)?.revision ?? 0;
    let timeline = await this.#host.call('timeline', { since });
    const isValid = since === 0 || timeline.shape === this.#shape;
    if (!isValid) {
      timeline = await this.#host.call('timeline', {});
    }
    if (epoch !== this.#epoch) {
      return;
    }
    this.#shape = timeline.shape;
    this.#revisions = isValid ? this.#revisions.concat(timeline.revisions) : timeline.revisions;
    this.#store.dispatch({ do: 'timeline', timeline: { ...timeline, revisions: this.#revisions } });
  }
}

/** Equal data keeps its identity, so that nothing is painted again. */
function differ(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) !== JSON.stringify(b);
}
