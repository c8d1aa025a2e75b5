// What the user does with the history of the cluster: undo, fork, and set a bookmark.
import type { Micros } from '../../lab-cluster/index.ts';
import { clockText } from '../protocol.ts';
import { forkMeans } from './format.ts';
import type { HostLink } from './host-link.ts';
import type { ViewStore } from './view-store.ts';

export interface History {
  readonly store: ViewStore;
  readonly host: HostLink;
  readonly rewind: (timeUs: Micros) => Promise<void>;
}

/** Goes back to the instant before the last request or action of a user. */
export async function undo({ store, host, rewind }: History): Promise<void> {
  const [newest] = await host.call('episodes', { limit: 1 });
  if (newest !== undefined) {
    store.dispatch({ do: 'announce', text: `Undone: ${newest.title}` });
    await rewind(Math.max(0, newest.startUs - 1));
  }
}

export async function forkHere({ store, rewind }: History): Promise<void> {
  const { goal, picture, lab } = store.state;
  if (goal.at === 'past') {
    store.dispatch({ do: 'announce', text: forkMeans(picture.revision, lab?.revision ?? picture.revision) });
    await rewind(goal.timeUs);
  }
}

export function bookmark({ store }: History): void {
  const { picture, goal } = store.state;
  store.dispatch({ do: 'bookmark', bookmark: { revision: picture.revision, timeUs: goal.at === 'past' ? goal.timeUs : picture.timeUs } });
  store.dispatch({ do: 'announce', text: `Bookmark at revision ${picture.revision}, ${clockText(picture.timeUs, true)}` });
}
