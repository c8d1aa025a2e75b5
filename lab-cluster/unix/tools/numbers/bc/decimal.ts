// Numbers of bc and dc: as many digits as needed, and a fixed number of decimals for each (its scale).

export interface Decimal {
  /** The number without its point. */
  readonly units: bigint;
  readonly scale: number;
}

export const zero: Decimal = { units: 0n, scale: 0 };
export const one: Decimal = { units: 1n, scale: 0 };

export function whole(value: number | bigint): Decimal {
  return { units: BigInt(value), scale: 0 };
}

/** Cuts decimals off, or adds zeros. */
export function rescale({ units, scale }: Decimal, to: number): Decimal {
  return { units: to >= scale ? units * 10n ** BigInt(to - scale) : units / 10n ** BigInt(scale - to), scale: to };
}

/** A zero does not add decimals. */
export function add(a: Decimal, b: Decimal): Decimal {
  if (a.units === 0n) return b;
  if (b.units === 0n) return a;
  const scale = Math.max(a.scale, b.scale);
  return { units: rescale(a, scale).units + rescale(b, scale).units, scale };
}

export function negate({ units, scale }: Decimal): Decimal {
  return { units: -units, scale };
}

export function subtract(a: Decimal, b: Decimal): Decimal {
  return add(a, negate(b));
}

export function compare(a: Decimal, b: Decimal): number {
  const { units } = subtract(a, b);
  return units < 0n ? -1 : units > 0n ? 1 : 0;
}

/** The product has at most as many decimals as `scale` or the factors. */
export function multiply(a: Decimal, b: Decimal, scale: number): Decimal {
  const product = { units: a.units * b.units, scale: a.scale + b.scale };
  return rescale(product, Math.min(product.scale, Math.max(scale, a.scale, b.scale)));
}

/** Undefined: the divisor is zero. */
export function divide(a: Decimal, b: Decimal, scale: number): Decimal | undefined {
  if (b.units === 0n) return undefined;
  return { units: (a.units * 10n ** BigInt(scale + b.scale)) / (b.units * 10n ** BigInt(a.scale)), scale };
}

export function remainder(a: Decimal, b: Decimal, scale: number): Decimal | undefined {
  const quotient = divide(a, b, scale);
  if (quotient === undefined) return undefined;
  const exact = { units: quotient.units * b.units, scale: quotient.scale + b.scale };
  return rescale(subtract(a, exact), Math.max(scale + b.scale, a.scale));
}

/** `exponent` is a whole number. */
export function power(base: Decimal, exponent: number, scale: number): Decimal | undefined {
  const size = Math.abs(exponent);
  const exact = { units: base.units ** BigInt(size), scale: base.scale * size };
  if (exponent < 0) return divide(one, exact, scale);
  return rescale(exact, Math.min(exact.scale, Math.max(scale, base.scale)));
}

/** Undefined: the number is negative. */
export function squareRoot(value: Decimal, scale: number): Decimal | undefined {
  if (value.units < 0n) return undefined;
  const to = Math.max(scale, value.scale);
  const target = rescale(value, 2 * to).units;
  if (target < 2n) return { units: target, scale: to };
  let guess = 10n ** BigInt(Math.ceil(`${target}`.length / 2));
  for (let next = (guess + target / guess) / 2n; next < guess; next = (guess + target / guess) / 2n) guess = next;
  return { units: guess, scale: to };
}

export function toInteger(value: Decimal): number {
  return Number(rescale(value, 0).units);
}

/** Reads digits of a base from 2 to 36. A digit that is too large counts as the largest, unless it is the only one. */
export function parseDecimal(text: string, base: number): Decimal {
  const [before = '', after = ''] = text.split('.');
  const isSingle = before.length + after.length === 1;
  const digit = (letter: string): bigint =>
    BigInt(isSingle ? Number.parseInt(letter, 36) : Math.min(base - 1, Number.parseInt(letter, 36)));
  let units = 0n;
  for (const letter of before + after) units = units * BigInt(base) + digit(letter);
  if (base === 10) return { units, scale: after.length };
  return { units: (units * 10n ** BigInt(after.length)) / BigInt(base) ** BigInt(after.length), scale: after.length };
}

/** Without a zero before the point. Above base 16, each digit is a number of its own. */
export function printDecimal({ units, scale }: Decimal, base: number): string {
  const sign = units < 0n ? '-' : '';
  const size = units < 0n ? -units : units;
  if (base === 10) {
    const digits = `${size}`.padStart(scale + 1, '0');
    const integer = digits.slice(0, digits.length - scale).replace(/^0+(?=.)/, '');
    if (scale === 0) return sign + integer;
    return size === 0n ? '0' : `${sign}${integer === '0' ? '' : integer}.${digits.slice(-scale)}`;
  }
  const unit = 10n ** BigInt(scale);
  const integer = inBase(size / unit, base);
  if (scale === 0) return sign + integer;
  let [rest, fraction] = [size % unit, ''];
  // As many digits as are needed to tell the decimals apart.
  for (let weight = 1n; weight < unit; weight *= BigInt(base)) {
    rest *= BigInt(base);
    fraction += inBase(rest / unit, base);
    rest %= unit;
  }
  return `${sign}${integer === '0' ? '' : integer}.${fraction}`;
}

function inBase(value: bigint, base: number): string {
  if (base <= 16) return value.toString(base).toUpperCase();
  const digits: string[] = [];
  const width = `${base - 1}`.length;
  let rest = value;
  do {
    digits.unshift(` ${`${rest % BigInt(base)}`.padStart(width, '0')}`);
    rest /= BigInt(base);
  } while (rest > 0n);
  return digits.join('');
}
