// The operators of Python: arithmetic, comparisons, membership and truth.
import { NotSimulated, raise, typeName } from './errors.ts';
import { formatPercent } from './format.ts';
import { checkOperationIsUnreal } from './missing-parts.ts';
import { type Runtime, special } from './text.ts';
import type { Comparison } from './syntax.ts';
import { Dict, Instance, keyOf, PyBytes, PySet, Range, Tuple, type Value } from './values.ts';
import { bitsOf, isHugeProduct, MAX_NUMBER_BITS, isHugeShift } from '../size-limits.ts';

const SPECIAL: Readonly<Record<string, string>> = {
  '+': 'add',
  '-': 'sub',
  '*': 'mul',
  '/': 'truediv',
  '//': 'floordiv',
  '%': 'mod',
  '**': 'pow',
  '@': 'matmul',
  '&': 'and',
  '|': 'or',
  '^': 'xor',
  '<<': 'lshift',
  '>>': 'rshift',
};
/** Repeated items share their values, so there can be more of them than of other items. */
const MAX_REPEATED_ITEMS = 20_000_000;
const ITEM_BYTES = 8;

export function truthOf(run: Runtime, value: Value): boolean {
  if (typeof value === 'boolean') return value;
  if (value === null || value === '' || value === 0n || value === 0) return false;
  if (typeof value !== 'object') return true;
  if (value instanceof Instance) {
    const own = special(run, value, '__bool__') ?? special(run, value, '__len__');
    return own === undefined || (own !== false && own !== 0n);
  }
  return lengthOf(value) !== 0;
}

/** Undefined: the value has no length. */
export function lengthOf(value: Value): number | undefined {
  if (typeof value === 'string') return value.length;
  if (Array.isArray(value)) return value.length;
  if (value instanceof Tuple) return value.items.length;
  if (value instanceof Dict) return value.entries.size;
  if (value instanceof PySet) return value.items.size;
  if (value instanceof PyBytes) return value.data.length;
  return value instanceof Range ? value.length : undefined;
}

export function binary(run: Runtime, operator: string, left: Value, right: Value): Value {
  const numbers = toNumbers(left, right);
  if (numbers !== undefined) {
    const [a, b] = numbers;
    if (typeof a !== 'bigint' || typeof b !== 'bigint') return ofFloats(operator, Number(a), Number(b));
    if (isHugeResult(operator, a, b)) throw tooManyBits();
    return ofWholes(operator, a, b);
  }
  const made = ofCollections(run, operator, left, right) ?? ofObjects(run, operator, left, right);
  if (made !== undefined) return made;
  if (operator === '+' && typeof left === 'string')
    return raise('TypeError', `can only concatenate str (not "${typeName(right)}") to str`);
  checkOperationIsUnreal(operator, left, right);
  const sign = operator === '**' ? '** or pow()' : operator;
  return raise('TypeError', `unsupported operand type(s) for ${sign}: '${typeName(left)}' and '${typeName(right)}'`);
}

function toNumbers(left: Value, right: Value): readonly [bigint | number, bigint | number] | undefined {
  const a = typeof left === 'boolean' ? BigInt(left) : left;
  const b = typeof right === 'boolean' ? BigInt(right) : right;
  const areNumbers =
    (typeof a === 'bigint' || typeof a === 'number') && (typeof b === 'bigint' || typeof b === 'number');
  return areNumbers ? [a, b] : undefined;
}

function tooManyBits(): NotSimulated {
  return new NotSimulated('numbers with more than a million bits');
}

function isHugeResult(operator: string, a: bigint, b: bigint): boolean {
  if (operator === '*') return isHugeProduct(a, b);
  if (operator === '<<') return isHugeShift(a, b);
  if (operator === '>>') return isHugeShift(a, -b);
  return operator === '**' && a < -1n && b * BigInt(bitsOf(-a)) > MAX_NUMBER_BITS;
}

function ofWholes(operator: string, a: bigint, b: bigint): Value {
  if (b === 0n && /^[/%]/.test(operator)) {
    raise(
      'ZeroDivisionError',
      operator === '%'
        ? 'integer modulo by zero'
        : operator === '//'
          ? 'integer division or modulo by zero'
          : 'division by zero',
    );
  }
  switch (operator) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '/':
      return Number(a) / Number(b);
    case '//':
      return a / b - (a % b !== 0n && a < 0n !== b < 0n ? 1n : 0n);
    case '%':
      return ((a % b) + b) % b;
    case '**':
      if (b < 0n) return Number(a) ** Number(b);
      if (a > 1n && b * BigInt(bitsOf(a)) > MAX_NUMBER_BITS) throw tooManyBits();
      return a ** b;
    case '&':
      return a & b;
    case '|':
      return a | b;
    case '^':
      return a ^ b;
    case '<<':
      if (b > MAX_NUMBER_BITS) throw tooManyBits();
      return a << b;
    case '>>':
      return a >> b;
    default:
      return raise('TypeError', `unsupported operand type(s) for ${operator}: 'int' and 'int'`);
  }
}

