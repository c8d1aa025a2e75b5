// The values of Go's literals for strings and numbers.
import { withReplacementCharacters } from '../../base/text/file-text.ts';
import { stringOfBytes } from '../../base/text/utf8.ts';
import { bytesOfString } from './strings.ts';

const SIMPLE: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};
const ESCAPE = /\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|[0-3][0-7]{2}|.)/gs;
const INTEGER = /^([-+]?)(0x[\da-f]+|0b[01]+|0o?[0-7]+|0|[1-9]\d*)$/i;
const FLOAT = /^[-+]?(\d+\.\d*|\.\d+|\d+(?=e))(e[-+]?\d+)?$/i;
const HEXADECIMAL_FLOAT = /^([-+]?)0x([\da-f]*)(?:\.([\da-f]*))?p([-+]?\d+)$/i;

/** `literal` includes its quotes. Undefined if an escape sequence is invalid. Models strconv.Unquote. */
export function stringOfLiteral(literal: string): string | undefined {
  if (literal.startsWith('`')) return literal.slice(1, -1).replaceAll('\r', '');
  const inside = withReplacementCharacters(literal.slice(1, -1));
  if (!inside.includes('\\')) return inside;
  let isValid = true;
  const bytes = bytesOfString(inside).replace(ESCAPE, (_, code: string) => {
    if (code.length === 1) {
      isValid &&= code === literal[0] || SIMPLE[code] !== undefined;
      return SIMPLE[code] ?? code;
    }
    const number = /^\d/.test(code) ? Number.parseInt(code, 8) : Number.parseInt(code.slice(1), 16);
    if (!/^u/i.test(code)) return String.fromCharCode(number);
    isValid &&= number <= 0x10ffff && (number < 0xd800 || number > 0xdfff);
    return isValid ? bytesOfString(String.fromCodePoint(number)) : '';
  });
  return isValid ? stringOfBytes(bytes) : undefined;
}

/** An int or a float64. Simplified: complex numbers count as invalid. */
export function numberOfLiteral(literal: string): bigint | number | undefined {
  const text = literal.replace(/(?<=[\da-fxo])_(?=[\da-f])/gi, '');
  const [, sign, digits] = INTEGER.exec(text) ?? [];
  if (digits !== undefined) {
    const integer = BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
    // After a sign, Go takes the hexadecimal digit e for an exponent.
    return sign !== '' && /e/i.test(digits) ? Number(integer) : integer;
  }
  const float = FLOAT.test(text) ? Number(text) : hexadecimalFloat(text);
  return Number.isFinite(float) ? float : undefined;
}

/** Charts write sizes as powers of two in this form: `0x1p20`. NaN for another text. */
function hexadecimalFloat(text: string): number {
  const [, sign, whole, fraction = '', exponent] = HEXADECIMAL_FLOAT.exec(text) ?? [];
  return (sign === '-' ? -1 : 1) * Number(`0x${whole}${fraction}`) * 2 ** (Number(exponent) - 4 * fraction.length);
}
