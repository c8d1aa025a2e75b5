// Prints one string or number for a verb of `printf`. The functions return undefined if the verb does not fit the type.
// Models fmt/format.go. Simplified: `%b` and `%x` of a float64 are reported as bad verbs.
import { bytesOfString, escaped, quoted } from './strings.ts';

export interface Format {
  readonly verb: string;
  readonly flags: string;
  readonly width: number;
  readonly precision: number | undefined;
}

export const PLAIN: Format = { verb: 'v', flags: '', width: 0, precision: undefined };

/** JavaScript prints no more digits after the point. */
const MAX_DIGITS = 100;

const BASES: Readonly<Record<string, readonly [number, string]>> = {
  v: [10, ''],
  d: [10, ''],
  b: [2, '0b'],
  o: [8, '0'],
  O: [8, '0o'],
  x: [16, '0x'],
  X: [16, '0X'],
};

export function padded(text: string, { flags, width }: Format): string {
  if (width === 0) return text;
  const missing = Math.max(0, width - Array.from(text).length);
  return flags.includes('-') ? text + ' '.repeat(missing) : (flags.includes('0') ? '0' : ' ').repeat(missing) + text;
}

export function stringText(value: string, format: Format): string | undefined {
  const { verb, flags, precision } = format;
  if (verb === 'x' || verb === 'X') {
    const bytes = Array.from(bytesOfString(value).slice(0, precision), (byte) =>
      byte.charCodeAt(0).toString(16).padStart(2, '0'),
    );
    const prefix = flags.includes('#') ? '0x' : '';
    const digits = prefix + bytes.join(flags.includes(' ') ? ` ${prefix}` : '');
    return padded(verb === 'X' ? digits.toUpperCase() : digits, format);
  }
  const text = precision === undefined ? value : Array.from(value).slice(0, precision).join('');
  if (verb === 's' || (verb === 'v' && !flags.includes('#'))) return padded(text, format);
  if (verb !== 'q' && verb !== 'v') return undefined;
  if (verb === 'q' && flags.includes('#') && !/[`\0-\x08\n-\x1f\x7f]/.test(text)) return padded(`\`${text}\``, format);
  return padded(flags.includes('+') ? quoted(text).replace(/[^\0-\x7f]/gu, escaped) : quoted(text), format);
}

export function integerText(value: bigint, format: Format): string | undefined {
  if (format === PLAIN) return String(value);
  const { verb, flags, precision } = format;
  if (verb === 'U') return padded(`U+${value.toString(16).toUpperCase().padStart(4, '0')}`, format);
  if (verb === 'c' || verb === 'q') {
    const sign = value >= 0n && value <= 0x10ffffn ? String.fromCodePoint(Number(value)) : '\ufffd';
    return padded(
      verb === 'c' ? sign : `'${sign === '"' ? sign : sign === "'" ? "\\'" : quoted(sign).slice(1, -1)}'`,
      format,
    );
  }
  const [base, prefix] = BASES[verb] ?? [];
  if (base === undefined) return undefined;
  const digits =
    precision === 0 && value === 0n ? '' : (value < 0n ? -value : value).toString(base).padStart(precision ?? 0, '0');
  const head = signOf(value < 0n, format) + (flags.includes('#') || verb === 'O' ? prefix : '');
  return numberPadded(
    head,
    verb === 'X' ? digits.toUpperCase() : digits,
    precision === undefined ? format : withoutZeros(format),
  );
}

export function floatText(value: number, format: Format): string | undefined {
  const { verb, precision } = format;
  if (!'vgGeEfF'.includes(verb)) return undefined;
  if (!Number.isFinite(value))
    return padded(Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf', withoutZeros(format));
  const size = Math.abs(value);
  const digits =
    verb === 'f' || verb === 'F'
      ? fixed(size, precision ?? 6)
      : verb === 'e' || verb === 'E'
        ? withExponent(size, precision ?? 6)
        : shortest(size, precision);
  return numberPadded(
    signOf(value < 0 || Object.is(value, -0), format),
    'EG'.includes(verb) ? digits.toUpperCase() : digits,
    format,
  );
}

/** `%g`. From a million on, it has an exponent. */
function shortest(size: number, precision: number | undefined): string {
  if (precision === undefined && (size === 0 || (size >= 1e-4 && size < 1e6))) return String(size);
  const [mantissa = '', power = ''] = withExponent(
    size,
    precision === undefined ? undefined : Math.max(precision, 1) - 1,
  ).split('e');
  const exponent = Number(power);
  const isPlain = precision !== undefined && exponent >= -4 && exponent < Math.max(precision, 1);
  const digits = isPlain ? fixed(size, Math.max(precision, 1) - 1 - exponent) : mantissa;
  return (digits.includes('.') ? digits.replace(/\.?0*$/, '') : digits) + (isPlain ? '' : `e${power}`);
}

function withExponent(size: number, precision: number | undefined): string {
  return size
    .toExponential(precision === undefined ? undefined : Math.min(precision, MAX_DIGITS))
    .replace(/e([-+])(\d)$/, 'e$10$2');
}

/** Go rounds an exact half to the even digit, and JavaScript rounds it up. */
function fixed(size: number, precision: number): string {
  if (size >= 1e21) return BigInt(size).toString() + (precision > 0 ? `.${'0'.repeat(precision)}` : '');
  if (precision >= MAX_DIGITS) return size.toFixed(MAX_DIGITS) + '0'.repeat(precision - MAX_DIGITS);
  const exact = size.toFixed(MAX_DIGITS);
  const end = exact.indexOf('.') + 1 + precision;
  const down = exact.slice(0, precision === 0 ? end - 1 : end);
  return /^50*$/.test(exact.slice(end)) && /[02468]$/.test(down) ? down : size.toFixed(precision);
}

function signOf(isNegative: boolean, { verb, flags }: Format): string {
  return isNegative ? '-' : flags.includes('+') && verb !== 'v' ? '+' : flags.includes(' ') ? ' ' : '';
}

/** Zeros stand between the sign and the digits. */
function numberPadded(head: string, digits: string, format: Format): string {
  const hasZeros = format.flags.includes('0') && !format.flags.includes('-');
  return hasZeros ? head + digits.padStart(format.width - head.length, '0') : padded(head + digits, format);
}

function withoutZeros(format: Format): Format {
  return { ...format, flags: format.flags.replaceAll('0', '') };
}
