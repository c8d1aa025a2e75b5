// Turns the spots of nodes into places in the user's files. It runs only when a caller asks for an origin.
import type { Origin, Place } from '../../../rendering/rendering.ts';
import type { Node, Spot } from './nodes.ts';
import { parseDocuments } from './parse.ts';

/** Returns the origin of a range in `text`, which is the YAML of `node`. A dash alone stands for its item. */
export function originsIn(text: string, node: Node): (start: number, end: number) => Origin {
  let pairs: readonly (readonly [printed: Spot, written: Spot])[] | undefined;
  return (start, end) => {
    pairs ??= pairsOf(parseDocuments({ path: '', text }, '1.1')[0], node, []);
    const from = start + Math.max(0, text.slice(start, start + 200).search(/[^\s-]|-\S/));
    let [low, high] = [0, pairs.length];
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if ((pairs[middle]?.[0].start ?? 0) <= from) low = middle;
      else high = middle;
    }
    // An item comes directly before its first field.
    if (text.slice(start, end + 1) === '- ' && pairs[low - 1]?.[0].start === from) low--;
    const [printed, written = node.spot] = pairs[low] ?? [];
    const isValue = printed !== undefined && printed.valueStart > printed.start && from >= printed.valueStart;
    return originOf(isValue ? { ...written, start: written.valueStart } : written);
  };
}

/** In the order of the printed text. */
function pairsOf(printed: Node | undefined, written: Node | undefined, pairs: [Spot, Spot][]): [Spot, Spot][] {
  if (printed === undefined || written === undefined) return pairs;
  pairs.push([printed.spot, written.spot]);
  if (printed.form === 'map' && written.form === 'map')
    for (const [key, inner] of printed.fields) pairsOf(inner, written.fields.get(key), pairs);
  if (printed.form === 'list' && written.form === 'list')
    for (const [index, inner] of printed.items.entries()) pairsOf(inner, written.items[index], pairs);
  return pairs;
}

export function originOf(spot: Spot): Origin {
  const through: Place[] = [];
  for (let entry = spot.source.through; entry !== undefined; entry = entry.source.through) through.push(placeOf(entry));
  const ofChart = spot.source.originOf?.(spot.start, trimmedEnd(spot));
  if (ofChart !== undefined) return { ...ofChart, through: [...ofChart.through, ...through] };
  const { copied } = spot;
  const values = copied && [
    { key: copied.key, place: originOf({ ...copied.spot, start: copied.spot.valueStart }).place },
  ];
  return { place: placeOf(spot), through, values: values ?? [] };
}

function trimmedEnd({ source, start, end }: Spot): number {
  return start + source.text.slice(start, end).trimEnd().length;
}

function placeOf(spot: Spot): Place {
  const { source, start } = spot;
  const end = trimmedEnd(spot);
  const { within } = source;
  if (within === undefined) return { path: source.path, start, end };
  const [first, last] = [offsetIn(within, source.text, start), offsetIn(within, source.text, end)];
  return placeOf(first === undefined || last === undefined ? within : { ...within, start: first, end: last });
}

/** The offset in the outer text. Undefined if the scalar has escapes or folded lines before it. */
function offsetIn({ source, valueStart, end }: Spot, value: string, offset: number): number | undefined {
  const written = source.text.slice(valueStart, end);
  let at = /^[|>]/.test(written) ? written.indexOf('\n') : Number(/^['"]/.test(written));
  const lines = value
    .slice(0, offset)
    .split('\n')
    .map((line) => line.trimStart());
  for (const line of lines) {
    at = written.indexOf(line, at);
    if (at < 0) return undefined;
    at += line.length;
  }
  // A field at the start of a line begins behind the indentation of the block.
  const isLineStart = lines.at(-1) === '';
  return valueStart + at + (isLineStart ? Math.max(0, written.slice(at).search(/\S/)) : 0);
}
