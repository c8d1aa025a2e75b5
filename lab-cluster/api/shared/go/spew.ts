// Prints a value of a versioned Go type as `spew` does with %#v: all fields with their types, including zero values.
// Kubernetes hashes this text to name ReplicaSets and revisions. Models apimachinery/pkg/util/dump ForHash.
import { scaleOf } from '../quantities/quantity.ts';
import { BASE_RELEASE, type Release } from '../releases/release.ts';
import { type GoEmbedded, type GoField, goFieldsOf, goNamed } from '../schema/go-types.ts';
import { goFieldName } from './internal-form.ts';

type Fields = Readonly<Record<string, unknown>>;

const NIL = '<nil>';
const ZERO_TIME = '{Time:(time.Time){wall:(uint64)0 ext:(int64)0 loc:(*time.Location)<nil>}}';
const BASIC = new Set(['string', 'bool', 'int32', 'int64']);
const PACKAGES: Readonly<Record<string, string>> = { Quantity: 'resource.Quantity', IntOrString: 'intstr.IntOrString' };

/** `struct` is a name in `schema/go-types.json`, and `value` its JSON. */
export function spewed(struct: string, value: object, release = BASE_RELEASE): string {
  return `(${typeName(struct)})${printed(struct, value, release)}`;
}

/** Go's name of a type with its package: `[]v1.Container`. */
function typeName(type: string): string {
  if (type.startsWith('[]')) return `[]${typeName(type.slice(2))}`;
  const [, key, item] = /^map\[(\w+)\](.*)$/.exec(type) ?? [];
  if (key !== undefined && item !== undefined) return `map[${typeName(key)}]${typeName(item)}`;
  if (BASIC.has(type) || type.includes('.')) return type;
  return PACKAGES[type] ?? `v1.${type}`;
}

function printed(type: string, value: unknown, release: Release): string {
  if (type.startsWith('[]')) return printedList(type.slice(2), (value ?? []) as readonly unknown[], release);
  if (type.startsWith('map[')) return printedMap(type.slice(type.indexOf(']') + 1), (value ?? {}) as Fields, release);
  switch (type) {
    case 'string':
      return plain(value, '');
    case 'bool':
      return plain(value, 'false');
    case 'int32':
    case 'int64':
      return plain(value, '0');
    case 'Time':
      return ZERO_TIME;
    case 'Quantity':
      return printedQuantity(plain(value, '0'));
    case 'IntOrString': {
      const isText = typeof value === 'string';
      return `{Type:(intstr.Type)${isText ? 1 : 0} IntVal:(int32)${isText ? '0' : plain(value, '0')} StrVal:(string)${isText ? value : ''}}`;
    }
    default:
      break;
  }
  const fields = goFieldsOf(type, release);
  if (fields !== undefined)
    return `{${fields.map((field) => printedField(type, field, (value ?? {}) as Fields, release)).join(' ')}}`;
  return printed(goNamed(type)?.type ?? 'string', value, release);
}

/** `zero` is Go's value for an absent field. */
function plain(value: unknown, zero: string): string {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : zero;
}

function printedField(struct: string, field: GoField | GoEmbedded, value: Fields, release: Release): string {
  if ('embedded' in field)
    return `${field.embedded}:(${typeName(field.embedded)})${printed(field.embedded, value, release)}`;
  const { name, type, isPointer } = field;
  const inner = isPointer && value[name] === undefined ? NIL : printed(type, value[name], release);
  return `${goFieldName(struct, name)}:(${isPointer ? '*' : ''}${typeName(type)})${inner}`;
}

/** Protobuf, in which controllers get their objects, does not distinguish an empty list from an absent one. */
function printedList(type: string, items: readonly unknown[], release: Release): string {
  return items.length === 0 ? NIL : `[${items.map((item) => printed(type, item, release)).join(' ')}]`;
}

function printedMap(type: string, map: Fields, release: Release): string {
  const keys = Object.keys(map).sort();
  return keys.length === 0 ? NIL : `map[${keys.map((key) => `${key}:${printed(type, map[key], release)}`).join(' ')}]`;
}

/**
 * Go keeps the text of a quantity only if it is certain that the text is canonical. Models ParseQuantity.
 * Simplified: Go stores very large quantities, such as 100Ti, in another form, so their hashes differ.
 */
function printedQuantity(text: string): string {
  const [, digits = '0', suffix = ''] = /^([-+]?\d+)(.*)$/.exec(text) ?? [];
  const { binary, exponent, format } = scaleOf(suffix) ?? { binary: 1, exponent: 0, format: 'DecimalSI' };
  const value = BigInt(digits) * BigInt(binary);
  const isKept = format === 'BinarySI' ? (BigInt(digits) & 7n) !== 0n : exponent % 3 === 0 && !digits.endsWith('000');
  return `{i:(resource.int64Amount){value:(int64)${value} scale:(resource.Scale)${exponent}} d:(resource.infDecAmount){Dec:(*inf.Dec)<nil>} s:(string)${isKept ? text : ''} Format:(resource.Format)${format}}`;
}
