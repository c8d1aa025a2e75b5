// Shows an error in the view's message bar.
import { ClusterEnded } from '../extension-api.ts';
import type { ViewStore } from './view-store.ts';

export type Fail = (error: unknown) => void;

export function failIn(store: ViewStore): Fail {
  return (error) => {
    if (error instanceof ClusterEnded) return;
    store.dispatch({ do: 'problem', text: error instanceof Error ? error.message : String(error) });
  };
}