function ofFloats(operator: string, a: number, b: number): Value {
  if (b === 0 && /^[/%]/.test(operator))
    raise('ZeroDivisionError', operator === '/' ? 'division by zero' : 'float floor division by zero');
  switch (operator) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '/':
      return a / b;
    case '//':
      return Math.floor(a / b);
    case '%':
      return ((a % b) + b) % b;
    case '**':
      return a ** b;
    default:
      return raise('TypeError', `unsupported operand type(s) for ${operator}: 'float' and 'float'`);
  }
}

function ofCollections(run: Runtime, operator: string, left: Value, right: Value): Value | undefined {
  if (operator === '*') {
    if (typeof right === 'bigint' || typeof right === 'boolean') return repeat(run, left, Number(right));
    return typeof left === 'bigint' || typeof left === 'boolean' ? repeat(run, right, Number(left)) : undefined;
  }
  if (operator === '%' && typeof left === 'string') return formatPercent(run, left, right);
  if (operator === '+') {
    if (typeof left === 'string' && typeof right === 'string') {
      run.hold(left.length + right.length);
      return left + right;
    }
    if (Array.isArray(left) && Array.isArray(right)) {
      run.hold((left.length + right.length) * ITEM_BYTES);
      run.checkItems(left.length + right.length);
      return [...left, ...right];
    }
    if (left instanceof Tuple && right instanceof Tuple) {
      run.checkItems(left.items.length + right.items.length);
      return new Tuple([...left.items, ...right.items]);
    }
    if (left instanceof PyBytes && right instanceof PyBytes) {
      run.hold(left.data.length + right.data.length);
      return new PyBytes(left.data + right.data, left.isMutable);
    }
  }
  if (left instanceof Dict && right instanceof Dict && operator === '|')
    return new Dict([...left.entries.values(), ...right.entries.values()].map(({ key, value }) => [key, value]));
  return left instanceof PySet && right instanceof PySet ? ofSets(operator, left, right) : undefined;
}

function repeat(run: Runtime, value: Value, times: number): Value | undefined {
  const count = Math.max(0, times);
  if (typeof value === 'string' || value instanceof PyBytes) {
    const text = typeof value === 'string' ? value : value.data;
    run.hold(text.length * count);
    const made = text.repeat(count);
    return typeof value === 'string' ? made : new PyBytes(made, value.isMutable);
  }
  const items = Array.isArray(value) ? value : value instanceof Tuple ? value.items : undefined;
  if (items === undefined) return undefined;
  run.hold(items.length * count * ITEM_BYTES);
  if (items.length * count > MAX_REPEATED_ITEMS) throw new NotSimulated(`lists of ${items.length * count} items`);
  const made: Value[] = [];
  for (let i = 0; i < count && items.length > 0; i++) for (const item of items) made.push(item);
  return Array.isArray(value) ? made : new Tuple(made);
}

export function ofSets(operator: string, left: PySet, right: PySet): PySet | undefined {
  const [a, b] = [[...left.items.values()], [...right.items.values()]];
  const onlyIn = (items: readonly Value[], other: PySet): Value[] =>
    items.filter((item) => !other.items.has(keyOf(item)));
  switch (operator) {
    case '|':
      return new PySet([...a, ...b]);
    case '&':
      return new PySet(a.filter((item) => right.items.has(keyOf(item))));
    case '-':
      return new PySet(onlyIn(a, right));
    case '^':
      return new PySet([...onlyIn(a, right), ...onlyIn(b, left)]);
    default:
      return undefined;
  }
}

function ofObjects(run: Runtime, operator: string, left: Value, right: Value): Value | undefined {
  const name = SPECIAL[operator] ?? '';
  const made = special(run, left, `__${name}__`, right);
  if (made !== undefined && !isNotImplemented(made)) return made;
  const reversed = special(run, right, `__r${name}__`, left);
  return reversed !== undefined && isNotImplemented(reversed) ? undefined : reversed;
}

function isNotImplemented(value: Value): boolean {
  return value instanceof Instance && value.type.name === 'NotImplementedType';
}

export function isEqual(run: Runtime, left: Value, right: Value): boolean {
  if (left === right) return true;
  const numbers = toNumbers(left, right);
  // An int and a float can be equal.
  if (numbers !== undefined)
    return (
      numbers[0] === numbers[1] ||
      (typeof numbers[0] !== typeof numbers[1] && Number(numbers[0]) === Number(numbers[1]))
    );
  if (left instanceof Instance || right instanceof Instance) {
    const own = special(run, left, '__eq__', right) ?? special(run, right, '__eq__', left);
    return own !== undefined && !isNotImplemented(own) && truthOf(run, own);
  }
  const areEqual = (a: readonly Value[], b: readonly Value[]): boolean =>
    a.length === b.length && a.every((item, index) => isEqual(run, item, b[index] ?? null));
  if (Array.isArray(left)) return Array.isArray(right) && areEqual(left, right);
  if (left instanceof Tuple) return right instanceof Tuple && areEqual(left.items, right.items);
  if (left instanceof PyBytes) return right instanceof PyBytes && left.data === right.data;
  if (left instanceof PySet)
    return right instanceof PySet && left.items.size === right.items.size && ofSets('-', left, right)?.items.size === 0;
  if (left instanceof Range)
    return right instanceof Range && left.start === right.start && left.stop === right.stop && left.step === right.step;
  if (!(left instanceof Dict && right instanceof Dict) || left.entries.size !== right.entries.size) return false;
  return [...left.entries].every(([key, { value }]) => {
    const other = right.entries.get(key);
    return other !== undefined && isEqual(run, value, other.value);
  });
}

