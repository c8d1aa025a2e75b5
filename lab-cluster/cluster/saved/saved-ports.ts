// Saves which ports of the user's computer a cluster may call, if it has objects from a session file, lesson or import.
import type { SavedState } from './saved-state.ts';

/** The name among the saved files. */
const ALLOWED_PORTS = 'allowed ports';

/** Undefined if the saved cluster may call every port. */
export function savedAllowedPorts(state: SavedState | undefined): readonly number[] | undefined {
  return state?.files[ALLOWED_PORTS]?.split(' ').filter(Boolean).map(Number);
}

export function withAllowedPorts(state: SavedState, ports: ReadonlySet<number> | undefined): SavedState {
  return ports === undefined ? state : { ...state, files: { ...state.files, [ALLOWED_PORTS]: [...ports].join(' ') } };
}
