// curl's patterns for several URLs: `{a,b}` and `[1-10]`.
import type { Bytes } from '../../../program.ts';

const PATTERN = /\{([^{}]*)\}|\[(\d+)-(\d+)(?::([1-9]\d*))?\]/;

/** The last pattern changes fastest. Simplified: without ranges of letters, and other brackets are no error. */
export function* expandUrl(text: Bytes): Generator<Bytes> {
  const match = PATTERN.exec(text);
  if (match === null) return yield text;
  const [whole, list, first = '', last = '', step = '1'] = match;
  for (const choice of list?.split(',') ?? numbers(first, Number(last), Number(step)))
    for (const rest of expandUrl(text.slice(match.index + whole.length)))
      yield text.slice(0, match.index) + choice + rest;
}

function* numbers(first: Bytes, last: number, step: number): Generator<Bytes> {
  for (let number = Number(first); number <= last; number += step) yield String(number).padStart(first.length, '0');
}
