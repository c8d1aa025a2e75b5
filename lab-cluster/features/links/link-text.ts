// Turns the content of a link into the fragment of an address, and back: `link=4.` and then packed JSON, in gzip, in
// base64url.
import { base64OfLatin, latinOfBase64 } from '../../base/text/base64.ts';
import { playgroundQueryOf } from '../../base/text/playground-query.ts';
import { utf8ByteText, utf8Length, utf8Text } from '../../base/text/utf8.ts';
import { parseTaggedJson, taggedJson } from '../../cluster/time/session-json.ts';
import { migrateLink } from '../../migrations/link-formats.ts';
import { compress, decompress } from '../../unix/compress/gzip-format.ts';
import { LAST_BLOCK, tightBlocks } from '../../unix/compress/deflate.ts';
import { readHandwrittenLink } from './handwritten-link.ts';
import { checkedLink, type Link, LINK_LIMITS } from './link-format.ts';
import { packJson, unpackJson } from './packing/packed-json.ts';

/** Formats 1 and 2 have plain JSON. Up to format 3, a state has its volumes among its texts. */
const FORMATS = ['1', '2', '3', '4'];
const TOO_LARGE = `it holds more than ${LINK_LIMITS.unpackedBytes >> 20} MiB`;
const DAMAGED = 'it is damaged or incomplete. Chat and email apps can truncate a long link, so ask for it as a file';
/** The longest address or file that is read. */
export const MAX_LINK_CHARACTERS = 4 * 1024 * 1024;
export const TOO_LONG = `it has more than ${MAX_LINK_CHARACTERS} characters`;

/** Throws an error if `readLink` would reject the result. */
export function fragmentOf(link: Link): string {
  const json = taggedJson(checkedLink(link));
  if (utf8Length(json) > LINK_LIMITS.unpackedBytes) throw new Error(TOO_LARGE);
  const lines = packJson(utf8ByteText(json));
  const bytes = lines.join('');
  if (bytes.length > LINK_LIMITS.unpackedBytes) throw new Error(TOO_LARGE);
  const packed = base64OfLatin([...compress(bytes, [...lines.map(tightBlocks), LAST_BLOCK])].join(''));
  // An address comes before it.
  if (packed.length > MAX_LINK_CHARACTERS - 4096) throw new Error(TOO_LONG);
  return `link=4.${packed.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
}

/** `text` is an address, or only its fragment. The address itself is never used. */
export function readLink(text: string): Link {
  if (text.length > MAX_LINK_CHARACTERS) throw new Error(TOO_LONG);
  const query = playgroundQueryOf(text);
  if (query !== undefined) return readHandwrittenLink(query);
  // Mail programs break long lines.
  const [, format = '', packed] = /(?:^|[#&])link(?:=|%3D)(\d{1,4})\.([\w-]*)/.exec(text.replace(/\s+/g, '')) ?? [];
  if (packed === undefined)
    throw new Error('it is not a kubelab link, which would contain "#link=" or "#/playground?"');
  if (!FORMATS.includes(format))
    throw new Error(`it has format ${format}, and this release reads formats 1 to ${FORMATS.at(-1)}: use a newer one`);
  let content: unknown;
  try {
    const json = jsonIn(packed, format);
    content = json === undefined ? undefined : parseTaggedJson(utf8Text(json));
  } catch {
    throw new Error(DAMAGED);
  }
  if (content === undefined) throw new Error(TOO_LARGE);
  return checkedLink(migrateLink(content, Number(format)));
}

/** Undefined if it is too large. */
function jsonIn(packed: string, format: string): string | undefined {
  let bytes = '';
  for (const part of decompress(latinOfBase64(packed.replaceAll('-', '+').replaceAll('_', '/'))))
    if ((bytes += part).length > LINK_LIMITS.unpackedBytes) return undefined;
  return Number(format) >= 3 ? unpackJson(bytes, LINK_LIMITS.unpackedBytes) : bytes;
}
