// Prints values as Go's package `fmt` does: `Sprint`, `Sprintln` and `Sprintf` with all verbs.
import { fromByteArray } from '../../base/text/byte-text.ts';
import { stringOfBytes } from '../../base/text/utf8.ts';
import { floatText, type Format, integerText, padded, PLAIN, stringText } from './format-scalars.ts';
import { checkTextLength } from './limits.ts';
import { type GoMap, GoObject, type GoValue, integerOf, isMap, sortedKeys, typeOf } from './values.ts';

const DIRECTIVE = /%([-+# 0]*)(?:\[(\d*)\])?(\*|\d+)?(?:(\.)(?:\[(\d*)\])?(\*|\d+)?)?(?:\[(\d*)\])?(.|$)/gsu;
const MAX_WIDTH = 1_000_000;

/** `%v`. */
export function textOf(value: GoValue | undefined): string {
  return typeof value === 'string' ? value : value === null || value === undefined ? '<nil>' : valueText(value, PLAIN);
}

/** Puts a space between two arguments if neither is a string. */
export function sprint(args: readonly GoValue[]): string {
  let text = '';
  for (const [at, arg] of args.entries())
    text += (at > 0 && typeof arg !== 'string' && typeof args[at - 1] !== 'string' ? ' ' : '') + textOf(arg);
  return text;
}

export function sprintln(args: readonly GoValue[]): string {
  return `${args.map(textOf).join(' ')}\n`;
}

/** `onArgument` learns where each argument was printed: its index, and its range in the result. */
export function sprintf(
  format: string,
  args: readonly GoValue[],
  onArgument?: (index: number, start: number, end: number) => void,
): string {
  const cursor: Cursor = { args, next: 0, isReordered: false, isBadIndex: false, problems: '' };
  let text = '';
  let done = 0;
  for (let at = format.indexOf('%'); at >= 0; at = format.indexOf('%', done)) {
    text += format.slice(done, at);
    const letter = format[at + 1];
    const arg = args[cursor.next];
    const start = text.length;
    const before = cursor.next;
    if (typeof arg === 'string' && (letter === 's' || letter === 'v')) {
      text += arg;
      cursor.next++;
      done = at + 2;
    } else {
      DIRECTIVE.lastIndex = at;
      const match = DIRECTIVE.exec(format) as RegExpExecArray;
      done = at + match[0].length;
      text += directiveText(match, cursor);
    }
    checkTextLength(text.length);
    if (cursor.next !== before || cursor.isReordered) onArgument?.(cursor.next - 1, start, text.length);
  }
  text += format.slice(done);
  if (cursor.isReordered || cursor.next >= args.length) return text;
  const extra = args.slice(cursor.next).map((arg) => (arg === null ? '<nil>' : `${typeOf(arg)}=${textOf(arg)}`));
  return `${text}%!(EXTRA ${extra.join(', ')})`;
}

interface Cursor {
  readonly args: readonly GoValue[];
  next: number;
  isReordered: boolean;
  isBadIndex: boolean;
  problems: string;
}

function directiveText(
  [, flags = '', widthIndex, widthText, dot, precisionIndex, precisionText, index, verb = '']: RegExpExecArray,
  cursor: Cursor,
): string {
  cursor.isBadIndex = false;
  cursor.problems = '';
  moveTo(widthIndex, cursor);
  const width = numberOf(widthText, cursor, '%!(BADWIDTH)');
  moveTo(precisionIndex, cursor);
  const precision = dot === undefined ? undefined : numberOf(precisionText ?? '0', cursor, '%!(BADPREC)');
  moveTo(index, cursor);
  if (verb === '') return `${cursor.problems}%!(NOVERB)`;
  if (verb === '%') return `${cursor.problems}%`;
  if (cursor.isBadIndex) return `${cursor.problems}%!${verb}(BADINDEX)`;
  if (cursor.next >= cursor.args.length) return `${cursor.problems}%!${verb}(MISSING)`;
  const format: Format = {
    verb,
    flags: (width ?? 0) < 0 ? `${flags}-` : flags,
    width: Math.abs(width ?? 0),
    precision,
  };
  const arg = cursor.args[cursor.next++] ?? null;
  if (verb === 'T') return cursor.problems + padded(typeOf(arg), format);
  if (arg === null) return cursor.problems + (verb === 'v' ? padded('<nil>', format) : `%!${verb}(<nil>)`);
  return cursor.problems + valueText(arg, format);
}

function moveTo(index: string | undefined, cursor: Cursor): void {
  if (index === undefined) return;
  cursor.isReordered = true;
  if (Number(index) >= 1 && Number(index) <= cursor.args.length) cursor.next = Number(index) - 1;
  else cursor.isBadIndex = true;
}

function numberOf(text: string | undefined, cursor: Cursor, problem: string): number | undefined {
  if (text === undefined) return undefined;
  const number = Number(text === '*' ? integerOf(cursor.args[cursor.next++]) : text);
  if (Math.abs(number) <= MAX_WIDTH) return number;
  cursor.problems += problem;
  return undefined;
}

function valueText(value: GoValue, format: Format): string {
  const isSyntax = format.verb === 'v' && format.flags.includes('#');
  if (value === null) return isSyntax ? 'interface {}(nil)' : '<nil>';
  if (value instanceof GoObject) return objectText(value, format);
  if (isMap(value)) return mapText(value, format);
  if (value instanceof Uint8Array && 'sqxX'.includes(format.verb))
    return valueText(stringOfBytes(fromByteArray(value)), format);
  if (Array.isArray(value) || value instanceof Uint8Array) {
    const items = (Array.isArray(value) ? value : Array.from(value, BigInt)).map((item) => valueText(item, format));
    return isSyntax ? `${typeOf(value)}{${joined(items, ', ')}}` : `[${joined(items, ' ')}]`;
  }
  const text =
    typeof value === 'string'
      ? stringText(value, format)
      : typeof value === 'number'
        ? floatText(value, format)
        : typeof value === 'boolean'
          ? 'tv'.includes(format.verb)
            ? padded(String(value), format)
            : undefined
          : integerText(typeof value === 'bigint' ? value : value.value, format);
  return text ?? `%!${format.verb}(${typeOf(value)}=${valueText(value, { ...format, verb: 'v' })})`;
}

function mapText(map: GoMap, format: Format): string {
  const entries = sortedKeys(map).map((key) => `${valueText(key, format)}:${valueText(map.get(key) ?? null, format)}`);
  return format.verb === 'v' && format.flags.includes('#')
    ? `${typeOf(map)}{${joined(entries, ', ')}}`
    : `map[${joined(entries, ' ')}]`;
}

function objectText({ parts: { text, underlying, fields, type } }: GoObject, format: Format): string {
  if (text !== undefined && 'vsqxX'.includes(format.verb)) return valueText(text(), format);
  if (underlying !== undefined) return valueText(underlying, format).replace(/^(%!.\()int=/, `$1${type}=`);
  const hasNames = format.verb === 'v' && /[+#]/.test(format.flags);
  const parts = [...(fields ?? [])].map(([name, field]) => (hasNames ? `${name}:` : '') + valueText(field, format));
  return `${type.startsWith('*') ? '&' : ''}{${parts.join(' ')}}`;
}

/** A list can hold the same large list many times, so its text can be far larger than its memory. */
function joined(parts: readonly string[], separator: string): string {
  checkTextLength(parts.reduce((length, part) => length + part.length, 0));
  return parts.join(separator);
}
