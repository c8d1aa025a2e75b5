// Takes the user's bookmarks to a session file, each with its snapshot, and back.
import type { Repetition } from '../cluster/time/reopen/repeat-history.ts';
import type { SessionBookmark, SessionFile } from '../cluster/time/session-format.ts';
import type { Missing } from '../cluster/time/snapshots/missing.ts';
import { withSharedKeys } from '../cluster/wiring/cluster-keys.ts';
import type { Lab } from './lab.ts';
import { TimeTravel } from './time-travel.ts';
import { taggedJson } from '../cluster/time/session-json.ts';
import { hasLargeVolumes } from './past/past-volumes.ts';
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

/** `repetition` is that of the session's history. Returns the bookmarks that cannot be added or saved. */
export function addSessionBookmarks(
  lab: Lab,
  session: SessionFile,
  repetition: Repetition | undefined,
): readonly Missing[] {
  const { bookmarks } = lab.feature(TimeTravel);
  const { past } = lab.feature(Keeper);
  let roomBytes = past?.importBytes ?? 0;
  return session.bookmarks.flatMap((bookmark): Missing[] => {
    const { name } = bookmark;
    const moment = repetition?.moments.get(bookmark);
    const { recording, revision = bookmark.revision, snapshot: stored = bookmark.snapshot } = moment ?? {};
    const timeUs = recording?.end.atUs ?? bookmark.timeUs;
    const options = (moment && repetition?.options) ?? lab.options;
    const snapshot = stored && { ...stored, state: withSharedKeys(stored.state) };
    if (bookmarks.room === 0 || (recording ?? snapshot) === undefined) return [{ type: 'bookmark', name }];
    const isHere = recording !== undefined && options === lab.options;
    const place = {
      ...(recording && { recording }),
      ...(!isHere && { leftUs: Math.min(timeUs, lab.options.resume?.timeUs ?? 0) }),
    };
    // Each is saved as a whole state, but large volumes are shared.
    const { state } = snapshot ?? session;
    if (past !== undefined && roomBytes >= 0)
      roomBytes -= taggedJson(hasLargeVolumes(state) ? { ...state, volumes: {} } : state).length;
    const isSaved = roomBytes >= 0;
    bookmarks.add(
      {
        name,
        timeUs,
        revision,
        options,
        snapshot,
        dateMs: (snapshot ?? session).dateMs,
        isFork: false,
        isHere,
        ...place,
      },
      { isSaved },
    );
    return isSaved ? [] : [{ type: 'room', name }];
  });
}
