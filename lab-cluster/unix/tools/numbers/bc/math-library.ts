// The functions of `bc -l`: sine, cosine, arctangent, logarithm and exponential function, from their series.
import { type Decimal, rescale } from './decimal.ts';

/** Digits that are calculated beyond the wanted ones. */
const GUARD = 10;

export const mathFunctions: Readonly<Record<string, (value: Decimal, scale: number) => Decimal>> = {
  a: withGuard(arctangent),
  c: withGuard((x, unit) => sine(x + arctangent(unit, unit) * 2n, unit)),
  e: withGuard(exponential),
  l: (value, scale) =>
    value.units <= 0n
      ? rescale({ units: 1n - 10n ** BigInt(scale || 1), scale: 0 }, scale)
      : withGuard(logarithm)(value, scale),
  s: withGuard(sine),
};

/** `unit` stands for 1. */
type Series = (x: bigint, unit: bigint) => bigint;

function withGuard(series: Series): (value: Decimal, scale: number) => Decimal {
  return (value, scale) => {
    const digits = scale + GUARD + Math.max(0, `${value.units}`.length - value.scale);
    const result = series(rescale(value, digits).units, 10n ** BigInt(digits));
    return rescale({ units: result, scale: digits }, scale);
  };
}

function sine(x: bigint, unit: bigint): bigint {
  const circle = 8n * arctangent(unit, unit);
  const reduced = x % circle;
  let [sum, term] = [reduced, reduced];
  for (let n = 2n; term !== 0n; n += 2n) {
    term = (-term * reduced * reduced) / (unit * unit * n * (n + 1n));
    sum += term;
  }
  return sum;
}

function exponential(x: bigint, unit: bigint): bigint {
  if (x < 0n) return (unit * unit) / exponential(-x, unit);
  // e^x is the square of e^(x/2), and the series is short for small numbers.
  if (x > unit) {
    const half = exponential(x / 2n, unit);
    return (half * half) / unit;
  }
  let [sum, term] = [unit, unit];
  for (let n = 1n; term !== 0n; n += 1n) {
    term = (term * x) / (unit * n);
    sum += term;
  }
  return sum;
}

function logarithm(x: bigint, unit: bigint): bigint {
  // ln x = 2 ln √x brings the number near 1.
  if (x > 2n * unit || 2n * x < unit) return 2n * logarithm(root(x * unit), unit);
  const ratio = ((x - unit) * unit) / (x + unit);
  return 2n * oddSeries(ratio, unit, 1n);
}

function arctangent(x: bigint, unit: bigint): bigint {
  if (x < 0n) return -arctangent(-x, unit);
  // Half the angle: atan x = 2 atan (x / (1 + √(1 + x²))).
  if (5n * x > unit) return 2n * arctangent((x * unit) / (unit + root(unit * unit + x * x)), unit);
  return oddSeries(x, unit, -1n);
}

/** x ± x³/3 + x⁵/5 ± … */
function oddSeries(x: bigint, unit: bigint, sign: 1n | -1n): bigint {
  let [sum, power] = [x, x];
  for (let n = 3n; power !== 0n; n += 2n) {
    power = (sign * power * x * x) / (unit * unit);
    sum += power / n;
  }
  return sum;
}

function root(value: bigint): bigint {
  let guess = 10n ** BigInt(Math.ceil(`${value}`.length / 2));
  for (let next = (guess + value / guess) / 2n; next < guess; next = (guess + value / guess) / 2n) guess = next;
  return guess;
}
