// The values of awk, and how they turn into texts and numbers.
import type { Bytes } from '../../../program.ts';
import { formatText } from '../../../text/format.ts';
import { leadingNumber } from '../../../text/numbers.ts';

/**
 * A text from the input that looks like a number, and so compares as one. A variable that was never set is the empty
 * one.
 */
export class NumericText {
  readonly text: Bytes;
  readonly number: number;

  constructor(text: Bytes, number: number) {
    this.text = text;
    this.number = number;
  }
}

export type Value = number | Bytes | NumericText;

export const unset = new NumericText('', 0);

/** The value of a field, or of anything else that comes from outside. */
export function inputValue(text: Bytes): Value {
  if (!mayBeNumber(text.charCodeAt(0))) return text;
  const trimmed = text.trim();
  if (!/^[-+]?(?:(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|0[xX][\da-fA-F]+|inf|infinity|nan)$/i.test(trimmed)) return text;
  return new NumericText(text, leadingNumber(trimmed) ?? 0);
}

/** True for blanks, digits, `+ - .`, and the letters that begin `inf` and `nan`. */
function mayBeNumber(code: number): boolean {
  return (code <= 57 && code !== 47) || code === 73 || code === 105 || code === 78 || code === 110;
}

export function toNumber(value: Value): number {
  if (typeof value === 'number') return value;
  return typeof value === 'string' ? (leadingNumber(value) ?? 0) : value.number;
}

/** `format` is CONVFMT or OFMT. Whole numbers do not use it. */
export function toText(value: Value, format: Bytes): Bytes {
  if (typeof value === 'string') return value;
  if (typeof value !== 'number') return value.text;
  if (!Number.isInteger(value) || Math.abs(value) >= 2 ** 63) return formatText(format, [value]);
  return Math.abs(value) <= Number.MAX_SAFE_INTEGER ? `${value}` : `${BigInt(value)}`;
}

export function isTrue(value: Value): boolean {
  if (typeof value === 'string') return value !== '';
  return typeof value === 'number' ? value !== 0 : value.number !== 0;
}

/** Negative, 0 or positive. Undefined if one is not a number. */
export function compareValues(a: Value, b: Value, format: Bytes): number | undefined {
  if (typeof a === 'string' || typeof b === 'string') {
    const [left, right] = [toText(a, format), toText(b, format)];
    return left < right ? -1 : left > right ? 1 : 0;
  }
  const [left, right] = [toNumber(a), toNumber(b)];
  return left < right ? -1 : left > right ? 1 : left === right ? 0 : undefined;
}
