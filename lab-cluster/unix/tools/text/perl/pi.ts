// Computes pi with any number of digits, by Machin's formula: pi = 16 arctan(1/5) - 4 arctan(1/239).

const GUARD_DIGITS = 10;

/** `digits` counts the 3. The last one is rounded. */
export function piDigits(digits: number): string {
  const count = Math.max(1, Math.floor(digits));
  const one = 10n ** BigInt(count - 1 + GUARD_DIGITS);
  const pi = 16n * arctanOfInverse(5n, one) - 4n * arctanOfInverse(239n, one);
  const guard = 10n ** BigInt(GUARD_DIGITS);
  const text = String((pi + guard / 2n) / guard);
  return count === 1 ? text : `${text.charAt(0)}.${text.slice(1)}`;
}

/** arctan(1/x) = 1/x - 1/(3 x³) + 1/(5 x⁵) - …, as a multiple of 1 / `one`. */
function arctanOfInverse(x: bigint, one: bigint): bigint {
  let power = one / x;
  let sum = power;
  for (let n = 3n, sign = -1n; power !== 0n; n += 2n, sign = -sign) {
    power /= x * x;
    sum += (sign * power) / n;
  }
  return sum;
}
