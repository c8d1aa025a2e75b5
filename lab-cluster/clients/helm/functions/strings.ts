// Sprig's functions that cut, join, pad and quote texts. Positions count bytes, as in Go.
import { stringOfBytes } from '../../../base/text/utf8.ts';
import { checkListLength, checkTextLength } from '../../go-template/limits.ts';
import { bytesOfString, quoted } from '../../go-template/strings.ts';
import { defineFunction, failCall, type TemplateFunctions } from '../../go-template/template-function.ts';
import { type GoMap, type GoValue, isList, typed } from '../../go-template/values.ts';
import { stringList, stringOf, stringsOf } from './convert.ts';

/** The characters of Go's unicode.IsSpace. */
const SPACES =
  '\t\n\v\f\r \x85\xa0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u2028\u2029\u202f\u205f\u3000';

const trimAll = defineFunction(['string', 'string'], (signs, text) => trimmed(text, signs));

export const stringFunctions: TemplateFunctions = {
  hello: defineFunction([], () => 'Hello!'),
  toString: defineFunction(['any'], stringOf),
  toStrings: defineFunction(['any'], (value) => stringList(stringsOf(value))),
  trim: defineFunction(['string'], (text) => trimmed(text, SPACES)),
  trimAll,
  trimall: trimAll,
  trimPrefix: defineFunction(['string', 'string'], (prefix, text) =>
    text.startsWith(prefix) ? text.slice(prefix.length) : text,
  ),
  trimSuffix: defineFunction(['string', 'string'], (end, text) =>
    text.endsWith(end) ? text.slice(0, text.length - end.length) : text,
  ),
  contains: defineFunction(['string', 'string'], (part, text) => text.includes(part)),
  hasPrefix: defineFunction(['string', 'string'], (prefix, text) => text.startsWith(prefix)),
  hasSuffix: defineFunction(['string', 'string'], (suffix, text) => text.endsWith(suffix)),
  trunc: defineFunction(['int', 'string'], (count, text) =>
    onBytes(text, (bytes) => (count < 0 ? bytes.slice(count) : bytes.slice(0, count))),
  ),
  substr: defineFunction(['int', 'int', 'string'], (start, end, text) =>
    onBytes(text, (bytes) => substring(bytes, start, end)),
  ),
  abbrev: defineFunction(['int', 'string'], (width, text) =>
    width < 4 ? text : onBytes(text, (bytes) => abbreviated(bytes, 0, width)),
  ),
  abbrevboth: defineFunction(['int', 'int', 'string'], (left, width, text) =>
    width < 4 || (left > 0 && width < 7) ? text : onBytes(text, (bytes) => abbreviated(bytes, left, width)),
  ),
  repeat: defineFunction(['int', 'string'], repeated),
  indent: defineFunction(['int', 'string'], indented),
  nindent: defineFunction(['int', 'string'], (count, text) => `\n${indented(count, text)}`),
  // Sprig reads each byte as a character.
  nospace: defineFunction(['string'], (text) => {
    const bytes = bytesOfString(text);
    const kept = bytes.replace(/[\t-\r \x85\xa0]/g, '');
    return kept === bytes ? text : kept;
  }),
  initials: defineFunction(['string'], (text) =>
    bytesOfString(text).replace(/[\t-\r \x85\xa0]+|(.)[^\t-\r \x85\xa0]*/gs, '$1'),
  ),
  wrap: defineFunction(['int', 'string'], (width, text) =>
    onBytes(text, (bytes) => wrapped(bytes, width, '\n', 'keep')),
  ),
  wrapWith: defineFunction(['int', 'string', 'string'], (width, newline, text) =>
    onBytes(text, (bytes) => wrapped(bytes, width, bytesOfString(newline) || '\n', 'cut')),
  ),
  quote: defineFunction(['...any'], (...values) => words(values, quoted)),
  squote: defineFunction(['...any'], (...values) => words(values, (text) => `'${text}'`)),
  cat: defineFunction(['...any'], (...values) => words(values, (text) => text)),
  replace: defineFunction(['string', 'string', 'string'], (old, replacement, text) =>
    joined(old === '' ? ['', ...Array.from(text), ''] : text.split(old), replacement),
  ),
  plural: defineFunction(['string', 'string', 'int'], (one, many, count) => (count === 1 ? one : many)),
  join: defineFunction(['string', 'any'], (separator, list) => joined(stringsOf(list), separator)),
  splitList: defineFunction(['string', 'string'], (separator, text) => stringList(split(text, separator, -1))),
  split: defineFunction(['string', 'string'], (separator, text) => numbered(split(text, separator, -1))),
  splitn: defineFunction(['string', 'int', 'string'], (separator, count, text) =>
    numbered(split(text, separator, count)),
  ),
  sortAlpha: defineFunction(['any'], (list) => {
    // Go sorts a list of strings in place.
    if (isList(list) && list.goType === '[]string') return (list as string[]).sort();
    return stringList(isList(list) ? stringsOf(list).sort() : [stringOf(list)]);
  }),
};

