// Keeps the view's copy of the cluster up to date: its state, both pictures, the steps and the explanation.
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import type { Explanation } from '../../lab-cluster/index.ts';
import { overviewText, verdictCounts } from './attention.ts';
import { CursorMover } from './cursor-mover.ts';
import { createExplainer } from './explainer.ts';
import { type Fail, failIn } from './failure.ts';
import type { HostLink } from './host-link.ts';
import { Poller } from './poller.ts';
import type { Replays } from './replays.ts';
import type { ViewStore } from './view-store.ts';
import { MomentJoiner, type PictureNews } from './moment-joiner.ts';

export class ClusterFeeds {
  readonly #store: ViewStore;
  readonly #replays: Replays;
  readonly #fail: Fail;
  readonly #explainer: ReturnType<typeof createExplainer>;
  readonly #poller: Poller;
  readonly #cursor: CursorMover;
  readonly #moments: MomentJoiner;

  constructor(store: ViewStore, host: HostLink, replays: Replays) {
    this.#store = store;
    this.#replays = replays;
    this.#fail = failIn(store);
    this.#explainer = createExplainer(store, host);
    this.#poller = new Poller(store, host);
    this.#cursor = new CursorMover(store, host, this.#fail);
    this.#moments = new MomentJoiner(store);
    store.subscribe(() => {
      this.#cursor.refresh();
      this.#explainer.refresh();
      this.#poller.wake();
    });
  }

  setVisible(isVisible: boolean): void {
    this.#cursor.setVisible(isVisible);
    this.#poller.setVisible(isVisible);
  }

  takePicture(news: PictureNews): void {
    this.#moments.take(news);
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
    const isOtherHistory = historyOf(before) !== historyOf(state);
    if (isOtherHistory) this.#moments.flush();
    this.#store.dispatch({ do: 'lab', state });
    if (state?.phase !== 'running') {
      if (isOtherHistory) this.#forgetHistory();
      return;
    }
    if (isOtherHistory && before?.phase === 'running') {
      this.#forgetHistory();
      this.#store.dispatch({ do: 'rewound' });
      this.#cursor.renew();
    }
    if (before?.idle === false && state.idle) this.#announceSettled(state);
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

/** This text changes when the cluster starts, ends or is rewound. */
function historyOf(lab: LabState | null | undefined): string {
  return lab === undefined ? 'unknown' : `${lab?.phase} ${lab?.past?.timeline}`;
}
