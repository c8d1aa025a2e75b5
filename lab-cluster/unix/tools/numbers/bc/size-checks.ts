// The limits of bc and dc. One operation runs in a single step, so it must not take much longer than a second or two.
import { bitsOf, refuseSize } from '../../../size-limits.ts';
import { type Decimal, printDecimal, toInteger } from './decimal.ts';

const MAX_DIGITS = 1_000_000;
const MAX_ROOT_DIGITS = 200_000;
const MAX_CONVERTED_DIGITS = 20_000;
/** Enough for the well-known `scale=5000; 4*a(1)`. */
const MAX_SERIES_DIGITS = 5100;
const MAX_EXPONENTIAL = 100_000;

/** Call this before `a OPERATOR b` is computed. */
export function checkOperation(operator: string, a: Decimal, b: Decimal): void {
  if (operator === '*') checkDigits(digitsOf(a) + digitsOf(b));
  const isTrivial = a.scale === 0 && a.units >= -1n && a.units <= 1n;
  if (operator === '^' && !isTrivial) checkDigits(digitsOf(a) * Math.abs(toInteger(b)));
}

export function checkScale(scale: number): void {
  checkDigits(scale, 'a scale', MAX_ROOT_DIGITS);
}

export function checkRoot(value: Decimal): void {
  checkDigits(digitsOf(value), 'the root of a number', MAX_ROOT_DIGITS);
}

export function checkModularPower(exponent: Decimal, modulus: Decimal): void {
  checkDigits(Math.max(digitsOf(exponent), digitsOf(modulus)), 'an exponent or modulus', MAX_SERIES_DIGITS);
}

/** Like `printDecimal`. Decimals in another base, and all digits in a base above 16, take quadratic time. */
export function printChecked(value: Decimal, base: number): string {
  if (base !== 10)
    checkDigits(base > 16 ? digitsOf(value) : value.scale, `output in base ${base}`, MAX_CONVERTED_DIGITS);
  return printDecimal(value, base);
}

function checkDigits(digits: number, what = 'a number', limit = MAX_DIGITS): void {
  if (digits > limit) refuseSize(`${what} with more than ${limit} digits`);
}

/** Call this before a function of the math library is computed. */
export function checkSeries(name: string, value: Decimal, scale: number): void {
  const wholeDigits = Math.max(0, digitsOf(value) - value.scale);
  checkDigits(scale + wholeDigits, `${name}()`, MAX_SERIES_DIGITS);
  if (name === 'e' && Math.abs(toInteger(value)) > MAX_EXPONENTIAL)
    refuseSize(`e() of a number above ${MAX_EXPONENTIAL}`);
}

/** An estimate that is never much too low. */
function digitsOf({ units, scale }: Decimal): number {
  return Math.max(scale, bitsOf(units) * Math.log10(2));
}
