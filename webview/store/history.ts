// What the user does with the history of the cluster: fork, restore, and bookmarks.
import type { BookmarkRow, LabState } from '../../lab-cluster/host/protocol.ts';
import { clockText } from '../protocol.ts';
import type { HostLink } from './host-link.ts';
import { bookmarksOf } from './view-data.ts';
import type { ViewStore } from './view-store.ts';

export interface History {
  readonly store: ViewStore;
  readonly host: HostLink;
  /** Takes the state of the lab that a request has returned. */
  readonly takeLab: (state: LabState) => void;
}

/** Continues from the instant on screen. */
export async function continueFromHere(history: History, way: 'fork' | 'restore'): Promise<void> {
  const { goal, picture } = history.store.state;
  if (goal.at === 'past') {
    arrive(
      history,
      `The cluster continues from revision ${picture.revision}.`,
      await history.host.call(way, { timeUs: goal.timeUs }),
    );
  }
}

export async function goToBookmark(history: History, { id, name }: BookmarkRow): Promise<void> {
  const result = await history.host.call('goToBookmark', { id });
  arrive(history, `The cluster continues from ${name}.${result.note === undefined ? '' : ` ${result.note}`}`, result);
}

function arrive(
  { store, takeLab }: History,
  text: string,
  result: { readonly state: LabState; readonly left: BookmarkRow | undefined },
): void {
  takeLab(result.state);
  store.dispatch({
    do: 'announce',
    text: result.left === undefined ? text : `${text} The bookmark ${result.left.name} keeps the other timeline.`,
  });
}

/** Removes the bookmark at the instant on screen, or sets one. */
export async function bookmark({ store, host }: History): Promise<void> {
  const { goal, lab } = store.state;
  const timeUs = goal.at === 'past' ? goal.timeUs : lab?.timeUs;
  const known = bookmarksOf(store.state).find((mark) => mark.isHere && mark.timeUs === timeUs);
  if (known !== undefined) {
    await host.call('changeBookmark', { id: known.id });
    return store.dispatch({ do: 'announce', text: `Bookmark removed: ${known.name}` });
  }
  const added = await host.call('addBookmark', goal.at === 'past' ? { timeUs: goal.timeUs } : {});
  store.dispatch({ do: 'announce', text: `Bookmark at revision ${added.revision}, ${clockText(added.timeUs, true)}` });
}