/** Negative: left is less. Undefined: the values have no order. */
export function orderOf(run: Runtime, left: Value, right: Value): number | undefined {
  const numbers = toNumbers(left, right);
  if (numbers !== undefined)
    return numbers[0] < numbers[1] ? -1 : numbers[0] > numbers[1] ? 1 : numbers[0] >= numbers[1] ? 0 : Number.NaN;
  if (typeof left === 'string' && typeof right === 'string') return left < right ? -1 : left > right ? 1 : 0;
  if (left instanceof PyBytes && right instanceof PyBytes) return orderOf(run, left.data, right.data);
  const [a, b] = [left instanceof Tuple ? left.items : left, right instanceof Tuple ? right.items : right];
  if (Array.isArray(a) && Array.isArray(b) && Array.isArray(left) === Array.isArray(right)) {
    const index = a.findIndex((item: Value, at: number) => at >= b.length || !isEqual(run, item, b[at] as Value));
    return index < 0 ? a.length - b.length : index >= b.length ? 1 : orderOf(run, a[index] as Value, b[index] as Value);
  }
  if (left instanceof PySet && right instanceof PySet) {
    const isPart = ofSets('-', left, right)?.items.size === 0;
    return isPart ? left.items.size - right.items.size : ofSets('-', right, left)?.items.size === 0 ? 1 : Number.NaN;
  }
  const less = special(run, left, '__lt__', right) ?? special(run, right, '__gt__', left);
  if (less === undefined || isNotImplemented(less)) return undefined;
  return truthOf(run, less) ? -1 : isEqual(run, left, right) ? 0 : 1;
}

function contains(run: Runtime, container: Value, item: Value): boolean {
  if (typeof container === 'string') {
    if (typeof item === 'string') return container.includes(item);
    return raise('TypeError', `'in <string>' requires string as left operand, not ${typeName(item)}`);
  }
  if (container instanceof Dict) return container.entries.has(keyOf(item));
  if (container instanceof PySet) return container.items.has(keyOf(item));
  if (container instanceof PyBytes)
    return container.data.includes(item instanceof PyBytes ? item.data : String.fromCharCode(Number(item)));
  if (container instanceof Range) {
    if (typeof item !== 'bigint') return false;
    const offset = item - container.start;
    return (
      offset % container.step === 0n &&
      offset / container.step >= 0n &&
      offset / container.step < BigInt(container.length)
    );
  }
  const items = Array.isArray(container) ? container : container instanceof Tuple ? container.items : undefined;
  if (items !== undefined) return items.some((each) => isEqual(run, each, item));
  const own = special(run, container, '__contains__', item);
  return own === undefined
    ? raise('TypeError', `argument of type '${typeName(container)}' is not iterable`)
    : truthOf(run, own);
}

export function compare(run: Runtime, operator: Comparison, left: Value, right: Value): boolean {
  switch (operator) {
    case '==':
      return isEqual(run, left, right);
    case '!=':
      return !isEqual(run, left, right);
    case 'is':
      return left === right;
    case 'is not':
      return left !== right;
    case 'in':
      return contains(run, right, left);
    case 'not in':
      return !contains(run, right, left);
    default: {
      const own = special(run, left, { '<': '__lt__', '<=': '__le__', '>': '__gt__', '>=': '__ge__' }[operator], right);
      if (own !== undefined && !isNotImplemented(own)) return truthOf(run, own);
      const order = orderOf(run, left, right);
      if (order === undefined) {
        checkOperationIsUnreal(operator, left, right);
        return raise(
          'TypeError',
          `'${operator}' not supported between instances of '${typeName(left)}' and '${typeName(right)}'`,
        );
      }
      return operator === '<' ? order < 0 : operator === '<=' ? order <= 0 : operator === '>' ? order > 0 : order >= 0;
    }
  }
}

export function unary(run: Runtime, operator: '-' | '+' | '~' | 'not', operand: Value): Value {
  if (operator === 'not') return !truthOf(run, operand);
  const number = typeof operand === 'boolean' ? BigInt(operand) : operand;
  if (typeof number === 'bigint') return operator === '-' ? -number : operator === '~' ? ~number : number;
  if (typeof number === 'number' && operator !== '~') return operator === '-' ? -number : number;
  return (
    special(run, operand, { '-': '__neg__', '+': '__pos__', '~': '__invert__' }[operator]) ??
    raise('TypeError', `bad operand type for unary ${operator}: '${typeName(operand)}'`)
  );
}
