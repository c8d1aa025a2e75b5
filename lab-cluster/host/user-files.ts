// The files that the user names in the editor's commands for sessions and imports. The worker reads and writes them
// itself, so that large texts do not pass through the editor's thread.
import type { WrittenSession } from '../index.ts';
import { listed } from '../base/text/phrases.ts';

export interface UserFiles {
  readSessionFile(path: string): Promise<string>;
  readImportFile(path: string): Promise<string>;
  /** Returns what the user is told about the file. */
  saveSession(path: string, session: WrittenSession): Promise<readonly string[]>;
}

/** The content of a saved session file, and a warning. */
export function savedSentences(
  path: string,
  bytes: number,
  { hash, inputs, secrets, whyNoInputs, leftOut }: WrittenSession,
): readonly string[] {
  const content =
    whyNoInputs === undefined ? `${inputs} inputs, hash ${hash}` : `only the stored state, because ${whyNoInputs}`;
  return [
    `Saved ${path} (${Math.ceil(bytes / 1024)} KiB): ${content}.`,
    `The file holds the cluster's Secrets (${secrets} now), its keys, and what you sent to it, without encryption. Share it with care: ` +
      'with these keys, another user of this computer can become the administrator of this cluster, until you replace them.',
    ...(leftOut
      ? [
          `It leaves out the bookmarks that belong to another cluster, cannot be read or do not fit: ${listed(
            leftOut.map((name) => `“${name}”`),
            8,
          )}.`,
        ]
      : []),
  ];
}
