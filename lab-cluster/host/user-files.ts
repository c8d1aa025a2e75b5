// The files that the user names in the editor's commands for sessions and imports. The worker reads and writes them itself, so that
// large texts do not pass through the editor's thread.
import type { WrittenSession } from '../index.ts';

export interface UserFiles {
  readSessionFile(path: string): Promise<string>;
  readImportFile(path: string): Promise<string>;
  /** Returns what the user is told about the file. */
  saveSession(path: string, session: WrittenSession): Promise<readonly string[]>;
}
