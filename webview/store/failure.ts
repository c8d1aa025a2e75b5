// Shows an error in the view's message bar.
import { CLUSTER_ENDED } from '../protocol.ts';
import type { ViewStore } from './view-store.ts';

export type Fail = (error: unknown) => void;

export function failIn(store: ViewStore): Fail {
  return (error) => {
    const text = error instanceof Error ? error.message : String(error);
    if (text !== CLUSTER_ENDED) store.dispatch({ do: 'problem', text });
  };
}
