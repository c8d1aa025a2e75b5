// Builds clusters from the kept past: the timelines that ran before the cluster was last restarted from its saved state.
import { otherReleaseReason } from '../cluster/time/session-format.ts';
import { type ClusterOptions, hostOptionsOf, type LoggedInput, oneLine, RELEASE, type ReplayEnd } from '../index.ts';
import { type Arrival, Cancelled, type Goal } from './arrival.ts';
import type { Bookmark, Bookmarks } from './bookmarks.ts';
import { withOptionsOf } from './saved-notes.ts';
import type { SavedPast, SavedPoint, SavedRecording } from './saved-past.ts';
import { faultsOfInputs } from '../cluster/time/snapshots/faults-of-inputs.ts';
import { missingAt, missingText } from '../cluster/time/snapshots/missing.ts';
import type { Snapshot } from '../cluster/time/snapshots/snapshot.ts';
import { startSnapshot } from '../cluster/time/snapshots/start-snapshot.ts';

const MAX_UNASKED_EVENTS = 60_000;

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

/** Replays the bookmark's timeline if it can. Otherwise it starts from the stored state, and `note` says why. */
export async function arriveAtSaved(around: Surroundings, bookmark: Bookmark): Promise<Arrival & { readonly note?: string }> {
  const { time, past, options, eventCount } = around;
  let reason: string;
  try {
    return await replaySaved(around, bookmark);
  } catch (error) {
    if (error instanceof Cancelled) throw error;
    reason = error instanceof Error ? error.message : String(error);
  }
  const kept = past.readState(bookmark.id);
  const settings = { ...withOptionsOf(kept, options), eventsBefore: eventCount };
  const { missing, ...arrival } = await time.inSlices(startSnapshot(settings, await keptSnapshot(around, bookmark, kept)));
  const losses = missingText([...missing, ...missingAt(bookmark, kept.state)]);
  return { ...arrival, note: `Its stored state was opened without its history, because ${reason}. ${losses}` };
}

/** Undefined unless the log leads exactly to the state that was saved at the restart, within about two seconds. */
export async function arriveAtRestart(around: Surroundings, restart: Bookmark): Promise<Arrival | undefined> {
  const { release, options, last } = around.past.readRecording(restart.id);
  const isShort = last.eventCount - (options.eventsBefore ?? 0) <= MAX_UNASKED_EVENTS;
  if (!restart.isExact || release !== RELEASE || !isShort) return undefined;
  const arrival = await replaySaved(around, restart);
  return arrival.cluster.revision === restart.revision ? arrival : undefined;
}

/** Rejects if the bookmark's file cannot be read. */
export async function keptSnapshot(around: Surroundings, bookmark: Bookmark, kept = around.past.readState(bookmark.id)): Promise<Snapshot> {
  const { state, activeFaults, tooLarge } = kept;
  return { state, dateMs: bookmark.dateMs, tooLarge, faults: activeFaults ?? (await recordedFaults(around, bookmark)) };
}

async function recordedFaults(around: Surroundings, { id, timeUs }: Bookmark): Promise<Snapshot['faults']> {
  try {
    const { options, inputs, points } = recordingOf(around, id);
    const point = points.get(id);
    return point && (await around.time.inSlices(faultsOfInputs(options, inputs.slice(0, point.inputs), timeUs)));
  } catch (error) {
    if (error instanceof Cancelled) throw error;
    return undefined;
  }
}

/** The bookmark of the restart that ended the timeline with the goal. Undefined if the goal is in the running timeline. */
export function restartAfter({ time, past }: Surroundings, goal: Goal): Bookmark | undefined {
  const isBefore = ({ timeUs, revision }: Bookmark): boolean => ('timeUs' in goal ? goal.timeUs < timeUs : goal.revision < revision);
  const restarts = past.restarts.map((id) => time.bookmarks.get(id));
  const later = restarts.findIndex((restart) => !isBefore(restart));
  return later < 0 ? restarts.at(-1) : restarts[later - 1];
}

