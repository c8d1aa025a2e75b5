// The files in a member's data directory. Simplified: a running member keeps its data outside these files. Its log only
// names that data, so that users can move, replace or delete the directory.

export const DATABASE_FILE = 'member/snap/db';
export const LOG_FILE = 'member/wal/0000000000000000-0000000000000000.wal';
export const DATA_FOLDERS = ['member', 'member/snap', 'member/wal'];

/** The content of the log file, as JSON. */
export interface FolderMark {
  readonly id: string;
  /** From `etcdutl snapshot restore` until a member has loaded the database: the hosts of all members' peer URLs. */
  readonly restoredFor?: readonly string[];
}

export function markText(mark: FolderMark): string {
  return `${JSON.stringify(mark)}\n`;
}

/** Undefined if the text is no mark. */
export function readMark(text: string): FolderMark | undefined {
  try {
    const { id, restoredFor } = JSON.parse(text) as Partial<Record<keyof FolderMark, unknown>>;
    if (typeof id !== 'string') return undefined;
    return Array.isArray(restoredFor) ? { id, restoredFor: restoredFor.map(String) } : { id };
  } catch {
    return undefined;
  }
}
