// Describes the content of a file as pieces that fit into JSON. What an earlier version of the file already has becomes
// a reference to it.
import { base64OfLatin } from '../../../base/text/base64.ts';
import type { Bytes } from '../../../unix/open-file.ts';

/** A range of the file's earlier version. */
interface Copy {
  readonly from: number;
  readonly length: number;
}

/** A plain string is text, with one character for each byte. */
export type Piece = string | { readonly base64: string } | { readonly zeros: number } | Copy;

export const MAX_PIECE_BYTES = 768 * 1024;
/** A reference to fewer bytes would save nothing. */
export const MIN_COPY_BYTES = 64;
/** A search reads the earlier version once, so this limits the time for a file that has changed in many places. */
const MAX_SEARCHES = 96;
/** Where samples are taken from a changed range, as fractions of its length. */
const SAMPLE_PLACES = [0.5, 0.25, 0.75];

export function* piecesOf(content: Bytes, earlier: Bytes = ''): Generator<Piece> {
  if (earlier.length < MIN_COPY_BYTES) return yield* literalPieces(content);
  yield* changedPieces(content, earlier, 0, { searches: MAX_SEARCHES });
}

/**
 * `earlier` begins at `offset` of the earlier version. The function splits both at a place that they share, and
 * compares the halves.
 */
function* changedPieces(
  content: Bytes,
  earlier: Bytes,
  offset: number,
  budget: { searches: number },
): Generator<Piece> {
  const head = sharedLength(content, earlier, 'start');
  const tail = sharedLength(content.slice(head), earlier.slice(head), 'end');
  const [now, before] = [content.slice(head, content.length - tail), earlier.slice(head, earlier.length - tail)];
  if (head > 0) yield { from: offset, length: head };
  const place = sharedPlace(now, before, budget);
  if (place === undefined) yield* literalPieces(now);
  else {
    yield* changedPieces(now.slice(0, place.now), before.slice(0, place.before), offset + head, budget);
    yield* changedPieces(now.slice(place.now), before.slice(place.before), offset + head + place.before, budget);
  }
  if (tail > 0) yield { from: offset + earlier.length - tail, length: tail };
}

/**
 * It compares slices, which the engine does far faster than a loop over characters. 0 if they share too little for a
 * reference.
 */
function sharedLength(one: Bytes, other: Bytes, side: 'start' | 'end'): number {
  const part = (text: Bytes, from: number, to: number): Bytes =>
    side === 'start' ? text.slice(from, to) : text.slice(text.length - to, text.length - from);
  const most = Math.min(one.length, other.length);
  let length = 0;
  for (let step = 65_536; step >= 1; step /= 16)
    while (length + step <= most && part(one, length, length + step) === part(other, length, length + step))
      length += step;
  return length < MIN_COPY_BYTES ? 0 : length;
}

/** Where a sample of `now` is in both. In repetitive data, a match near the sample's own position is the likeliest. */
function sharedPlace(
  now: Bytes,
  before: Bytes,
  budget: { searches: number },
): { now: number; before: number } | undefined {
  if (Math.min(now.length, before.length) < 16 * MIN_COPY_BYTES) return undefined;
  for (const fraction of SAMPLE_PLACES) {
    if (budget.searches-- <= 0) return undefined;
    const at = Math.floor(now.length * fraction);
    const sample = now.slice(at, at + 4 * MIN_COPY_BYTES);
    const near = before.indexOf(sample, at - Math.max(0, now.length - before.length));
    const found = near < 0 ? before.indexOf(sample) : near;
    if (found >= 0) return { now: at, before: found };
  }
  return undefined;
}

/**
 * JSON needs six characters for a control character, so binary data becomes base64. That has no room for characters
 * above 255.
 */
function* literalPieces(content: Bytes): Generator<Piece> {
  for (let at = 0; at < content.length; at += MAX_PIECE_BYTES) {
    const bytes = content.slice(at, at + MAX_PIECE_BYTES);
    if (!/[^\t\n\r -~]/.test(bytes) || /[\u0100-\uffff]/.test(bytes)) yield bytes;
    else yield /[^\0]/.test(bytes) ? { base64: base64OfLatin(bytes) } : { zeros: bytes.length };
  }
}

/** About how many characters of JSON the piece needs. */
export function pieceCharacters(piece: Piece): number {
  if (typeof piece === 'string') return piece.length;
  return 'base64' in piece ? piece.base64.length : 32;
}
