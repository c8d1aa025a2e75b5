// Converts any value to a text, a number or a list, as Sprig's functions do with their arguments. Models spf13/cast.
import { fromByteArray } from '../../../base/text/byte-text.ts';
import { stringOfBytes } from '../../../base/text/utf8.ts';
import { textOf } from '../../go-template/format.ts';
import { failCall } from '../../go-template/template-function.ts';
import {
  type GoList,
  GoObject,
  type GoValue,
  integerOf,
  isList,
  isMap,
  isNil,
  kindOf,
  typed,
  typeOf,
  underlyingOf,
} from '../../go-template/values.ts';

export const NIL_POINTER = 'runtime error: invalid memory address or nil pointer dereference';

const MIN_INT64 = -(2n ** 63n);

export function stringOf(value: GoValue): string {
  if (typeof value === 'string') return value;
  return value instanceof Uint8Array ? stringOfBytes(fromByteArray(value)) : textOf(value);
}

/** Leaves out nil. A value that is no list becomes one item. */
export function stringsOf(value: GoValue): string[] {
  const plain = underlyingOf(value);
  return (isList(plain) ? plain : [value]).filter((item) => item !== null).map(stringOf);
}

export function stringList(items: readonly string[]): GoList {
  return typed<GoList>('[]string', [...items]);
}

/** Zero for anything that is no number. */
export function int64Of(value: GoValue): bigint {
  if (typeof value === 'number') return truncated(value);
  if (typeof value === 'boolean') return value ? 1n : 0n;
  if (typeof value === 'string') return parseInteger(value.replace(/\.0+$/, '')) ?? 0n;
  return integerOf(underlyingOf(value)) ?? 0n;
}

/** Go's conversion on amd64, where a float that does not fit becomes the smallest integer. */
function truncated(value: number): bigint {
  return Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : MIN_INT64;
}

/** Zero for anything that is no number. */
export function float64Of(value: GoValue): number {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string') return Number(int64Of(value));
  if (/^[-+]?inf(?:inity)?$/i.test(value)) return value.startsWith('-') ? -Infinity : Infinity;
  if (/^nan$/i.test(value)) return Number.NaN;
  const number = /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i.test(value) ? Number(value) : 0;
  return Number.isFinite(number) ? number : 0;
}

/** The items of a list of any type. `complaint` is Sprig's message for other kinds, with `%s` for the kind. */
export function itemsOf(value: GoValue, complaint: string): readonly GoValue[] {
  const plain = underlyingOf(value);
  if (isList(plain)) return plain;
  if (plain instanceof Uint8Array) return Array.from(plain, (byte) => BigInt(byte));
  return failCall(value === null ? NIL_POINTER : complaint.replace('%s', kindOf(value)));
}

/** Models reflect.DeepEqual, for which values of different types differ. */
export function isDeepEqual(one: GoValue, other: GoValue | undefined): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || one === null || other === undefined || typeOf(one) !== typeOf(other)) return false;
  if (isList(one) && isList(other))
    return (
      one.length === other.length &&
      isNil(one) === isNil(other) &&
      one.every((item, at) => isDeepEqual(item, other[at]))
    );
  if (isMap(one) && isMap(other))
    return one.size === other.size && [...one].every(([key, part]) => isDeepEqual(part, other.get(key)));
  if (one instanceof GoObject && one.parts.underlying !== undefined)
    return isDeepEqual(one.parts.underlying, underlyingOf(other));
  return textOf(one) === textOf(other);
}

/** Models strconv.ParseInt with base 0. */
function parseInteger(text: string): bigint | undefined {
  const [, sign, digits] =
    /^([-+]?)(0x(?:_?[\da-f])+|0b(?:_?[01])+|0o(?:_?[0-7])+|0(?:_?[0-7])*|[1-9](?:_?\d)*)$/i.exec(text) ?? [];
  if (digits === undefined || digits.length > 200) return undefined;
  const size = BigInt(digits.replaceAll('_', '').replace(/^0(?=\d)/, '0o'));
  const value = sign === '-' ? -size : size;
  return value === BigInt.asIntN(64, value) ? value : undefined;
}
