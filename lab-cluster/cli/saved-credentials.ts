// Saves the cookies that a served cluster's applications have set, so that a browser is still logged in after a
// restart.
import type { BrowserCredentials, SavedCredentials } from '../host/real-browsers/browser-credentials.ts';
import type { StateSource } from '../host/saver.ts';
import type { SavedState } from '../index.ts';

/** Among the state's texts. */
const CREDENTIALS = 'cookies of applications';

export function withCredentials(source: StateSource, credentials: BrowserCredentials): StateSource {
  return {
    get revision() {
      return source.revision;
    },
    save(since) {
      const state = source.save(since);
      const saved = credentials.save();
      if (state === undefined || Object.values(saved).flat().length === 0) return state;
      return { ...state, files: { ...state.files, [CREDENTIALS]: JSON.stringify(saved) } };
    },
  };
}

/** Separates them from the state with which the cluster continues. */
export function splitCredentials(state: SavedState | undefined): {
  readonly state?: SavedState;
  readonly credentials?: SavedCredentials;
} {
  if (state === undefined) return {};
  const { [CREDENTIALS]: text, ...files } = state.files;
  return {
    state: { ...state, files },
    ...(text !== undefined && { credentials: JSON.parse(text) as SavedCredentials }),
  };
}
