// Unpacks the zip archives of a class in memory. Their paths are only names in the table, and never reach a disk.
import { fromByteArray } from '../../../base/text/byte-text.ts';
import { decodeText, encodingProblem } from '../../../base/text/file-text.ts';
import type { GivenFile } from './class-types.ts';
import { HAND_IN_EXTENSION, kindOfFile } from './file-kind.ts';
import { HAND_IN_LIMITS, TOO_LARGE } from './file-limits.ts';
import { platformSender } from './sender.ts';
import { contentOf, type ZipEntry, zipEntries } from './zip-entries.ts';

/** With folders and hidden files. */
export const MAX_ENTRIES = 10_000;
const LIMITS = `${HAND_IN_LIMITS.files} files, with ${HAND_IN_LIMITS.classBytes >> 20} MiB unpacked`;
const ARCHIVE_TOO_LARGE = `The archive is too large: the archives of a class may have ${LIMITS}.`;
const DAMAGED = 'The archive is damaged or incomplete. Download it again.';
const NO_HAND_IN = 'The archive has no hand-in. Ask the learner to click Hand in.';
const LOCKED = 'The file cannot be unpacked. It is damaged, has a password, or uses a rare compression method.';
/** From byte 0x80 on. The Latin letters of code page 437 have the same places. */
const LETTERS_OF_850 = 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø?Ø??áíóúñÑ???????????????ÁÂÀ??????????????ãÃ????????ðÐÊËÈıÍÎÏ?????Ì?ÓßÔÒõÕ?þÞÚÛÙýÝ';

interface Entry extends ZipEntry {
  readonly name: string;
}

/** By its name, because documents of office programs are zip archives too. */
export function isArchive(file: string): boolean {
  return /\.zip$/i.test(file);
}

/** What operating systems and tools add to a folder. */
export function isHidden(path: string): boolean {
  return /(?:^|[/\\])(?:\.[^./\\]|(?:__MACOSX|node_modules|Thumbs\.db|desktop\.ini)(?:$|[/\\]))/.test(path);
}

/** Why a file of this size is not read. */
export function sizeProblem(file: string, bytes: number): string | undefined {
  if (isArchive(file)) return bytes > HAND_IN_LIMITS.classBytes ? ARCHIVE_TOO_LARGE : undefined;
  return bytes > HAND_IN_LIMITS.bytes ? TOO_LARGE : undefined;
}

/** Its archives share the limits. One that is refused takes no room from the others. */
export class Archives {
  #files = 0;
  #bytes = 0;

  /** It also opens the archives in this one, because learners zip their files. It opens none in those. */
  unpack(archive: string, packed: Uint8Array, depth = 0): readonly GivenFile[] {
    const entries = entriesOf(packed);
    if (typeof entries === 'string') return [{ file: archive, problem: entries }];
    const wanted = entries.filter((entry) => sizeOf(entry) <= HAND_IN_LIMITS.bytes);
    const [files, bytes] = [this.#files + entries.length - depth, wanted.reduce((sum, entry) => sum + sizeOf(entry), this.#bytes)];
    if (files > HAND_IN_LIMITS.files || bytes > HAND_IN_LIMITS.classBytes) return [{ file: archive, problem: ARCHIVE_TOO_LARGE }];
    [this.#files, this.#bytes] = [files, bytes];
    return entries.flatMap((entry): readonly GivenFile[] => {
      const file = `${archive}/${entry.name.replaceAll('\\', '/')}`;
      if (sizeOf(entry) > HAND_IN_LIMITS.bytes) return [{ file, problem: TOO_LARGE }];
      const content = contentOf(entry);
      if (content === undefined) return [{ file, problem: LOCKED }];
      return isArchive(file) && depth === 0 ? this.#unpackInner(file, content) : [{ file, text: decodeText(content) }];
    });
  }

  /** A learner may zip a whole project. Its other files would fill the table, and take the room of the learners after it. */
  #unpackInner(archive: string, packed: Uint8Array): readonly GivenFile[] {
    const files = this.unpack(archive, packed, 1);
    if (files.length === 1 || platformSender(archive) === undefined) return files;
    const kept = files.filter(mayBeHandIn);
    this.#files -= files.length - Math.max(kept.length, 1);
    return kept.length > 0 ? kept : [{ file: archive, problem: NO_HAND_IN }];
  }
}

function mayBeHandIn(given: GivenFile): boolean {
  return 'problem' in given || given.file.endsWith(`.${HAND_IN_EXTENSION}`) || kindOfFile(given.text) !== undefined;
}

function sizeOf({ bytes, packed }: Entry): number {
  return Math.max(bytes, packed.length);
}

/** A text says why there are none. */
function entriesOf(packed: Uint8Array): readonly Entry[] | string {
  const all: Entry[] = [];
  try {
    for (const entry of zipEntries(packed))
      if (all.push({ ...entry, name: decodeName(entry.nameBytes) }) > MAX_ENTRIES) return ARCHIVE_TOO_LARGE;
  } catch {
    return DAMAGED;
  }
  const files = all.filter(({ name }) => !/[/\\]$/.test(name) && !isHidden(name));
  return files.length === 0 ? 'The archive has no files.' : files;
}

/** macOS writes UTF-8 without marking it, and Windows uses code page 437 or 850. */
function decodeName(bytes: Uint8Array): string {
  const name = decodeText(bytes);
  if (encodingProblem(name) === undefined) return name;
  return fromByteArray(bytes).replaceAll(/[\x80-\xff]/g, (byte) => LETTERS_OF_850[byte.charCodeAt(0) - 0x80] ?? '?');
}
