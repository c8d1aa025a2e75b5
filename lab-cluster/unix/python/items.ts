// Reads and changes the items of Python collections: `list[0]`, `text[1:3]`, `dict[key]`.
import { raise, typeName } from './errors.ts';
import { checkOperationIsUnreal } from './missing-parts.ts';
import { orderOf } from './operators.ts';
import { type Runtime, special } from './text.ts';
import { Dict, Instance, PyBytes, Range, Slice, Tuple, type Value } from './values.ts';

export function getItem(run: Runtime, object: Value, index: Value): Value {
  if (object instanceof Dict) {
    const value = object.get(index);
    return value === undefined ? missing(run, object, index) : value;
  }
  if (object instanceof Instance) {
    const item = special(run, object, '__getitem__', index);
    if (item !== undefined) return item;
    checkOperationIsUnreal('[]', object);
    return raise('TypeError', `'${object.type.name}' object is not subscriptable`);
  }
  if (index instanceof Slice) return sliceOf(run, object, index);
  if (typeof object === 'string') return object[positionOf(index, object.length, 'string')] ?? '';
  if (Array.isArray(object)) return object[positionOf(index, object.length, 'list')] ?? null;
  if (object instanceof Tuple) return object.items[positionOf(index, object.items.length, 'tuple')] ?? null;
  if (object instanceof PyBytes) return BigInt(object.data.charCodeAt(positionOf(index, object.data.length, 'index')));
  if (object instanceof Range)
    return object.start + BigInt(positionOf(index, object.length, 'range object')) * object.step;
  return raise('TypeError', `'${typeName(object)}' object is not subscriptable`);
}

function missing(run: Runtime, dict: Dict, index: Value): Value {
  if (dict.isCounter) return 0n;
  const standard = dict.standard;
  if (standard === undefined) return raise('KeyError', index);
  const value = run.callNow(standard, []);
  dict.set(index, value);
  return value;
}

function positionOf(index: Value, length: number, what: string): number {
  if (typeof index !== 'bigint' && typeof index !== 'boolean') {
    const kind =
      what === 'string' ? 'string indices must be integers, not' : `${what} indices must be integers or slices, not`;
    return raise('TypeError', `${kind} ${what === 'string' ? `'${typeName(index)}'` : typeName(index)}`);
  }
  const position = Number(index) < 0 ? Number(index) + length : Number(index);
  return position < 0 || position >= length ? raise('IndexError', `${what} index out of range`) : position;
}

/** The positions of a slice. */
function positions(
  { parts: [from = null, to = null, by = null] }: Slice,
  length: number,
): { start: number; stop: number; step: number } {
  const step = by === null ? 1 : Number(by);
  if (step === 0) raise('ValueError', 'slice step cannot be zero');
  const place = (value: Value, standard: number): number => {
    if (value === null) return standard;
    if (typeof value !== 'bigint')
      return raise('TypeError', 'slice indices must be integers or None or have an __index__ method');
    const position = Number(value) < 0 ? Number(value) + length : Number(value);
    return Math.min(Math.max(position, step < 0 ? -1 : 0), step < 0 ? length - 1 : length);
  };
  return { start: place(from, step < 0 ? length - 1 : 0), stop: place(to, step < 0 ? -1 : length), step };
}

function sliceOf(run: Runtime, object: Value, slice: Slice): Value {
  if (object instanceof Range) run.checkItems(object.length);
  if (typeof object === 'string') return partOfText(run, object, slice);
  if (object instanceof PyBytes) return new PyBytes(partOfText(run, object.data, slice), object.isMutable);
  const items =
    object instanceof Range
      ? Array.from({ length: object.length }, (_, index) => object.start + BigInt(index) * object.step)
      : object;
  if (Array.isArray(items)) return partOf(items, slice);
  if (object instanceof Tuple) return new Tuple(partOf(object.items, slice));
  return raise('TypeError', `'${typeName(object)}' object is not subscriptable`);
}

function partOfText(run: Runtime, text: string, slice: Slice): string {
  const { start, stop, step } = positions(slice, text.length);
  if (step === 1) return text.slice(start, Math.max(start, stop));
  run.checkItems(text.length);
  return partOf(text.split(''), slice).join('');
}

function partOf<T>(items: readonly T[], slice: Slice): T[] {
  const { start, stop, step } = positions(slice, items.length);
  if (step === 1) return items.slice(start, Math.max(start, stop));
  const part: T[] = [];
  for (let at = start; step > 0 ? at < stop : at > stop; at += step) part.push(items[at] as T);
  return part;
}

export function setItem(run: Runtime, object: Value, index: Value, value: Value): void {
  if (object instanceof Dict) {
    run.hold(100);
    object.set(index, value);
  } else if (Array.isArray(object)) {
    if (index instanceof Slice) {
      const { start, stop } = positions(index, object.length);
      const items = Array.isArray(value)
        ? value
        : value instanceof Tuple
          ? value.items
          : raise('TypeError', 'can only assign an iterable');
      object.splice(start, Math.max(0, stop - start), ...items);
    } else object[positionOf(index, object.length, 'list assignment')] = value;
  } else if (object instanceof PyBytes && object.isMutable) {
    const at = positionOf(index, object.data.length, 'bytearray');
    const byte = String.fromCharCode(Number(value));
    // Most programs write zeros, to use memory.
    if (object.data[at] !== byte) object.data = object.data.slice(0, at) + byte + object.data.slice(at + 1);
  } else if (special(run, object, '__setitem__', index, value) === undefined) {
    checkOperationIsUnreal('[] =', object);
    raise('TypeError', `'${typeName(object)}' object does not support item assignment`);
  }
}

export function deleteItem(run: Runtime, object: Value, index: Value): void {
  if (object instanceof Dict) {
    if (!object.delete(index)) raise('KeyError', index);
  } else if (Array.isArray(object)) {
    const { start, stop } =
      index instanceof Slice
        ? positions(index, object.length)
        : { start: positionOf(index, object.length, 'list assignment'), stop: -1 };
    object.splice(start, stop < 0 ? 1 : Math.max(0, stop - start));
  } else if (special(run, object, '__delitem__', index) === undefined) {
    raise('TypeError', `'${typeName(object)}' object doesn't support item deletion`);
  }
}

export function sortItems(run: Runtime, items: readonly Value[], keys: readonly Value[], isReversed: boolean): Value[] {
  const order = items.map((_, index) => index);
  const sign = isReversed ? -1 : 1;
  order.sort((a, b) => {
    const [left, right] = [keys[a] ?? null, keys[b] ?? null];
    const result = orderOf(run, left, right);
    if (result !== undefined) return sign * result;
    return raise('TypeError', `'<' not supported between instances of '${typeName(left)}' and '${typeName(right)}'`);
  });
  return order.map((index) => items[index] ?? null);
}
