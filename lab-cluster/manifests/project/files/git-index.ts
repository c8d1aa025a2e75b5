// Reads the paths in Git's index. The editor may not run git in a folder that the user does not trust, and a browser
// has none.
import { fromByteArray, hexOf } from '../../../base/text/byte-text.ts';
import { utf8Text } from '../../../base/text/utf8.ts';

const HEADER_BYTES = 12;
const EXTENSION_HEADER_BYTES = 8;
const STAT_BYTES = 40;
const EXTENDED = 0x4000;
const MAX_PATH_BYTES = 4096;

/**
 * The tracked files with their folders, relative to the top. Undefined for a damaged index. `beside` reads a file next
 * to it.
 */
export function readIndex(
  index: Uint8Array,
  hashBytes: number,
  beside?: (name: string) => Uint8Array | undefined,
): ReadonlySet<string> | undefined {
  const text = fromByteArray(index);
  if (!text.startsWith('DIRC') || index.length < HEADER_BYTES) return undefined;
  const view = new DataView(index.buffer, index.byteOffset, index.length);
  const sharesPrefixes = view.getUint32(4) === 4;
  const paths = new Set<string>();
  let [entry, name] = [HEADER_BYTES, ''];
  for (let left = view.getUint32(8); left > 0; left--) {
    const flags = entry + STAT_BYTES + hashBytes;
    if (flags + 2 > index.length) return undefined;
    const rest = flags + (view.getUint16(flags) & EXTENDED ? 4 : 2);
    const [dropped, start] = sharesPrefixes ? numberAt(index, rest) : [name.length, rest];
    const end = text.indexOf('\0', start);
    if (end < 0) return undefined;
    name = name.slice(0, name.length - dropped) + text.slice(start, end);
    if (name.length > MAX_PATH_BYTES) return undefined;
    entry = sharesPrefixes ? end + 1 : entry + Math.ceil((end + 1 - entry) / 8) * 8;
    for (
      let path = utf8Text(name);
      path !== '' && !paths.has(path);
      path = path.slice(0, Math.max(0, path.lastIndexOf('/')))
    )
      paths.add(path);
  }
  if (!text.startsWith('link', entry)) return paths;
  // A split index has only the changes to a shared one.
  // Simplified: a file that was removed since still counts as tracked.
  const hash = index.subarray(entry + EXTENSION_HEADER_BYTES).subarray(0, hashBytes);
  const shared = beside?.(`sharedindex.${hexOf(hash)}`);
  const earlier = shared && readIndex(shared, hashBytes);
  return earlier && new Set([...earlier, ...paths]);
}

/** Seven bits in each byte. Returns the number, and the offset after it. */
function numberAt(bytes: Uint8Array, start: number): readonly [number, number] {
  let value = -1;
  for (let at = start; ; at++) {
    const byte = bytes[at] ?? 0;
    value = (value + 1) * 128 + (byte & 127);
    if (byte < 128) return [value, at + 1];
  }
}
