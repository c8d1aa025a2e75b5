// The content that a checkout would give a file of a commit, found without running a filter.
import { createHash } from 'node:crypto';
import { isUtf16, shownText } from '../../../base/text/file-text.ts';
import { type CommitTree, hasHash } from './commit-tree.node.ts';
import type { Conversion } from './conversions.node.ts';
import type { UnreadFile } from './revision-types.ts';
import type { WorkingTree } from './working-tree.node.ts';

export interface Repository {
  readonly top: string;
  readonly tree: CommitTree;
  readonly working: WorkingTree;
  conversionOf(path: string): Conversion;
}

const LFS_POINTER = /^version https:\/\/git-lfs\S+\n(?:.*\n)*?oid sha256:(\w+)\n/;
const GIT_CRYPT = '\0GITCRYPT\0';

/**
 * `today` is the file on disk. Most files are unchanged, and need no process. A string says why the content is unknown.
 */
export function checkedOut(
  { tree, working, conversionOf }: Repository,
  path: string,
  today: Uint8Array | undefined,
): Uint8Array | UnreadFile['reason'] {
  const hash = tree.entries.get(path)?.hash;
  if (today !== undefined && hasHash(today, hash)) return today;
  // Line ends and encodings are a real change only if Git stores them.
  const isPlain = today !== undefined && !today.includes(13) && !isUtf16(today);
  // Git goes on storing CRLF in a file that it has once stored so.
  const isStoredAsItIs = isPlain || (today !== undefined && hasHash(today, working.staged(path)?.hash));
  const conversion = isStoredAsItIs ? undefined : conversionOf(path);
  if (today !== undefined && conversion !== undefined && hasHash(storedForm(today, conversion), hash)) return today;
  const filtered = working.filtered(path);
  if (today !== undefined && filtered?.isEdited === false && working.staged(path)?.hash === hash) return today;
  const stored = tree.content(path);
  if (stored === undefined) return 'partial clone';
  const start = stored.toString('latin1', 0, 1024);
  const pointer = LFS_POINTER.exec(start)?.[1];
  if (pointer !== undefined)
    return today !== undefined && createHash('sha256').update(today).digest('hex') === pointer ? today : 'filter';
  if (start.startsWith(GIT_CRYPT)) return 'filter';
  // A filter that is not installed leaves the file as it is stored.
  if (filtered !== undefined && !(today !== undefined && hasHash(today, working.staged(path)?.hash))) return 'filter';
  const wantsCrlf =
    today === undefined ? conversion?.writesCrlf : conversion?.storesLf && !/(?<!\r)\n/.test(shownText(today));
  const getsCrlf = wantsCrlf && !stored.includes(0) && !stored.includes(13);
  return getsCrlf ? replaced(stored, '\n', '\r\n') : new Uint8Array(stored);
}

function storedForm(today: Uint8Array, { storesLf, storesUtf8 }: Conversion): Uint8Array {
  const utf8 = storesUtf8 && isUtf16(today) ? Buffer.from(shownText(today)) : today;
  return storesLf ? replaced(utf8, '\r\n', '\n') : utf8;
}

function replaced(bytes: Uint8Array, from: string, to: string): Uint8Array {
  return Buffer.from(Buffer.from(bytes).toString('latin1').replaceAll(from, to), 'latin1');
}
