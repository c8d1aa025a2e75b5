// Writes JSON as jq prints it.
import { isArray, isObject, type Json, sortedKeys } from './json.ts';

export interface JsonStyle {
  /** Of one level. Undefined: everything on one line. */
  readonly indent?: string | undefined;
  readonly sortsKeys?: boolean;
  readonly asciiOnly?: boolean;
}

export function printJson(value: Json, style: JsonStyle = {}, margin = ''): string {
  if (typeof value === 'number') return printNumber(value);
  if (typeof value === 'string') return quote(value, style.asciiOnly === true);
  if (isArray(value)) return wrap('[', ']', value, style, margin, (item, inner) => printJson(item, style, inner));
  if (!isObject(value)) return `${value}`;
  const keys = style.sortsKeys === true ? sortedKeys(value) : [...value.keys()];
  const colon = style.indent === undefined ? ':' : ': ';
  return wrap('{', '}', keys, style, margin, (key, inner) => {
    return quote(key, style.asciiOnly === true) + colon + printJson(value.get(key) ?? null, style, inner);
  });
}

function wrap<T>(
  open: string,
  close: string,
  items: readonly T[],
  style: JsonStyle,
  margin: string,
  print: (item: T, margin: string) => string,
): string {
  if (items.length === 0) return open + close;
  if (style.indent === undefined) return `${open}${items.map((item) => print(item, '')).join(',')}${close}`;
  const inner = margin + style.indent;
  return `${open}\n${items.map((item) => inner + print(item, inner)).join(',\n')}\n${margin}${close}`;
}

/** The shortest digits that mean this number. Very large and small ones have an exponent of at least two digits. */
function printNumber(value: number): string {
  if (Number.isNaN(value)) return 'null';
  if (!Number.isFinite(value)) return value > 0 ? '1.7976931348623157e+308' : '-1.7976931348623157e+308';
  if (Object.is(value, -0)) return '-0';
  const [, sign = '', whole = '', fraction = '', exponent = '0'] =
    /^(-?)(\d)(?:\.(\d+))?e([+-]\d+)$/.exec(value.toExponential()) ?? [];
  const digits = whole + fraction;
  const point = Number(exponent) + 1;
  if (point <= -4 || point > digits.length + 15) {
    const power = `${Math.abs(point - 1)}`.padStart(2, '0');
    return `${sign}${whole}${fraction === '' ? '' : `.${fraction}`}e${point > 0 ? '+' : '-'}${power}`;
  }
  if (point <= 0) return `${sign}0.${'0'.repeat(-point)}${digits}`;
  return (
    sign + (point >= digits.length ? digits.padEnd(point, '0') : `${digits.slice(0, point)}.${digits.slice(point)}`)
  );
}

function quote(text: string, asciiOnly: boolean): string {
  const quoted = JSON.stringify(text).replaceAll('\x7f', '\\u007f');
  return asciiOnly
    ? quoted.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
    : quoted;
}
