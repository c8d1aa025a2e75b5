// Continues a saved cluster with its whole past, by replaying the inputs that are kept with it. Otherwise it names the
// reason why the cluster must restart from its saved state.
import { isRenewalDue } from '../cluster/saved/saved-certificates.ts';
import { type ReplayEnd, replaySteps } from '../cluster/time/replay.ts';
import { hasStoredState } from '../cluster/time/reopen/stored-state-check.ts';
import { type Cluster, type ClusterOptions, createCluster, RELEASE } from '../index.ts';
import type { Arrival } from './arrival.ts';
import type { Bookmark } from './bookmarks.ts';
import { loadBookmarks, recordingOf, type Surroundings } from './earlier-runs.ts';
import type { RestartReason } from './lab-messages.ts';
import type { NotedState } from './saved-notes.ts';
import type { SavedRecording } from './saved-past.ts';

/** A new worker replays this many events in about two seconds. */
export const MAX_EVENTS = 40_000;
/** Larger files would delay the start just by being read. */
const MAX_BYTES = 8 * 1024 * 1024;
/** Some events cost far more than others, and some computers are slow. */
const MAX_REPLAY_MS = 5_000;

/** The name of a memo with the instant at which the cluster last restarted, and its event count after that boot. */
export const RESTART_MEMO = 'restart';

export interface KeptHistory {
  readonly kept: NotedState;
  /** The bookmark that stands for the saved state. */
  readonly restart: Bookmark;
  /** The date that a restarted cluster would have. */
  readonly dateMs: number;
  readonly nowMs: () => number;
}

/** Rejects if the files of the history cannot be read, or if its inputs don't run. */
export async function replayKeptHistory(around: Surroundings, history: KeptHistory): Promise<Arrival | RestartReason> {
  const { kept, restart, dateMs, nowMs } = history;
  if (!restart.isExact) return 'not-replayable';
  if ((await around.past.recordingBytes(restart.id)) > MAX_BYTES) return 'too-long';
  const recording = recordingOf(around, restart.id);
  const obstacle = obstacleTo(recording, around.options);
  if (obstacle !== undefined) return obstacle;
  const { options, last } = recording;
  const { timeUs } = kept.state;
  // This history ends where it begins, so its replay would be a cluster that hasn't booted.
  if (options.resume?.timeUs === timeUs) return 'not-replayable';
  const cluster = createCluster(options);
  // The log and the state are separate writes, so a closed tab may leave one of them a little ahead of the other.
  const end = last.atUs === timeUs ? { eventCount: last.eventCount, atUs: timeUs } : { timeUs };
  const steps = stepsOf(cluster, recording, kept, end);
  if (!(await around.time.inSlices(within(steps, MAX_REPLAY_MS, nowMs)))) return 'too-long';
  if (!isSavedCluster(cluster, recording, kept)) return 'not-replayable';
  if (isRenewalDue(cluster.parts.machines.laptop, dateMs)) return 'certificates';
  loadBookmarks(around, recording);
  return { cluster, options };
}

/** The requests that failed during a restart don't count against the application, but no input records that. */
function* stepsOf(
  cluster: Cluster,
  recording: SavedRecording,
  kept: NotedState,
  end: ReplayEnd,
): Generator<void, void> {
  const { options, inputs, last } = recording;
  const [atUs, eventCount] = new Map(kept.memos).get(RESTART_MEMO) ?? [];
  if (atUs === options.resume?.timeUs && typeof eventCount === 'number' && eventCount <= last.eventCount) {
    yield* replaySteps(cluster, inputs, { eventCount });
    cluster.parts.packets.requests.discountReload();
  }
  yield* replaySteps(cluster, inputs, end);
}

function obstacleTo({ release, options, last }: SavedRecording, wanted: ClusterOptions): RestartReason | undefined {
  if (release !== RELEASE) return 'other-release';
  // A reload is how the user makes the cluster read their image files again.
  if (JSON.stringify(options.images ?? []) !== JSON.stringify(wanted.images ?? [])) return 'other-images';
  return last.eventCount - (options.eventsBefore ?? 0) > MAX_EVENTS ? 'too-long' : undefined;
}

function isSavedCluster(cluster: Cluster, { last }: SavedRecording, { state, activeFaults }: NotedState): boolean {
  const isAtHash = last.atUs === state.timeUs || last.eventCount === cluster.eventCount;
  if (isAtHash && cluster.traceHash !== last.hash) return false;
  return cluster.revision === state.etcd.revision && hasStoredState(cluster, { state, faults: activeFaults });
}

/** Returns false if the steps have not ended in time. */
function* within(steps: Generator<void, void>, limitMs: number, nowMs: () => number): Generator<void, boolean> {
  const endMs = nowMs() + limitMs;
  while (steps.next().done !== true) {
    if (nowMs() > endMs) return false;
    yield;
  }
  return true;
}
