// Holds the state of the view, and calls listeners when it has changed.
import { type Action, reduce } from './reduce.ts';
import { shownState } from './secrecy.ts';
import { initialState, type ViewState } from './view-state.ts';

export interface ViewStore {
  /** It has nothing that a drill or an open question hides. Only the reducers see the whole state. */
  readonly state: ViewState;
  dispatch(action: Action): void;
  /** Calls `listener` after each change, until the returned function is called. */
  subscribe(listener: () => void): () => void;
}

export function createViewStore(): ViewStore {
  let state = initialState;
  let shown = state;
  const listeners = new Set<() => void>();
  return {
    get state() {
      return shown;
    },
    dispatch(action) {
      const next = reduce(state, action);
      if (next === state) {
        return;
      }
      state = next;
      shown = shownState(next);
      for (const listener of listeners) {
        listener();
      }
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
