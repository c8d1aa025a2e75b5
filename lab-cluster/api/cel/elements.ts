// Reads the elements of lists, maps and optional values. Models cel-go's interpreter/attributes.go.
import { elementOf } from './functions/operators.ts';
import { CelError, CelMap, CelOptional, CelUint, isList, keyName, NONE, typeNameOf, type Value } from './values.ts';

export function isKey(value: Value): boolean {
  return (
    typeof value === 'string' ||
    typeof value === 'bigint' ||
    typeof value === 'boolean' ||
    typeof value === 'number' ||
    value instanceof CelUint
  );
}

export function roundsOf(range: Value, isPair: boolean): readonly (readonly Value[])[] | undefined {
  if (range instanceof CelMap) return range.keys().map((key) => (isPair ? [key, range.get(key) ?? null] : [key]));
  if (range === null || typeof range !== 'object' || !isList(range)) return undefined;
  return range.map((item, index) => (isPair ? [BigInt(index), item] : [item]));
}

export function isPresent(value: Value, field: string): Value {
  if (value instanceof CelOptional) return value.value !== undefined && isPresent(value.value, field) === true;
  return value instanceof CelMap && value.get(field) !== undefined;
}

export function optionalElement(value: Value, key: Value): Value {
  const inside = value instanceof CelOptional ? value.value : value;
  if (inside === undefined) return NONE;
  const element = elementOf(inside, key);
  if (element instanceof CelError) return element;
  return element === undefined ? NONE : new CelOptional(element);
}

export function elementAt(container: Value, key: Value): Value {
  const found = elementOf(container, key);
  if (found !== undefined) return found;
  if (container !== null && typeof container === 'object' && isList(container)) {
    const isNumber = typeof key === 'bigint' || typeof key === 'number' || key instanceof CelUint;
    if (!isNumber) return new CelError(`unsupported index type '${typeNameOf(key)}' in list`);
    return new CelError(`index out of bounds: ${keyName(key)}`);
  }
  return new CelError(`no such key: ${keyName(key)}`);
}
