// Formats values: f-strings, `format` and the operator `%`.
import { raise, typeName } from './errors.ts';
import { exponentText, floatText, repr, type Runtime, special, textOf } from './text.ts';
import { Dict, Instance, Tuple, type Value, plain } from './values.ts';

const SPEC = /^(?:(.)?([<>=^]))?([-+ ])?(#)?(0)?(\d+)?([,_])?(?:\.(\d+))?([a-zA-Z%])?$/su;

interface Spec {
  readonly fill: string;
  readonly align: string | undefined;
  readonly sign: string;
  readonly hasPrefix: boolean;
  readonly width: number;
  readonly group: string | undefined;
  readonly precision: number | undefined;
  readonly type: string | undefined;
}

export function formatValue(run: Runtime, value: Value, text: string): string {
  if (value instanceof Instance) {
    const own = special(run, value, '__format__', text);
    if (own !== undefined) return plain(own);
  }
  if (text === '') return textOf(run, value);
  const [, fill, align, sign = '-', prefix, zero, width = '0', group, precision, type] =
    SPEC.exec(text) ?? raise('ValueError', 'Invalid format specifier');
  const isNumber =
    typeof value === 'bigint' || typeof value === 'number' || (typeof value === 'boolean' && type !== undefined);
  const spec: Spec = {
    fill: fill ?? (zero === undefined ? ' ' : '0'),
    align: align ?? (zero !== undefined && isNumber ? '=' : undefined),
    sign,
    hasPrefix: prefix !== undefined,
    width: Number(width),
    group,
    precision: precision === undefined ? undefined : Number(precision),
    type,
  };
  if (isNumber) return formatNumber(value, spec);
  if (typeof value !== 'string' && !(value instanceof Instance) && typeof value !== 'boolean')
    raise('TypeError', `unsupported format string passed to ${typeName(value)}.__format__`);
  if (type !== undefined && type !== 's')
    raise('ValueError', `Unknown format code '${type}' for object of type '${typeName(value)}'`);
  return pad(textOf(run, value).slice(0, spec.precision), '', { ...spec, align: spec.align ?? '<' });
}

function formatNumber(value: bigint | number | boolean, spec: Spec): string {
  const number = typeof value === 'boolean' ? BigInt(value) : value;
  const isNegative = number < 0 || Object.is(number, -0);
  const digits =
    typeof number === 'bigint' && !/^[eEfFgG%]$/.test(spec.type ?? 'd')
      ? wholeDigits(number, spec)
      : floatDigits(Number(number), spec);
  const sign = isNegative ? '-' : spec.sign === '-' ? '' : spec.sign;
  const { group } = spec;
  const grouped =
    group === undefined ? digits : digits.replace(/^\d+/, (whole) => whole.replace(/\B(?=(?:\d{3})+$)/g, group));
  return pad(grouped, sign, { ...spec, align: spec.align ?? '>' });
}

const BASES: Readonly<Record<string, number>> = { b: 2, o: 8, x: 16, X: 16 };

function wholeDigits(number: bigint, { type = 'd', hasPrefix }: Spec): string {
  const size = number < 0n ? -number : number;
  if (type === 'c') return String.fromCodePoint(Number(size));
  const base = BASES[type];
  if (base === undefined && type !== 'd' && type !== 'n')
    raise('ValueError', `Unknown format code '${type}' for object of type 'int'`);
  const digits = size.toString(base ?? 10);
  const text = hasPrefix && base !== undefined ? `0${type}${digits}` : digits;
  return type === 'X' ? text.toUpperCase() : text;
}

function floatDigits(number: number, { type, precision }: Spec): string {
  const size = Math.abs(number);
  if (!Number.isFinite(size)) return floatText(size);
  switch (type) {
    case 'f':
    case 'F':
      return size.toFixed(precision ?? 6);
    case '%':
      return `${(size * 100).toFixed(precision ?? 6)}%`;
    case 'e':
    case 'E':
      return exponentText(size.toExponential(precision ?? 6));
    case 'g':
    case 'G':
      return generalDigits(size, precision ?? 6);
    case undefined:
      return precision === undefined ? floatText(size) : generalDigits(size, precision);
    default:
      return raise('ValueError', `Unknown format code '${type}' for object of type 'float'`);
  }
}

function generalDigits(size: number, precision: number): string {
  const digits = Math.max(1, precision);
  const exponent = size === 0 ? 0 : Number(size.toExponential(digits - 1).split('e')[1]);
  const shorten = (text: string): string => (text.includes('.') ? text.replace(/\.?0+(?=e|$)/, '') : text);
  if (exponent < -4 || exponent >= digits) return exponentText(shorten(size.toExponential(digits - 1)));
  return shorten(size.toFixed(Math.max(0, digits - 1 - exponent)));
}

function pad(text: string, sign: string, { fill, align, width }: Spec): string {
  const missing = Math.max(0, width - text.length - sign.length);
  if (align === '=') return `${sign}${fill.repeat(missing)}${text}`;
  const left = align === '<' ? 0 : align === '^' ? Math.floor(missing / 2) : missing;
  return `${fill.repeat(left)}${sign}${text}${fill.repeat(missing - left)}`;
}

const PLACE = /%(?:\((\w+)\))?([-+ 0#]*)(\d+|\*)?(?:\.(\d+))?([a-zA-Z%])/g;

/** `'%s has %d' % (name, count)` */
export function formatPercent(run: Runtime, text: string, given: Value): string {
  const values = given instanceof Tuple ? [...given.items] : [given];
  const take = (): Value => values.shift() ?? raise('TypeError', 'not enough arguments for format string');
  const made = text.replace(
    PLACE,
    (_, name: string | undefined, flags: string, width = '', precision = '', type = '') => {
      if (type === '%') return '%';
      const value =
        name === undefined
          ? values.length === 0
            ? take()
            : (values.shift() ?? null)
          : given instanceof Dict
            ? (given.get(name) ?? raise('KeyError', name))
            : null;
      const size = width === '*' ? plain(take()) : width;
      const align = flags.includes('-') ? '<' : type === 's' || type === 'r' ? '>' : '';
      const sign = flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';
      const zero = flags.includes('0') && align === '' ? '0' : '';
      const places = precision === '' ? '' : `.${precision}`;
      if (type === 's' || type === 'r')
        return formatValue(run, type === 's' ? textOf(run, value) : repr(run, value), `${align}${size}${places}`);
      if (typeof value !== 'bigint' && typeof value !== 'number' && typeof value !== 'boolean')
        raise('TypeError', `%${type} format: a real number is required, not ${typeName(value)}`);
      const isWhole = type === 'd' || type === 'i' || type === 'u';
      const number = isWhole && typeof value === 'number' ? BigInt(Math.trunc(value)) : value;
      return formatValue(run, number, `${align}${sign}${zero}${size}${isWhole ? '' : places}${isWhole ? 'd' : type}`);
    },
  );
  if (values.length > 0 && !(given instanceof Dict))
    raise('TypeError', 'not all arguments converted during string formatting');
  return made;
}

/** `'{} and {name}'.format(…)` */
export function formatBraces(
  run: Runtime,
  text: string,
  given: readonly Value[],
  named: ReadonlyMap<string, Value>,
  read: (value: Value, path: string) => Value,
): string {
  let next = 0;
  return text.replace(
    /\{\{|\}\}|\{([^{}!:]*)(?:!([rsa]))?(?::([^{}]*(?:\{[^{}]*\}[^{}]*)*))?\}/g,
    (whole, field = '', conversion, spec = '') => {
      if (whole === '{{' || whole === '}}') return whole[0] ?? '';
      const [, first = '', path = ''] = /^([^.[]*)(.*)$/s.exec(field) ?? [];
      const position = first === '' ? next++ : /^\d+$/.test(first) ? Number(first) : undefined;
      const found = position === undefined ? named.get(first) : given[position];
      if (found === undefined) {
        if (position === undefined) raise('KeyError', first);
        raise('IndexError', `Replacement index ${position} out of range for positional args tuple`);
      }
      const value = path === '' ? found : read(found, path);
      const format = spec.includes('{') ? formatBraces(run, spec, given.slice(next), named, read) : spec;
      return formatValue(run, conversion === 'r' ? repr(run, value) : value, format);
    },
  );
}
