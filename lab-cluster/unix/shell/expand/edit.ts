// The operations of `${name#pattern}`, `${name/pattern/text}` and the like on one value.
import type { Bytes } from '../../program.ts';
import { checkLength } from '../errors.ts';
import type { Dialect } from '../syntax.ts';
import { matchEnds, matches, type Pattern } from './pattern.ts';

export function removeStart(text: Bytes, pattern: Pattern, isLongest: boolean): Bytes {
  const end = matchEnds(pattern, text, 0).at(isLongest ? -1 : 0);
  return end === undefined ? text : text.slice(end);
}

export function removeEnd(text: Bytes, pattern: Pattern, isLongest: boolean): Bytes {
  if (pattern.literal !== undefined)
    return text.endsWith(pattern.literal) ? text.slice(0, text.length - pattern.literal.length) : text;
  for (let step = 0; step <= text.length; step++) {
    const start = isLongest ? step : text.length - step;
    if (matches(pattern, text.slice(start))) return text.slice(0, start);
  }
  return text;
}

export function replace(
  text: Bytes,
  pattern: Pattern,
  replacement: Bytes,
  where: 'first' | 'all' | 'start' | 'end',
): Bytes {
  if (where === 'end') {
    const kept = removeEnd(text, pattern, true);
    return kept === text && !matches(pattern, '') ? text : kept + replacement;
  }
  let result = '';
  let copied = 0;
  for (let at = 0; at <= text.length;) {
    const end = matchEnds(pattern, text, at).at(-1);
    if (end !== undefined && (end > at || where === 'start')) {
      result += text.slice(copied, at) + replacement;
      checkLength(result.length);
      copied = at = end;
      if (where !== 'all') break;
    } else if (where === 'start') break;
    else at++;
  }
  return result + text.slice(copied);
}

/** A value in quotes that the shell reads again as the same value. */
export function quote(text: Bytes, dialect: Dialect): Bytes {
  if (dialect === 'bash') return `'${text.replaceAll("'", `'\\''`)}'`;
  // ash puts quotes into quotes of the other kind.
  const quoted = `'${text.replace(/'+/g, (quotes) => `'"${quotes}"'`)}'`;
  return text.endsWith("'") ? quoted.slice(0, -2) : quoted;
}
