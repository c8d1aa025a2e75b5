// Unpacks the zip archives of a class in memory. Their paths are only names in the table, and never reach a disk.
import { fromByteArray } from '../../../base/text/byte-text.ts';
import { shownText } from '../../../base/text/file-text.ts';
import { validUtf8Text } from '../../../base/text/utf8.ts';
import type { GivenFile } from './class-types.ts';
import { HAND_IN_EXTENSION, kindOfFile } from './file-kind.ts';
import { ARCHIVE_TOO_LARGE, HAND_IN_LIMITS, isArchive, isHidden, MAX_ENTRIES, TOO_LARGE } from './file-limits.ts';
import { loadZipEntries } from './load-zip-entries.ts';
import { platformSender } from './sender.ts';
import type { ZipEntry } from './zip-entries.ts';

const DAMAGED = 'The archive is damaged or incomplete. Download it again.';
const NO_HAND_IN = 'The archive has no hand-in. Ask the learner to click Hand in.';
const LOCKED = 'The file cannot be unpacked. It is damaged, has a password, or uses a rare compression method.';
/** From byte 0x80 on. The Latin letters of code page 437 have the same places. */
const LETTERS_OF_850 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø?Ø??áíóúñÑ???????????????ÁÂÀ??????????????ãÃ????????ðÐÊËÈıÍÎÏ?????Ì?ÓßÔÒõÕ?þÞÚÛÙýÝ';

interface Entry extends ZipEntry {
  readonly name: string;
}

/** Its archives share the limits. One that is refused takes no room from the others. */
export class Archives {
  #files = 0;
  #bytes = 0;

  /** It also opens the archives in this one, because learners zip their files. It opens none in those. */
  async unpack(archive: string, packed: Uint8Array, depth = 0): Promise<readonly GivenFile[]> {
    const entries = await entriesOf(packed);
    if (typeof entries === 'string') return [{ file: archive, problem: entries }];
    const wanted = entries.filter((entry) => entry.bytes <= HAND_IN_LIMITS.bytes);
    const [files, bytes] = [
      this.#files + entries.length - depth,
      wanted.reduce((sum, entry) => sum + entry.bytes, this.#bytes),
    ];
    if (files > HAND_IN_LIMITS.files || bytes > HAND_IN_LIMITS.classBytes)
      return [{ file: archive, problem: ARCHIVE_TOO_LARGE }];
    [this.#files, this.#bytes] = [files, bytes];
    const given: GivenFile[] = [];
    for (const entry of entries)
      given.push(...(await this.#open(`${archive}/${entry.name.replaceAll('\\', '/')}`, entry, depth)));
    return depth === 0 ? withoutExtras(given) : given;
  }

  async #open(file: string, entry: Entry, depth: number): Promise<readonly GivenFile[]> {
    if (entry.bytes > HAND_IN_LIMITS.bytes) return [{ file, problem: TOO_LARGE }];
    const content = await entry.content();
    if (content === undefined) return [{ file, problem: LOCKED }];
    return isArchive(file) && depth === 0 ? this.#unpackInner(file, content) : [{ file, text: shownText(content) }];
  }

  /**
   * A learner may zip a whole project. Its other files would fill the table, and take the room of the learners after
   * it.
   */
  async #unpackInner(archive: string, packed: Uint8Array): Promise<readonly GivenFile[]> {
    const files = await this.unpack(archive, packed, 1);
    if (files.length === 1 || platformSender(archive) === undefined) return files;
    const kept = files.filter(mayBeHandIn);
    this.#files -= files.length - Math.max(kept.length, 1);
    return kept.length > 0 ? kept : [{ file: archive, problem: NO_HAND_IN }];
  }
}

/**
 * A platform also packs a learner's screenshots and online text. They matter only if that learner has sent nothing
 * else.
 */
function withoutExtras(files: readonly GivenFile[]): readonly GivenFile[] {
  const senderOf = ({ file }: GivenFile): string | undefined => platformSender(file)?.id;
  const senders = new Set(files.filter(mayBeHandIn).map(senderOf));
  return files.filter((each) => mayBeHandIn(each) || senderOf(each) === undefined || !senders.has(senderOf(each)));
}

function mayBeHandIn(given: GivenFile): boolean {
  return 'problem' in given || given.file.endsWith(`.${HAND_IN_EXTENSION}`) || kindOfFile(given.text) !== undefined;
}

/** A text says why there are none. */
async function entriesOf(packed: Uint8Array): Promise<readonly Entry[] | string> {
  const zipEntries = await loadZipEntries();
  const all: Entry[] = [];
  try {
    for await (const entry of zipEntries(packed))
      if (all.push({ ...entry, name: decodeName(entry.nameBytes) }) > MAX_ENTRIES) return ARCHIVE_TOO_LARGE;
  } catch {
    return DAMAGED;
  }
  const files = all.filter(({ name }) => !/[/\\]$/.test(name) && !isHidden(name));
  return files.length === 0 ? 'The archive has no files.' : files;
}

/** macOS writes UTF-8 without marking it, and Windows uses code page 437 or 850. */
function decodeName(bytes: Uint8Array): string {
  const name = fromByteArray(bytes);
  return (
    validUtf8Text(name) ?? name.replaceAll(/[\x80-\xff]/g, (byte) => LETTERS_OF_850[byte.charCodeAt(0) - 0x80] ?? '?')
  );
}
