// Sprig's arithmetic, conversions to numbers and sequences of numbers.
import { parseIntProblem } from '../../../api/shared/go/parse-int.ts';
import { checkListLength } from '../../go-template/limits.ts';
import {
  defineFunction,
  failCall,
  type TemplateFunction,
  type TemplateFunctions,
} from '../../go-template/template-function.ts';
import { type GoList, type GoValue, Int64, typed } from '../../go-template/values.ts';
import { float64Of, int64Of, stringOf } from './convert.ts';

/** `digits` × 10^`exponent`. Sprig's functions for floats compute with decimals, so 0.1 + 0.2 is 0.3. */
interface Decimal {
  readonly digits: bigint;
  readonly exponent: number;
}

const DIVISION_PLACES = 16;
const max = integers((one, other) => (one > other ? one : other));

export const numberFunctions: TemplateFunctions = {
  int: defineFunction(['any'], int64Of),
  int64: defineFunction(['any'], (value) => new Int64(int64Of(value))),
  float64: defineFunction(['any'], float64Of),
  atoi: defineFunction(['string'], atoi),
  toDecimal: defineFunction(['any'], (value) => {
    const [, sign, digits = '0'] = /^([-+]?)([0-7]{1,21})$/.exec(stringOf(value)) ?? [];
    return new Int64(BigInt(`0o${digits}`) * (sign === '-' ? -1n : 1n));
  }),
  add1: defineFunction(['any'], (value) => new Int64(int64Of(value) + 1n)),
  add: defineFunction(
    ['...any'],
    (...values) => new Int64(values.reduce<bigint>((sum, value) => sum + int64Of(value), 0n)),
  ),
  sub: defineFunction(['any', 'any'], (one, other) => new Int64(int64Of(one) - int64Of(other))),
  div: defineFunction(['any', 'any'], (one, other) => new Int64(int64Of(one) / divisorOf(other))),
  mod: defineFunction(['any', 'any'], (one, other) => new Int64(int64Of(one) % divisorOf(other))),
  mul: integers((one, other) => one * other),
  max,
  biggest: max,
  min: integers((one, other) => (one < other ? one : other)),
  add1f: defineFunction(['any'], (value) => folded([value, 1], sum)),
  addf: defineFunction(['...any'], (...values) => folded([0, ...values], sum)),
  subf: decimals((one, other) => sum(one, { ...other, digits: -other.digits })),
  mulf: decimals((one, other) => ({ digits: one.digits * other.digits, exponent: one.exponent + other.exponent })),
  divf: decimals(quotient),
  maxf: defineFunction(['any', '...any'], (...values) => Math.max(...values.map(float64Of))),
  minf: defineFunction(['any', '...any'], (...values) => Math.min(...values.map(float64Of))),
  ceil: defineFunction(['any'], (value) => Math.ceil(float64Of(value))),
  floor: defineFunction(['any'], (value) => Math.floor(float64Of(value))),
  round: defineFunction(['any', 'int', '...float64'], (value, places, ...limits) => {
    const scaled = 10 ** places * float64Of(value);
    return (scaled % 1 >= (limits[0] ?? 0.5) ? Math.ceil(scaled) : Math.floor(scaled)) / 10 ** places;
  }),
  until: defineFunction(['int'], (count) => steps(0, count, count < 0 ? -1 : 1)),
  untilStep: defineFunction(['int', 'int', 'int'], steps),
  seq: defineFunction(['...int'], (...numbers) => {
    const [start = 1, end = 0] = numbers.length === 1 ? [1, numbers[0]] : [numbers[0], numbers.at(-1)];
    const direction = end < start ? -1 : 1;
    if (numbers.length === 0 || numbers.length > 3) return '';
    return (steps(start, end + direction, numbers.length === 3 ? (numbers[1] ?? 0) : direction) as bigint[]).join(' ');
  }),
};

function atoi(text: string): bigint {
  const problem = parseIntProblem(text);
  if (problem === undefined) return BigInt(text);
  if (!problem.endsWith('out of range')) return 0n;
  return text.startsWith('-') ? -(2n ** 63n) : 2n ** 63n - 1n;
}

function integers(combine: (one: bigint, other: bigint) => bigint): TemplateFunction {
  return defineFunction(['any', '...any'], (...values) => new Int64(values.map(int64Of).reduce(combine)));
}

function divisorOf(value: GoValue): bigint {
  return int64Of(value) || failCall('runtime error: integer divide by zero');
}

function steps(start: number, stop: number, step: number): GoList {
  const length = step === 0 ? 0 : Math.max(0, Math.ceil((stop - start) / step));
  checkListLength(length);
  return typed<GoList>(
    '[]int',
    Array.from({ length }, (_, index) => BigInt(start + index * step)),
  );
}

function decimals(combine: (one: Decimal, other: Decimal) => Decimal): TemplateFunction {
  return defineFunction(['any', '...any'], (...values) => folded(values, combine));
}

function folded(values: readonly GoValue[], combine: (one: Decimal, other: Decimal) => Decimal): number {
  const { digits, exponent } = values.map(decimalOf).reduce(combine);
  return Number(`${digits}e${exponent}`);
}

function decimalOf(value: GoValue): Decimal {
  const number = float64Of(value);
  if (!Number.isFinite(number)) failCall(`Cannot create a Decimal from ${stringOf(number)}`);
  const [mantissa = '', power] = number.toExponential().split('e');
  return { digits: BigInt(mantissa.replace('.', '')), exponent: Number(power) - (mantissa.split('.')[1]?.length ?? 0) };
}

function sum(one: Decimal, other: Decimal): Decimal {
  const exponent = Math.min(one.exponent, other.exponent);
  return {
    digits: shifted(one.digits, one.exponent - exponent) + shifted(other.digits, other.exponent - exponent),
    exponent,
  };
}

/** Rounds halves away from zero. */
function quotient(one: Decimal, other: Decimal): Decimal {
  if (other.digits === 0n) failCall('decimal division by 0');
  const shift = one.exponent - other.exponent + DIVISION_PLACES;
  const twice = (2n * shifted(one.digits, Math.max(0, shift))) / shifted(other.digits, Math.max(0, -shift));
  return { digits: twice / 2n + (twice % 2n), exponent: -DIVISION_PLACES };
}

function shifted(digits: bigint, places: number): bigint {
  return digits * 10n ** BigInt(places);
}
