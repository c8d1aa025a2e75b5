// Gives the JSON of a session file in formats 1 to 3 the shape of format 4. The reader checks the result, so wrong
// fields pass through.
import { isPlainObject } from '../api/shared/object/plain-object.ts';
import { withLostFiles } from './volume-texts.ts';

type Fields = Readonly<Record<string, unknown>>;

export function migrateSession(file: Fields, format: number): Fields {
  if (format > 3) return file;
  return { ...withLostFiles(file), bookmarks: format < 3 ? bookmarksOfRecording(file) : bookmarksWithAllTexts(file) };
}

/** Formats 1 and 2 kept the bookmarks inside the recording. */
function bookmarksOfRecording({ recording, bookmarks }: Fields): unknown {
  return isPlainObject(recording) ? recording['bookmarks'] : bookmarks;
}

/**
 * Format 3 wrote the texts of each bookmark as changes, and the volumes were among them. `volume-texts.ts` needs all of
 * a state's texts.
 */
function bookmarksWithAllTexts({ bookmarks, state }: Fields): unknown {
  if (!Array.isArray(bookmarks) || !isPlainObject(state)) return bookmarks;
  let texts = textsOf(state);
  return bookmarks.map((bookmark: unknown) => {
    const snapshot = isPlainObject(bookmark) ? bookmark['snapshot'] : undefined;
    const changes = isPlainObject(snapshot) ? snapshot['state'] : undefined;
    if (!isPlainObject(changes) || !isPlainObject(changes['files']) || !Array.isArray(changes['absentFiles']))
      return bookmark;
    const absent = new Set<unknown>(changes['absentFiles']);
    texts = Object.fromEntries(Object.entries({ ...texts, ...textsOf(changes) }).filter(([name]) => !absent.has(name)));
    return {
      ...(bookmark as Fields),
      snapshot: withLostFiles({ ...(snapshot as Fields), state: { ...changes, files: texts } }),
    };
  });
}

function textsOf({ files }: Fields): Fields {
  return isPlainObject(files) ? files : {};
}
