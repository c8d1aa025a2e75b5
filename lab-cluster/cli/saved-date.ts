// Saves the date of a served cluster with its state. A cluster that ran faster than real time must not continue at an
// earlier date.
import type { StateSource } from '../host/saver.ts';
import type { Cluster, SavedState } from '../index.ts';

/** Among the state's texts: the date at virtual instant 0, in seconds since 1970. */
const DATE = 'date';
/** The start options accept no later date. */
const YEAR_2100_S = 4_102_444_800;
/**
 * A start runs faster than real time. Without this, quick restarts at ×1 would move the date further and further ahead.
 */
const TOLERANCE_MS = 10_000;

export function withDate(cluster: Cluster): StateSource {
  return {
    get revision() {
      return cluster.revision;
    },
    save(since) {
      const state = cluster.save(since);
      const seconds = Math.round(cluster.dateMs / 1000 - cluster.nowUs / 1_000_000);
      return state && { ...state, files: { ...state.files, [DATE]: String(seconds) } };
    },
  };
}

/** Empty unless the saved cluster is ahead of the computer's clock. Files of earlier releases have no date. */
export function savedDate(state: SavedState | undefined): { readonly calendarMs?: number } {
  const seconds = Number(state?.files[DATE]);
  const aheadMs = seconds * 1000 + (state?.timeUs ?? 0) / 1000 - Date.now();
  return aheadMs > TOLERANCE_MS && seconds > 0 && seconds <= YEAR_2100_S ? { calendarMs: seconds * 1000 } : {};
}
