// Values as `console.log` prints them. Models util.inspect of Node: lib/internal/util/inspect.js.
import {
  JsArray,
  JsBuffer,
  JsCollection,
  JsDate,
  JsFunction,
  JsObject,
  JsPattern,
  JsPromise,
  type Value,
} from './values.ts';

const LINE = 80;
/** An object with fewer levels of others in it is printed on one line if it fits. */
const COMPACT = 3;
const MAX_DEPTH = 2;
const MAX_ITEMS = 100;

interface Printing {
  indent: number;
  /** The level of the object that was printed last. */
  level: number;
  readonly around: JsObject[];
}

export function inspect(value: Value): string {
  return print(value, { indent: 0, level: 0, around: [] }, 0);
}

export function className(value: JsObject): string {
  for (let from = value.prototype; from !== undefined; from = from.prototype) {
    const maker = from.properties.get('constructor');
    if (maker instanceof JsFunction) return maker.name;
  }
  return '[Object: null prototype]';
}

export function isError(value: Value): value is JsObject {
  return value instanceof JsObject && value.properties.has('stack');
}

function quote(text: string): string {
  const sign = !text.includes("'") ? "'" : !text.includes('"') ? '"' : text.includes('`') ? "'" : '`';
  const inner = text.replace(
    /[\\\n\t\r]/g,
    (character) => ({ '\n': '\\n', '\t': '\\t', '\r': '\\r' })[character] ?? '\\\\',
  );
  return sign + (sign === "'" ? inner.replaceAll("'", "\\'") : inner) + sign;
}

