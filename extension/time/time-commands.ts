// The commands for history and session files, which are loaded together.
import { addBookmark, changeBookmark, showBookmarks, useBookmark } from './bookmarks.ts';
import { replaceKeys } from './new-keys.ts';
import { showDeletedHistory, showHistory } from './object-history.ts';
import { importObjects, openSession, saveSession } from './session-files.ts';
import { fork, lookAt, restore, rewind } from './travel.ts';
import { redo, undo } from './undo.ts';

export const timeCommands = {
  undo,
  redo,
  lookAt,
  rewind,
  restore,
  fork,
  addBookmark,
  showBookmarks,
  useBookmark,
  changeBookmark,
  showHistory,
  showDeletedHistory,
  saveSession,
  openSession,
  importObjects,
  replaceKeys,
};
