// Builds clusters from the kept past: the timelines that ran before the cluster was last restarted from its saved
// state.
import { otherReleaseReason } from '../cluster/time/session-format.ts';
import {
  type ClusterOptions,
  hostOptionsOf,
  type LoggedInput,
  type Micros,
  oneLine,
  RELEASE,
  type ReplayEnd,
  type SavedState,
} from '../index.ts';
import { lacksFaults, withRepeatedFaults } from '../migrations/unsaved-faults.ts';
import { type Arrival, Cancelled, type Goal } from './arrival.ts';
import type { Bookmark, Bookmarks } from './bookmarks.ts';
import { withOptionsOf } from './saved-notes.ts';
import type { SavedPast, SavedPoint, SavedRecording } from './saved-past.ts';
import { hasStoredState } from '../cluster/time/reopen/stored-state-check.ts';
import { reopen, tryToRepeat } from '../cluster/time/reopen/reopen.ts';
import { outcomeOf, reopenedText } from '../cluster/time/reopen/reopened-text.ts';
import { repeatHistory, type SavedHistory } from '../cluster/time/reopen/repeat-history.ts';
import { missingAt } from '../cluster/time/snapshots/missing.ts';
import type { Snapshot } from '../cluster/time/snapshots/snapshot.ts';

export interface Surroundings {
  readonly time: {
    readonly bookmarks: Bookmarks;
    replay(options: ClusterOptions, inputs: readonly LoggedInput[], end: ReplayEnd): Promise<Arrival>;
    inSlices<Result>(steps: Generator<void, Result>): Promise<Result>;
  };
  readonly past: SavedPast;
  /** Those of the running cluster. */
  readonly options: ClusterOptions;
  readonly eventCount: number;
}

/**
 * Replays the bookmark's timeline if it can. Otherwise it repeats the timeline or starts the stored state, and `note`
 * says so.
 */
export async function arriveAtSaved(
  around: Surroundings,
  bookmark: Bookmark,
): Promise<Arrival & { readonly note?: string }> {
  const { time, past, options, eventCount } = around;
  let reason: string;
  try {
    return await replaySaved(around, bookmark);
  } catch (error) {
    if (error instanceof Cancelled) throw error;
    reason = error instanceof Error ? error.message : String(error);
  }
  const kept = past.readState(bookmark.id);
  const snapshot = { state: kept.state, dateMs: bookmark.dateMs, faults: kept.activeFaults };
  const settings = { ...withOptionsOf(kept, options), eventsBefore: eventCount };
  const opened = await time.inSlices(reopen(historyUpTo(around, bookmark, kept.state), { snapshot, settings }));
  const missing = opened.way === 'stored' ? [...opened.missing, ...missingAt(bookmark, kept.state)] : [];
  return {
    ...opened,
    note: `Its history does not replay exactly, because ${reason}. ${reopenedText(outcomeOf(opened), missing)}`,
  };
}

/** Rejects if the bookmark's file cannot be read. */
export async function keptSnapshot(around: Surroundings, bookmark: Bookmark): Promise<Snapshot> {
  const { state, activeFaults } = around.past.readState(bookmark.id);
  const snapshot: Snapshot = { state, dateMs: bookmark.dateMs, faults: activeFaults };
  const history = lacksFaults(snapshot) ? historyUpTo(around, bookmark, state) : undefined;
  const repetition = history && (await around.time.inSlices(tryToRepeat(history)));
  return withRepeatedFaults(snapshot, repetition?.past);
}

/** Undefined if the inputs are not kept. */
function historyUpTo(
  around: Surroundings,
  { id, timeUs, isRestart }: Bookmark,
  state: SavedState,
): SavedHistory | undefined {
  try {
    const { release, options, inputs, points } = recordingOf(around, id);
    const point = points.get(id);
    const recorded = point && 'atUs' in point.end ? point.end : { atUs: timeUs };
    // After a crash, the log can end before the state from which the cluster has continued.
    const end = isRestart === true && recorded.atUs < state.timeUs ? { atUs: state.timeUs } : recorded;
    return point && { release, options, inputs: inputs.slice(0, point.inputs), end };
  } catch {
    return undefined;
  }
}

export function isBefore(goal: Goal, { timeUs, revision }: Bookmark): boolean {
  return 'timeUs' in goal ? goal.timeUs < timeUs : goal.revision < revision;
}

/**
 * Where a replay reaches the goal, in a timeline that ends at `lastUs`. Throws an error if the timeline begins later.
 */
export function endAt(goal: Goal, { resume }: ClusterOptions, lastUs: Micros): ReplayEnd {
  const fromUs = resume?.timeUs ?? 0;
  if ('timeUs' in goal) return { timeUs: Math.max(fromUs, Math.round(goal.timeUs)) };
  const oldest = resume?.etcd.revision ?? 0;
  if (goal.revision < oldest)
    throw new Error(`revision ${goal.revision} is no longer kept: the oldest one is ${oldest}`);
  return { ...goal, fromUs, toUs: lastUs };
}

/**
 * The bookmark of the restart that ended the timeline with the goal. Undefined if the goal is in the running timeline.
 */