function print(value: Value, printing: Printing, level: number): string {
  if (typeof value === 'string') return quote(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (Object.is(value, -0)) return '-0';
  if (!(value instanceof JsObject)) return String(value);
  if (printing.around.includes(value)) return '[Circular *1]';
  if (value instanceof JsDate) return new Date(value.ms).toISOString();
  if (value instanceof JsPattern) return String(value.pattern);
  if (value instanceof JsBuffer)
    return `<Buffer${Array.from(value.bytes.slice(0, 50), (byte) => ` ${byte.charCodeAt(0).toString(16).padStart(2, '0')}`).join('')}>`;
  const stack = value.properties.get('stack');
  if (typeof stack === 'string') return printError(value, stack, printing, level);
  return printObject(value, printing, level);
}

/** The stack, and the other properties of the error. Models formatError. */
function printError(error: JsObject, stack: string, printing: Printing, level: number): string {
  const base = level === 0 && stack.includes('\n    at ') ? stack : `[${stack}]`;
  const output = [...error.properties]
    .filter(([key]) => !UNLISTED.includes(key))
    .map(([key, item]) => `${key}: ${print(item, printing, level + 1)}`);
  if (output.length === 0 || level > 0) return base;
  return layOut(output, { open: '{', close: '}', base, count: output.length, printing, level });
}

/** Properties of errors that are in the stack, or not enumerable. */
const UNLISTED = ['stack', 'message', 'name', 'cause', 'errors'];

function printObject(value: JsObject, printing: Printing, level: number): string {
  const isList = value instanceof JsArray;
  const name = className(value);
  const own = name === 'Object' || (isList && name === 'Array') ? '' : name;
  const base =
    value instanceof JsFunction
      ? value.isClass
        ? `[class ${value.name || '(anonymous)'}]`
        : `[Function${value.name === '' ? ' (anonymous)' : `: ${value.name}`}]`
      : '';
  const size =
    value instanceof JsCollection ? `(${value.entries.size})` : isList && own !== '' ? `(${value.items.length})` : '';
  const prefix = base === '' && own !== '' ? `${own}${size} ` : '';
  if (level > MAX_DEPTH) return isList ? '[Array]' : `[${own === '' ? 'Object' : own}]`;
  printing.around.push(value);
  printing.level = level;
  printing.indent += 2;
  const inner = (item: Value): string => print(item, printing, level + 1);
  const output = isList ? value.items.slice(0, MAX_ITEMS).map(inner) : [];
  if (isList && value.items.length > MAX_ITEMS) output.push(`... ${value.items.length - MAX_ITEMS} more items`);
  if (value instanceof JsCollection) {
    for (const [key, item] of value.entries)
      output.push(value.kind === 'Map' ? `${inner(key)} => ${inner(item)}` : inner(key));
  }
  if (value instanceof JsPromise)
    output.push(
      value.state === 'pending'
        ? '<pending>'
        : value.state === 'rejected'
          ? `<rejected> ${inner(value.value)}`
          : inner(value.value),
    );
  for (const [key, item] of value.properties) {
    if (key !== 'prototype')
      output.push(`${/^[\p{L}_$][\p{L}\p{N}_$]*$/u.test(key) ? key : quote(key)}: ${inner(item)}`);
  }
  for (const [key, { get, set }] of value.accessors ?? [])
    output.push(`${key}: [${[get && 'Getter', set && 'Setter'].filter(Boolean).join('/')}]`);
  printing.indent -= 2;
  printing.around.pop();
  if (output.length === 0 && base !== '') return base;
  const [open, close] = isList ? [`${prefix}[`, ']'] : [`${prefix}{`, '}'];
  if (output.length === 0) return open + close;
  return layOut(isList && output.length > 6 ? group(output, value, printing.indent) : output, {
    open,
    close,
    base,
    count: output.length,
    printing,
    level,
  });
}

interface Layout {
  readonly open: string;
  readonly close: string;
  readonly base: string;
  readonly count: number;
  readonly printing: Printing;
  readonly level: number;
}

function layOut(output: readonly string[], { open, close, base, count, printing, level }: Layout): string {
  const start = base === '' ? '' : `${base} `;
  if (printing.level - level < COMPACT && count === output.length) {
    const length = output.reduce(
      (sum, text) => sum + text.length,
      output.length * 2 + printing.indent + open.length + base.length + 10,
    );
    if (length <= LINE && ![base, ...output].some((text) => text.includes('\n')))
      return `${start}${open} ${output.join(', ')} ${close}`;
  }
  const line = `\n${' '.repeat(printing.indent)}`;
  return `${start}${open}${line}  ${output.join(`,${line}  `)}${line}${close}`;
}

/** Puts the items of a long list into columns. Models groupArrayElements. */
function group(output: readonly string[], list: JsArray, indent: number): readonly string[] {
  const count = list.items.length > MAX_ITEMS ? output.length - 1 : output.length;
  const lengths = output.slice(0, count).map((text) => text.length);
  const total = lengths.reduce((sum, length) => sum + length + 2, 0);
  const most = Math.max(...lengths) + 2;
  if (most * 3 + indent >= LINE || (total / most <= 5 && most > 8)) return output;
  const biased = Math.max(most - 3 - Math.sqrt(most - total / output.length), 1);
  const columns = Math.min(
    Math.round(Math.sqrt(2.5 * biased * count) / biased),
    Math.floor((LINE - indent) / most),
    COMPACT * 4,
    15,
  );
  if (columns <= 1) return output;
  const widths = Array.from(
    { length: columns },
    (_, column) => Math.max(...lengths.filter((_length, index) => index % columns === column)) + 2,
  );
  const isRight = list.items.every((item) => typeof item === 'number' || typeof item === 'bigint');
  const rows: string[] = [];
  for (let at = 0; at < count; at += columns) {
    const row = output.slice(at, Math.min(at + columns, count));
    const cells = row.map((text, column) => {
      const width = widths[column] ?? 0;
      if (column === row.length - 1) return isRight ? text.padStart(width - 2) : text;
      return isRight ? `${text}, `.padStart(width) : `${text}, `.padEnd(width);
    });
    rows.push(cells.join(''));
  }
  return [...rows, ...output.slice(count)];
}

/** `console.log`: texts as they are, with the places `%s`, `%d`, `%j` and `%o` filled. */
export function formatLog(given: readonly Value[]): string {
  const [first, ...rest] = given;
  const left = [...rest];
  const start =
    typeof first === 'string'
      ? first.replace(/%([sdifjoO%])/g, (whole, letter: string) => {
          if (letter === '%') return rest.length === 0 ? whole : '%';
          if (left.length === 0) return whole;
          const value = left.shift();
          if (letter === 's') return typeof value === 'string' ? value : inspect(value);
          return letter === 'd' || letter === 'i' || letter === 'f'
            ? String(
                letter === 'i'
                  ? Math.trunc(Number(value instanceof JsObject ? Number.NaN : value))
                  : Number(value instanceof JsObject ? Number.NaN : value),
              )
            : inspect(value);
        })
      : undefined;
  const others = (start === undefined ? given : left).map((value) =>
    typeof value === 'string' ? value : inspect(value),
  );
  return [...(start === undefined ? [] : [start]), ...others].join(' ');
}
