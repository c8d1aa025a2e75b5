// Takes the user's bookmarks to a session file, each with its snapshot, and back.
import type { LoggedInput } from '../cluster/cluster-types.ts';
import type { SessionBookmark, SessionFile } from '../cluster/time/session-format.ts';
import type { Missing } from '../cluster/time/snapshots/missing.ts';
import { withSharedKeys } from '../cluster/wiring/cluster-keys.ts';
import type { Lab } from './lab.ts';
import { TimeTravel } from './time-travel.ts';
import { taggedJson } from '../cluster/time/session-json.ts';
import { Keeper } from './keeper.ts';

export async function bookmarksToSave(lab: Lab): Promise<readonly SessionBookmark[]> {
  const time = lab.feature(TimeTravel);
  const saved: SessionBookmark[] = [];
  for (const bookmark of time.bookmarks.all.filter(({ isFork }) => !isFork)) {
    const { name, timeUs, revision, isHere, recording } = bookmark;
    const eventCount = recording && 'eventCount' in recording.end && { eventCount: recording.end.eventCount };
    const place = isHere && recording && { inputs: recording.inputs.length, ...eventCount };
    saved.push({ name, timeUs, revision, ...place, snapshot: await time.snapshotOf(bookmark) });
  }
  return saved;
}

/** `replayed`: the inputs of the session, if they have led to its hash. Returns the bookmarks that cannot be added or saved. */
export function addSessionBookmarks(lab: Lab, session: SessionFile, replayed: readonly LoggedInput[] | undefined): readonly Missing[] {
  const { options } = lab;
  const { bookmarks } = lab.feature(TimeTravel);
  const { past } = lab.feature(Keeper);
  const endUs = typeof session.recording === 'string' ? 0 : session.recording.end.atUs;
  let roomBytes = past?.importBytes ?? 0;
  return session.bookmarks.flatMap(({ name, timeUs, revision, eventCount, inputs, snapshot: stored }): Missing[] => {
    const end = eventCount === undefined ? { timeUs } : { eventCount, atUs: timeUs };
    // Saving replays a bookmark without a snapshot. So one beyond the end of the history could keep the next save busy for years.
    const recording = replayed && inputs !== undefined && timeUs <= endUs ? { inputs: replayed.slice(0, inputs), end } : undefined;
    const snapshot = stored && { ...stored, state: withSharedKeys(stored.state) };
    if (bookmarks.room === 0 || (recording ?? snapshot) === undefined) return [{ type: 'bookmark', name }];
    const place = recording ? { recording, isHere: true } : { isHere: false, leftUs: Math.min(timeUs, options.resume?.timeUs ?? 0) };
    // Each is saved as a whole state.
    if (past !== undefined && roomBytes >= 0) roomBytes -= taggedJson((snapshot ?? session).state).length;
    const isSaved = roomBytes >= 0;
    bookmarks.add(
      { name, timeUs, revision, options, snapshot, dateMs: (snapshot ?? session).dateMs, isFork: false, ...place },
      { isSaved },
    );
    return isSaved ? [] : [{ type: 'room', name }];
  });
}
