// A moment arrives in two messages: the objects for the card, and the diagram. This holds the first one back until the
// second is there, so the screen never mixes two moments.
import type { Feed } from '../protocol.ts';
import { needsDiagram } from './tabs.ts';
import { sameCursor } from './view-data.ts';
import type { ViewStore } from './view-store.ts';

export type PictureNews = Extract<Feed, { readonly type: 'picture' | 'application' }>;

export class MomentJoiner {
  readonly #store: ViewStore;
  /** In the order of their arrival. Each is a change of the one before, so none may be dropped. */
  #held: readonly PictureNews[] = [];

  constructor(store: ViewStore) {
    this.#store = store;
    store.subscribe(() => this.#held.length > 0 && !this.#showsDiagram && this.flush());
  }

  take(news: PictureNews): void {
    const isQueued = this.#held.some(({ type }) => type === news.type);
    const isOnScreen = sameCursor(news.cursor, this.#store.state.cursor) && !isQueued;
    if (isOnScreen || !this.#showsDiagram) return this.#show(news);
    const held = [...this.#held, news];
    const partner = held.findLastIndex(({ type, cursor }) => type !== news.type && sameCursor(cursor, news.cursor));
    // The other feed may already be at a later moment of the drag.
    const isDue = ({ type }: PictureNews, index: number) => partner >= 0 && (type === news.type || index <= partner);
    this.#held = held.filter((each, index) => !isDue(each, index));
    for (const each of held.filter(isDue)) this.#show(each);
  }

  /** Call this before the cluster ends or is replaced. */
  flush(): void {
    const held = this.#held;
    this.#held = [];
    for (const news of held) this.#show(news);
  }

  get #showsDiagram(): boolean {
    const { state } = this.#store;
    return state.application !== undefined && state.hasPicture && needsDiagram(state);
  }

  #show(news: PictureNews): void {
    if (news.type === 'application') this.#store.dispatch({ do: 'application', news });
    else this.#store.dispatch({ do: 'picture', delta: news.delta, cursor: news.cursor });
  }
}
