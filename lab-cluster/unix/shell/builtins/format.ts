// Formats one value for `printf`. Integers have 64 bits here; the other values are formatted as awk formats them.
import type { Bytes } from '../../program.ts';
import { formatValues } from '../../text/format.ts';

export interface Conversion {
  readonly flags: string;
  /** Not negative. */
  readonly width: number;
  /** Undefined: none was given. */
  readonly precision: number | undefined;
  readonly letter: string;
}

/** More would only fill the memory. */
export const MAX_WIDTH = 1 << 20;

export function formatText({ flags, width, precision }: Conversion, text: Bytes): Bytes {
  return format({ flags: flags.replace('0', ''), width, precision, letter: 's' }, text, 0);
}

export function formatFloat(conversion: Conversion, value: number): Bytes {
  return format(conversion, '', value);
}

function format({ flags, width, precision, letter }: Conversion, text: Bytes, number: number): Bytes {
  const digits = precision === undefined ? '' : `.${Math.min(precision, MAX_WIDTH)}`;
  return formatValues(`%${flags}${Math.min(width, MAX_WIDTH)}${digits}${letter}`, [{ text, number, isNumber: true }]);
}

export function formatInteger({ flags, width, precision, letter }: Conversion, value: bigint): Bytes {
  const isSigned = letter === 'd' || letter === 'i';
  const number = isSigned ? value : BigInt.asUintN(64, value);
  const base = { x: 16, X: 16, o: 8 }[letter] ?? 10;
  let digits = (number < 0n ? -number : number).toString(base);
  if (letter === 'X') digits = digits.toUpperCase();
  if (precision !== undefined) digits = digits.padStart(Math.min(precision, MAX_WIDTH), '0');
  if (letter === 'o' && flags.includes('#') && !digits.startsWith('0')) digits = `0${digits}`;
  const prefix = base === 16 && flags.includes('#') && number !== 0n ? `0${letter}` : '';
  const sign = number < 0n ? '-' : !isSigned ? '' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';
  const start = sign + prefix;
  const missing = Math.max(0, Math.min(width, MAX_WIDTH) - start.length - digits.length);
  if (flags.includes('-')) return start + digits + ' '.repeat(missing);
  const hasZeros = flags.includes('0') && precision === undefined;
  return hasZeros ? start + '0'.repeat(missing) + digits : ' '.repeat(missing) + start + digits;
}