export function restartAfter({ time, past }: Surroundings, goal: Goal): Bookmark | undefined {
  const restarts = past.restarts.map((id) => time.bookmarks.get(id));
  const later = restarts.findIndex((restart) => !isBefore(goal, restart));
  return later < 0 ? restarts.at(-1) : restarts[later - 1];
}

/**
 * Replays the timeline that `restart` ended, up to the goal. That of another release is repeated if it does not replay
 * exactly.
 */
export async function arriveBefore(around: Surroundings, restart: Bookmark, goal: Goal): Promise<Arrival> {
  const lastState = `The bookmark “${restart.name}” has the last state before the restart`;
  const unlessBroken = async <Result>(work: () => Result | Promise<Result>): Promise<Result> => {
    try {
      return await work();
    } catch (error) {
      if (error instanceof Cancelled) throw error;
      throw new Error(
        `that period cannot be replayed, because ${error instanceof Error ? error.message : String(error)}. ${lastState}`,
      );
    }
  };
  const recording = await unlessBroken(() => recordingOf(around, restart.id));
  const { release, options, inputs, last } = recording;
  if ('timeUs' in goal && goal.timeUs > last.atUs && !restart.isExact)
    throw new Error(`the log of inputs ends before that instant. ${lastState}`);
  const end = endAt(goal, options, last.atUs);
  if (await isReplayable(around, recording)) {
    const arrival = await around.time.replay(options, inputs, end);
    loadBookmarks(around, recording);
    return arrival;
  }
  const endUs = 'timeUs' in end ? end.timeUs : last.atUs;
  const history = { release, options, inputs: inputs.filter(({ atUs }) => atUs <= endUs), end: { atUs: endUs } };
  const repetition = await unlessBroken(() => around.time.inSlices(repeatHistory(history)));
  return 'timeUs' in end ? repetition : around.time.replay(repetition.options, repetition.cluster.inputs, end);
}

async function replaySaved(around: Surroundings, { id, revision, isRestart }: Bookmark): Promise<Arrival> {
  const recording = recordingOf(around, id);
  const point = recording.points.get(id);
  if (point === undefined) throw new Error('the log of inputs ends earlier');
  const { release } = recording;
  if (point.hash === undefined && !(await isReplayable(around, recording)))
    throw new Error(otherReleaseReason(release));
  const arrival = await replayTo(around, recording, point, revision);
  if (release !== RELEASE) {
    const { state, activeFaults: faults } = around.past.readState(id);
    const atUs = isRestart === true ? state.timeUs : arrival.cluster.nowUs;
    if (!hasStoredState(arrival.cluster, { state, faults }, atUs)) throw new Error(otherReleaseReason(release));
  }
  // The history of another release may differ after this point, so its later bookmarks need their own check.
  const isChecked = (other: number): boolean =>
    other === id || around.time.bookmarks.get(other).timeUs < arrival.cluster.nowUs;
  const points = [...recording.points].filter(([other]) => release === RELEASE || isChecked(other));
  loadBookmarks(around, { ...recording, points: new Map(points) });
  return arrival;
}

/**
 * Most instants have no recorded hash. So the timeline of another release must first replay to the last hash that it
 * has.
 */
async function isReplayable(around: Surroundings, recording: SavedRecording): Promise<boolean> {
  const { release, lastHashed } = recording;
  if (release === RELEASE || lastHashed === undefined) return release === RELEASE;
  try {
    await replayTo(around, recording, lastHashed);
    return true;
  } catch (error) {
    if (error instanceof Cancelled) throw error;
    return false;
  }
}

/** Throws an error unless the replay reaches the hash of the point, or `revision` if the point has no hash. */
async function replayTo(
  { time }: Surroundings,
  recording: SavedRecording,
  point: SavedPoint,
  revision?: number,
): Promise<Arrival> {
  const { release, options, inputs } = recording;
  const failure = (reason: string): Error => new Error(release === RELEASE ? reason : otherReleaseReason(release));
  const arrival = await time.replay(options, inputs.slice(0, point.inputs), point.end).catch((error: unknown) => {
    throw error instanceof Cancelled ? error : failure(`its inputs do not run (${oneLine(String(error))})`);
  });
  const { cluster } = arrival;
  if (point.hash === undefined ? cluster.revision !== revision : cluster.traceHash !== point.hash)
    throw failure('its inputs lead to a different history');
  return arrival;
}

/**
 * Timelines with a common past share their options and first inputs, because `Bookmarks` compares these by identity.
 */
export function recordingOf({ past, time, options }: Surroundings, bookmark: number): SavedRecording {
  const read = past.readRecording(bookmark);
  const loaded = time.bookmarks.all.filter(({ id, recording }) => read.points.has(id) && recording !== undefined);
  const [common] = loaded.sort((a, b) => (b.recording?.inputs.length ?? 0) - (a.recording?.inputs.length ?? 0));
  const first = common?.recording?.inputs ?? [];
  const inputs = [...first, ...read.inputs.slice(first.length)];
  return { ...read, inputs, options: common?.options ?? { ...hostOptionsOf(options), ...read.options } };
}

/** Gives the bookmarks of the timeline their recordings, so that they are found in the past of the new cluster. */
export function loadBookmarks({ time }: Surroundings, { options, inputs, points }: SavedRecording): void {
  for (const [id, { inputs: count, end }] of points)
    time.bookmarks.load(id, options, { inputs: inputs.slice(0, count), end });
}
