// Hashes of Go's standard library, and the letters with which Kubernetes writes them into names.
// Models hash/fnv and apimachinery/pkg/util/rand.
import { hashText } from '../../../base/text/hash-text.ts';
import { utf8ByteText } from '../../../base/text/utf8.ts';

const FNV_OFFSET = 0x811c9dc5;
const FNV_PRIME = 0x01000193;
const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';

/** fnv.New32 */
export function fnv32(bytes: Iterable<number>): number {
  let hash = FNV_OFFSET;
  for (const byte of bytes) hash = Math.imul(hash, FNV_PRIME) ^ byte;
  return hash >>> 0;
}

/** fnv.New32a of a text in UTF-8, and then of `moreBytes`. */
export function fnv32a(text: string, moreBytes: Iterable<number> = []): number {
  let hash = hashText(utf8ByteText(text));
  for (const byte of moreBytes) hash = Math.imul(hash ^ byte, FNV_PRIME);
  return hash >>> 0;
}

/** Models rand.SafeEncodeString: without vowels, the result contains no words. */
export function safeEncode(text: string): string {
  let out = '';
  for (let index = 0; index < text.length; index++) out += ALPHABET[text.charCodeAt(index) % ALPHABET.length];
  return out;
}
