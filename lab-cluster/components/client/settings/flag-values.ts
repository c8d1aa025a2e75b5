// Checks the value of a flag against its type, with the error texts of Go's strconv and of spf13/pflag.
import { parseDuration } from '../../../base/text/duration.ts';
import { parseIp } from '../../../base/text/ip.ts';
import type { SettingType } from './table.ts';

const TRUE = /^(?:1|t|T|true|True|TRUE)$/;
const FALSE = /^(?:0|f|F|false|False|FALSE)$/;
const WHOLE_NUMBER = /^([+-]?)(0x[\da-f]+|0b[01]+|0o?[0-7]+|0|[1-9]\d*)$/i;

export function isTrue(text: string): boolean {
  return TRUE.test(text);
}

/** Undefined if the value fits the type. */
export function valueProblem(type: SettingType, text: string): string | undefined {
  const quoted = JSON.stringify(text);
  if (type === 'bool')
    return TRUE.test(text) || FALSE.test(text) ? undefined : `strconv.ParseBool: parsing ${quoted}: invalid syntax`;
  if (type === 'int' || type === 'int32' || type === 'uint') return numberProblem(type, text);
  if (type === 'ip')
    return text === '' || parseIp(text.trim()) !== undefined ? undefined : `failed to parse IP: ${quoted}`;
  if (type === 'float') {
    return /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i.test(text)
      ? undefined
      : `strconv.ParseFloat: parsing ${quoted}: invalid syntax`;
  }
  const duration = type === 'duration' ? parseDuration(text) : undefined;
  return typeof duration === 'string' ? duration : undefined;
}

/** As in Go, a leading zero makes the number octal. */
export function wholeNumber(text: string): bigint | undefined {
  const [, sign, digits] = WHOLE_NUMBER.exec(text) ?? [];
  if (digits === undefined) return undefined;
  const value = BigInt(digits.replace(/^0(?=\d)/, '0o'));
  return sign === '-' ? -value : value;
}

function numberProblem(type: 'int' | 'int32' | 'uint', text: string): string | undefined {
  const start = `strconv.${type === 'uint' ? 'ParseUint' : 'ParseInt'}: parsing ${JSON.stringify(text)}`;
  const value = type === 'uint' && /^[+-]/.test(text) ? undefined : wholeNumber(text);
  if (value === undefined) return `${start}: invalid syntax`;
  const fitted = type === 'uint' ? BigInt.asUintN(64, value) : BigInt.asIntN(type === 'int32' ? 32 : 64, value);
  return fitted === value ? undefined : `${start}: value out of range`;
}