function onBytes(text: string, change: (bytes: string) => string): string {
  return stringOfBytes(change(bytesOfString(text)));
}

function trimmed(text: string, signs: string): string {
  if (/[\ud800-\udbff]/.test(signs)) {
    const all = Array.from(text);
    const isKept = (sign: string): boolean => !signs.includes(sign);
    return all.slice(Math.max(0, all.findIndex(isKept)), all.findLastIndex(isKept) + 1).join('');
  }
  let [start, end] = [0, text.length];
  while (start < end && signs.includes(text.charAt(start))) start++;
  while (start < end && signs.includes(text.charAt(end - 1))) end--;
  return text.slice(start, end);
}

function substring(bytes: string, start: number, end: number): string {
  const outOfRange = (range: string): never => failCall(`runtime error: slice bounds out of range ${range}`);
  if (start < 0) {
    if (end < 0) outOfRange(`[:${end}]`);
    return end > bytes.length ? outOfRange(`[:${end}] with length ${bytes.length}`) : bytes.slice(0, end);
  }
  const last = end < 0 || end > bytes.length ? bytes.length : end;
  return start > last ? outOfRange(`[${start}:${last}]`) : bytes.slice(start, last);
}

function abbreviated(bytes: string, left: number, width: number): string {
  if (bytes.length <= width) return bytes;
  const offset = Math.min(left, bytes.length - (width - 3));
  if (offset <= 4) return `${bytes.slice(0, width - 3)}...`;
  return `...${offset + width - 3 < bytes.length ? abbreviated(bytes.slice(offset), 0, width - 3) : bytes.slice(offset)}`;
}

function repeated(count: number, text: string): string {
  if (count < 0) failCall('strings: negative Repeat count');
  checkTextLength(count * text.length);
  return text === '' ? '' : text.repeat(count);
}

function indented(count: number, text: string): string {
  const margin = repeated(count, ' ');
  return margin + joined(text.split('\n'), `\n${margin}`);
}

function joined(parts: readonly string[], separator: string): string {
  checkTextLength(parts.reduce((length, part) => length + part.length + separator.length, 0));
  return parts.join(separator);
}

function wrapped(bytes: string, wanted: number, newline: string, longWords: 'keep' | 'cut'): string {
  const width = Math.max(1, wanted);
  const lines: string[] = [];
  let at = 0;
  while (bytes.length - at > width) {
    if (bytes[at] === ' ') {
      at++;
      continue;
    }
    const inLine = bytes.slice(at, at + width + 1).lastIndexOf(' ');
    const space = inLine >= 0 ? at + inLine : longWords === 'keep' ? bytes.indexOf(' ', at + width) : undefined;
    if (space === -1) break;
    lines.push(bytes.slice(at, space ?? at + width));
    at = space === undefined ? at + width : space + 1;
  }
  return joined([...lines, bytes.slice(at)], newline);
}

function words(values: readonly GoValue[], write: (text: string) => string): string {
  return joined(
    values.filter((value) => value !== null).map((value) => write(stringOf(value))),
    ' ',
  );
}

/** Models strings.SplitN. */
function split(text: string, separator: string, count: number): readonly string[] {
  if (count === 0) return [];
  const parts = separator === '' ? Array.from(text) : text.split(separator);
  checkListLength(parts.length);
  return count < 0 || parts.length <= count
    ? parts
    : [...parts.slice(0, count - 1), parts.slice(count - 1).join(separator)];
}

function numbered(parts: readonly string[]): GoMap {
  return typed<GoMap>('map[string]string', new Map(parts.map((part, index) => [`_${index}`, part])));
}
