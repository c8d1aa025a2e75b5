// Packs the JSON of a link without loss. Most of a cluster is the same in every cluster, so a link copies it from a
// fixed dictionary.
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { fromByteArray } from '../../../base/text/byte-text.ts';
import { decompress } from '../../../unix/compress/gzip-format.ts';
import type { Bytes } from '../../../unix/program.ts';
import { applyCopies, findCopies } from './copies.ts';
// The text of two sample clusters, packed against an empty dictionary. It is a part of link format 3: never change it.
import packedDictionary from './dictionary.json' with { type: 'json' };

/**
 * Values that would interrupt the copies. Each sort moves to a line of its own, and the byte 1, 2, 3 or 4 marks its
 * place.
 */
const COLUMNS = [
  /\b[\da-f]{8}-[\da-f-]{27}\b|(?<!sha256:)\b[\da-f]{16,64}\b/g,
  /\b\d{4}-\d\d-\d\dT[\d:.]{8,18}Z|(?<=,)\d{10}(?:\.\d{1,9})?(?=,)/g,
  /(?<=Revision":|"resourceVersion":"|"version":|"timeUs":)\d+/g,
  /(?<=-)[bcdfghj-np-tv-xz24-9]{5}\b/g,
];
const MARK = /[^\t-\xff]/g;

let dictionary: Bytes | undefined;

/**
 * Returns lines, which compress best one by one: the steps, the literals and the columns. `json` has no line breaks.
 */
export function packJson(json: Bytes): readonly Bytes[] {
  let text = json;
  const columns = COLUMNS.map((pattern, at) => {
    const values = text.match(pattern) ?? [];
    text = text.replace(pattern, String.fromCharCode(at + 1));
    return values.join(' ');
  });
  const { steps, literals } = findCopies(readDictionary(), text);
  return [steps.join(' '), literals, ...columns].map((line) => `${line}\n`);
}

/** Undefined if the JSON would exceed `maxBytes`. Throws an error if the lines are damaged. */
export function unpackJson(packed: Bytes, maxBytes: number): Bytes | undefined {
  const lines = packed.split('\n', 2 + COLUMNS.length);
  const columns = lines.slice(2).map((line) => line.split(' ').values());
  const json = copied(readDictionary(), lines, maxBytes)?.replace(MARK, (mark) => {
    const value = columns[mark.charCodeAt(0) - 1]?.next().value;
    if (value === undefined) throw new Error('a column is too short');
    return value;
  });
  return json !== undefined && json.length <= maxBytes ? json : undefined;
}

function copied(source: Bytes, [steps = '', literals = '']: readonly Bytes[], maxBytes: number): Bytes | undefined {
  const bytes = applyCopies(source, { steps: steps === '' ? [] : steps.split(' ').map(Number), literals }, maxBytes);
  return bytes && fromByteArray(bytes);
}

function readDictionary(): Bytes {
  return (dictionary ??=
    copied('', [...decompress(latinOfBase64(packedDictionary))].join('').split('\n'), Number.POSITIVE_INFINITY) ?? '');
}
