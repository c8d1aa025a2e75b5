// Lets a lesson start from a stored state of the lesson that it continues, so that it needn't run all earlier solutions.
// A state is used only if the scripts and the version of Kubernetes are still those that made it.
import { DEFAULT_START_MS } from '../../../base/sim/calendar.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { hashText } from '../../../base/text/hash-text.ts';
import type { ClusterOptions } from '../../../cluster/cluster-types.ts';
import { releaseToInstall, saveRelease } from '../../../cluster/saved/saved-release.ts';
import type { SavedState } from '../../../cluster/saved/saved-state.ts';
import { type PackedState, unpackState } from '../../../cluster/saved/volumes/packed-state.ts';
import { withKeys, withNewKeys } from '../../../cluster/wiring/cluster-keys.ts';
import { toText } from '../../../unix/bytes.ts';
import { loadPrograms } from '../../../unix/load-programs.ts';
import type { Lesson } from '../lesson.ts';
import { setupOf } from '../revisions/revision.ts';
import { loadStoredStates } from './load-stored-states.ts';

const TIMESTAMP = /(?<=")\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?=(?:\.\d+)?Z")/g;

/** Names the state in which the solutions of `solved` leave a cluster with these options. */
export function storedKeyOf(solved: Lesson, options: ClusterOptions): string {
  return String(hashText(JSON.stringify([setupOf(solved), saveRelease(releaseToInstall(options))])));
}

/** Whether a cluster with these options began where the solutions of `solved` end. */
export function beginsAfter(solved: Lesson, options: ClusterOptions): boolean {
  return options.resume !== undefined && storedKeyOf(solved, options) in loadStoredStates();
}

/** The same options, unless a state is stored for one of the lessons before this one. Then they resume the newest. */
export function withStoredStart({ continues }: Lesson, options: ClusterOptions): ClusterOptions {
  if (continues === undefined) return options;
  const stored = loadStoredStates()[storedKeyOf(continues, options)];
  if (stored === undefined) return withStoredStart(continues, options);
  const text = toText([...loadPrograms().inflate(latinOfBase64(stored), 0)].join(''));
  return { ...options, resume: ownState(text, options) };
}

/** Each learner gets keys of their own, and objects that are only minutes old. */
function ownState(text: string, options: ClusterOptions): SavedState {
  const { calendarMs = DEFAULT_START_MS, keySecret } = options;
  const laterS = Math.floor((calendarMs - DEFAULT_START_MS) / 1000);
  const later = (date: string): string => new Date(parseDateMs(`${date}Z`) + laterS * 1000).toISOString().slice(0, 19);
  const state = unpackState(JSON.parse(text.replace(TIMESTAMP, later)) as PackedState);
  return withKeys(keySecret === undefined ? state : withNewKeys(state, keySecret), options);
}