/** Replays the timeline that `restart` ended, up to the goal. */
export async function arriveBefore(around: Surroundings, restart: Bookmark, goal: Goal): Promise<Arrival> {
  let recording: SavedRecording;
  try {
    recording = recordingOf(around, restart.id);
    await checkOtherRelease(around, recording);
  } catch (error) {
    if (error instanceof Cancelled) throw error;
    const reason = error instanceof Error ? error.message : String(error);
    throw new Error(`that period cannot be replayed, because ${reason}. The bookmark “${restart.name}” has its last state`);
  }
  const { options, inputs, last } = recording;
  if ('timeUs' in goal && goal.timeUs > last.atUs && !restart.isExact)
    throw new Error(`the log of inputs ends before that instant. The bookmark “${restart.name}” has the last state before the restart`);
  const fromUs = options.resume?.timeUs ?? 0;
  const end = 'timeUs' in goal ? { timeUs: Math.max(fromUs, Math.round(goal.timeUs)) } : { ...goal, fromUs, toUs: last.atUs };
  const arrival = await around.time.replay(options, inputs, end);
  if ('revision' in goal && goal.revision < (options.resume?.etcd.revision ?? 0))
    throw new Error(`revision ${goal.revision} is no longer kept: the oldest one is ${options.resume?.etcd.revision}`);
  loadBookmarks(around, recording);
  return arrival;
}

async function replaySaved(around: Surroundings, { id, revision }: Bookmark): Promise<Arrival> {
  const recording = recordingOf(around, id);
  const point = recording.points.get(id);
  if (point === undefined) throw new Error('the log of inputs ends earlier');
  if (point.hash === undefined) await checkOtherRelease(around, recording);
  const arrival = await replayTo(around, recording, point, revision);
  // The history of another release may differ after this point, so its later bookmarks need their own check.
  const isChecked = (other: number): boolean => other === id || around.time.bookmarks.get(other).timeUs < arrival.cluster.nowUs;
  const points = [...recording.points].filter(([other]) => recording.release === RELEASE || isChecked(other));
  loadBookmarks(around, { ...recording, points: new Map(points) });
  return arrival;
}

/** Most instants have no recorded hash. So the timeline of another release must first replay to the last hash that it has. */
async function checkOtherRelease(around: Surroundings, recording: SavedRecording): Promise<void> {
  const { release, lastHashed } = recording;
  if (release === RELEASE) return;
  if (lastHashed === undefined) throw new Error(otherReleaseReason(release));
  await replayTo(around, recording, lastHashed);
}

/** Throws an error unless the replay reaches the hash of the point, or `revision` if the point has no hash. */
async function replayTo({ time }: Surroundings, recording: SavedRecording, point: SavedPoint, revision?: number): Promise<Arrival> {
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

/** Timelines with a common past share their options and first inputs, because `Bookmarks` compares these by identity. */
function recordingOf({ past, time, options }: Surroundings, bookmark: number): SavedRecording {
  const read = past.readRecording(bookmark);
  const loaded = time.bookmarks.all.filter(({ id, recording }) => read.points.has(id) && recording !== undefined);
  const [common] = loaded.sort((a, b) => (b.recording?.inputs.length ?? 0) - (a.recording?.inputs.length ?? 0));
  const first = common?.recording?.inputs ?? [];
  const inputs = [...first, ...read.inputs.slice(first.length)];
  return { ...read, inputs, options: common?.options ?? { ...hostOptionsOf(options), ...read.options } };
}

/** Gives the bookmarks of the timeline their recordings, so that they are found in the past of the new cluster. */
function loadBookmarks({ time }: Surroundings, { options, inputs, points }: SavedRecording): void {
  for (const [id, { inputs: count, end }] of points) time.bookmarks.load(id, options, { inputs: inputs.slice(0, count), end });
}
