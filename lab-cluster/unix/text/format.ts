// Formats values as C's printf does, for awk and `seq -f`.
import type { Bytes } from '../program.ts';

/** A value as printf may need it: its text for `%s`, its number for the others. */
export interface FormatValue {
  readonly text: Bytes;
  readonly number: number;
  /** `%c` prints the character with this number, and not the first character of the text. */
  readonly isNumber: boolean;
}

const directive = /%(?:%|([-+ #0']*)(\*|\d+)?(?:\.(\*|-?\d*))?(?:hh|h|ll|l|L|q|j|z|t)?([a-zA-Z]))/g;

/** Formats numbers. A missing one counts as 0. */
export function formatText(format: Bytes, numbers: readonly number[]): Bytes {
  return formatValues(
    format,
    numbers.map((number) => ({ text: `${number}`, number, isNumber: true })),
  );
}

export function formatValues(format: Bytes, values: readonly FormatValue[]): Bytes {
  let next = 0;
  const take = (): FormatValue => values[next++] ?? { text: '', number: 0, isNumber: false };
  const count = (text: string | undefined): number | undefined => {
    if (text === undefined) return undefined;
    return text === '*' ? Math.trunc(take().number) : Number(text);
  };
  return format.replace(
    directive,
    (whole, flags: string, widthText?: string, precisionText?: string, conversion?: string) => {
      if (conversion === undefined) return '%';
      const width = count(widthText) ?? 0;
      const precision = count(precisionText);
      const isLeft = flags.includes('-') || width < 0;
      const options = { flags, precision: precision !== undefined && precision < 0 ? undefined : precision };
      const body = formatOne(conversion, take(), options);
      if (body === undefined) return whole;
      const missing = Math.abs(width) - body.length;
      if (missing <= 0) return body;
      if (isLeft) return body + ' '.repeat(missing);
      const zeros =
        flags.includes('0') &&
        /[eEfFgGaA]|[diouxX]/.test(conversion) &&
        !(precision !== undefined && /[diouxX]/.test(conversion));
      if (!zeros || /inf|nan/i.test(body)) return ' '.repeat(missing) + body;
      const [, sign = '', digits = ''] = /^([-+ ]?(?:0[xX])?)(.*)$/s.exec(body) ?? [];
      return sign + '0'.repeat(missing) + digits;
    },
  );
}

interface Style {
  readonly flags: string;
  readonly precision: number | undefined;
}

function formatOne(conversion: string, value: FormatValue, { flags, precision }: Style): Bytes | undefined {
  switch (conversion) {
    case 's':
      return value.text.slice(0, precision);
    case 'c':
      return value.isNumber ? String.fromCharCode(Math.trunc(value.number) & 255) : value.text.charAt(0) || '\0';
    case 'd':
    case 'i':
      return signed(value.number, flags, precisely(wholeDigits(Math.abs(value.number), 10), precision));
    case 'u':
    case 'o':
    case 'x':
    case 'X':
      return unsigned(conversion, value.number, { flags, precision });
    case 'e':
    case 'E':
    case 'f':
    case 'F':
    case 'g':
    case 'G':
      return floating(conversion, value.number, { flags, precision });
    default:
      return undefined;
  }
}

function signed(value: number, flags: string, digits: string): string {
  const isNegative = value < 0 || Object.is(value, -0);
  return (
    (isNegative && !/^0*$/.test(digits) ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '') + digits
  );
}

function precisely(digits: string, precision: number | undefined): string {
  return precision === 0 && digits === '0' ? '' : digits.padStart(precision ?? 0, '0');
}

function wholeDigits(value: number, base: number): string {
  if (!Number.isFinite(value)) return base === 10 ? '9223372036854775807' : 'ffffffffffffffff';
  return Math.trunc(value) <= Number.MAX_SAFE_INTEGER
    ? Math.trunc(value).toString(base)
    : BigInt(Math.trunc(value)).toString(base);
}

function unsigned(conversion: string, value: number, { flags, precision }: Style): string {
  const base = conversion === 'u' ? 10 : conversion === 'o' ? 8 : 16;
  const digits = value < 0 ? BigInt.asUintN(64, BigInt(Math.trunc(value))).toString(base) : wholeDigits(value, base);
  const padded = precisely(digits, precision);
  const prefix = !flags.includes('#') || digits === '0' ? '' : conversion === 'o' ? '0' : base === 16 ? '0x' : '';
  return conversion === 'X' ? (prefix + padded).toUpperCase() : prefix + padded;
}

function floating(conversion: string, value: number, { flags, precision = 6 }: Style): string {
  const kind = conversion.toLowerCase();
  const size = Math.abs(value);
  let digits: string;
  if (!Number.isFinite(value)) digits = Number.isNaN(value) ? 'nan' : 'inf';
  else if (kind === 'f') digits = fixed(size, precision);
  else if (kind === 'e') digits = exponential(size, precision);
  else digits = general(size, precision === 0 ? 1 : precision, flags.includes('#'));
  if (flags.includes('#') && precision === 0 && kind !== 'g' && Number.isFinite(value))
    digits = digits.replace(/^\d+/, '$&.');
  const isNegative = value < 0 || Object.is(value, -0);
  const whole = (isNegative ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '') + digits;
  return conversion === kind ? whole : whole.toUpperCase();
}

/** `toFixed`, also for numbers from 1e21 and for more than 100 decimals. */
function fixed(size: number, precision: number): string {
  const decimals = Math.min(precision, 100);
  const text =
    size < 1e21 ? roundHalfEven(size, decimals) : `${BigInt(size)}${decimals > 0 ? `.${'0'.repeat(decimals)}` : ''}`;
  return text + '0'.repeat(precision - decimals);
}

/** C rounds an exact half to the even digit, `toFixed` away from zero. */
function roundHalfEven(size: number, decimals: number): string {
  const text = size.toFixed(decimals);
  const exact = decimals < 15 ? size * 10 ** decimals : 0.1;
  const isHalf =
    exact - Math.floor(exact) === 0.5 &&
    size
      .toFixed(Math.min(100, decimals + 25))
      .slice(text.length + (decimals === 0 ? 1 : 0))
      .replace(/0+$/, '') === '5';
  return isHalf && Math.floor(exact) % 2 === 0 ? (Math.floor(exact) / 10 ** decimals).toFixed(decimals) : text;
}

function exponential(size: number, precision: number): string {
  const decimals = Math.min(precision, 100);
  return size.toExponential(decimals).replace(/e([+-])(\d)$/, `${'0'.repeat(precision - decimals)}e$10$2`);
}

function general(size: number, precision: number, keepsZeros: boolean): string {
  const digits = Math.min(precision, 100);
  const exponent = size === 0 ? 0 : Number(size.toExponential(digits - 1).replace(/^.*e/, ''));
  const text =
    exponent < -4 || exponent >= precision
      ? exponential(size, digits - 1)
      : fixed(size, Math.max(0, digits - 1 - exponent));
  return keepsZeros ? text : text.replace(/(\.\d*?)0+(?=e|$)/, '$1').replace(/\.(?=e|$)/, '');
}
