// Keeps the view's copy of the cluster up to date: its state, both pictures, the steps and the explanation.
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import type { Explanation, SpanId } from '../../lab-cluster/index.ts';
import { overviewText, verdictCounts } from './attention.ts';
import { applicationFeed, clusterFeed, CursorMover } from './cursor-mover.ts';
import { createExplainer } from './explainer.ts';
import { type Fail, failIn } from './failure.ts';
import type { HostLink } from './host-link.ts';
import { Poller } from './poller.ts';
import type { Replays } from './replays.ts';
import type { ViewStore } from './view-store.ts';

export class ClusterFeeds {
  readonly #store: ViewStore;
  readonly #replays: Replays;
  readonly #fail: Fail;
  readonly #explainer: ReturnType<typeof createExplainer>;
  readonly #poller: Poller;
  readonly #pictures: readonly CursorMover[];

  constructor(store: ViewStore, host: HostLink, replays: Replays) {
    this.#store = store;
    this.#replays = replays;
    this.#fail = failIn(store);
    this.#explainer = createExplainer(store, host);
    this.#poller = new Poller(store, host);
    this.#pictures = [clusterFeed(host), applicationFeed(host)].map((feed) => new CursorMover(store, feed, this.#fail));
    store.subscribe(() => {
      for (const picture of this.#pictures) picture.refresh();
      this.#explainer.refresh();
      this.#poller.wake();
    });
  }

  /** Loads the steps that the user looked at before the page was reloaded. */
  restoreReplay(root: SpanId): void {
    this.#poller.restore(root, () => this.#replays.returnToLive());
  }

  setVisible(isVisible: boolean): void {
    for (const picture of this.#pictures) picture.setVisible(isVisible);
    this.#poller.setVisible(isVisible);
  }

  /** Takes an explanation that the extension sent together with the subject. */
  takeExplanation(explanation: Explanation): void {
    this.#explainer.give(explanation);
  }

  /** Takes the state of the lab that a request will return. */
  takeAnswer(answer: Promise<LabState>): void {
    answer.then(this.takeLab).catch(this.#fail);
  }

  readonly takeLab = (state: LabState | null): void => {
    const before = this.#store.state.lab;
    this.#store.dispatch({ do: 'lab', state });
    if (state?.phase !== 'running') {
      if (before === undefined || before?.phase !== state?.phase) this.#forgetHistory();
    } else if (before?.phase === 'running' && before.past?.timeline !== state.past?.timeline) {
      this.#forgetHistory();
      this.#store.dispatch({ do: 'rewound' });
      for (const picture of this.#pictures) picture.renew();
    }
    if (state?.phase === 'running' && before?.idle === false && state.idle) this.#announceSettled(state);
  };

  #forgetHistory(): void {
    this.#replays.stop();
    this.#poller.forget();
  }

  #announceSettled({ revision }: LabState): void {
    const view = this.#store.state;
    if (view.goal.at !== 'live') return;
    // A new cluster can settle before its first picture arrives.
    const counts = view.picture.nodes.length === 0 ? '' : ` ${overviewText(view.picture)}${verdictCounts(view)}`;
    this.#store.dispatch({ do: 'announce', text: `Settled at revision ${revision}.${counts}` });
  }
}
