// Parses, prints, compares and adds resource quantities like 500m, 1.5Gi or 2e3. Exact for integers of up to about 9 ×
// 10^15 thousandths.
// Models staging/src/k8s.io/apimachinery/pkg/api/resource/quantity.go.

const BINARY: Readonly<Record<string, number>> = {
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
  Pi: 2 ** 50,
  Ei: 2 ** 60,
};
const DECIMAL: Readonly<Record<string, number>> = { n: -9, u: -6, m: -3, '': 0, k: 3, M: 6, G: 9, T: 12, P: 15, E: 18 };
const SHAPE = /^([+-]?)(\d+\.?\d*|\.\d+)(.*)$/;
const DECIMAL_SUFFIXES = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'] as const;
const BINARY_SUFFIXES = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'] as const;
const NANO = 1_000_000_000n;
const MILLI_IN_NANOS = 1_000_000n;
/** The largest binary amount. */
const MAX_BINARY = 2n ** 63n - 1n;

export type QuantityFormat = 'DecimalSI' | 'BinarySI' | 'DecimalExponent';

export interface Quantity {
  /** The amount in units of 10^-9, rounded away from zero, so that comparisons are exact. */
  readonly nanos: bigint;
  readonly format: QuantityFormat;
}

/** Go's error messages for invalid quantities. */
export type QuantityProblem =
  | "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
  | "unable to parse quantity's suffix";

export const QUANTITY_SHAPE_PROBLEM: QuantityProblem =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
const QUANTITY_SUFFIX_PROBLEM: QuantityProblem = "unable to parse quantity's suffix";

/** A number is treated like its text. */
export function parseQuantity(text: string | number): Quantity | QuantityProblem {
  const match = SHAPE.exec(String(text));
  if (match === null) return QUANTITY_SHAPE_PROBLEM;
  const [, sign, digits = '', suffix = ''] = match;
  const scale = scaleOf(suffix);
  if (scale === undefined)
    return /^[eEinumkKMGTP]*[-+]?[0-9]*$/.test(suffix) || /^[A-Za-z]/.test(suffix)
      ? QUANTITY_SUFFIX_PROBLEM
      : QUANTITY_SHAPE_PROBLEM;
  const [whole = '', fraction = ''] = digits.split('.');
  const mantissa = BigInt(`${whole}${fraction}` || '0');
  // nanos = mantissa × 10^-fraction.length × base^… × 10^9, in exact integers until the last division.
  let numerator = mantissa * NANO;
  let denominator = 10n ** BigInt(fraction.length);
  if (scale.binary > 1) numerator *= BigInt(scale.binary);
  else if (scale.exponent >= 0) numerator *= 10n ** BigInt(scale.exponent);
  else denominator *= 10n ** BigInt(-scale.exponent);
  const exact = (numerator + denominator - 1n) / denominator;
  const magnitude = scale.format === 'BinarySI' && exact > MAX_BINARY * NANO ? MAX_BINARY * NANO : exact;
  return { nanos: sign === '-' ? -magnitude : magnitude, format: scale.format };
}

interface Scale {
  readonly binary: number;
  readonly exponent: number;
  readonly format: QuantityFormat;
}

/** The meaning of a suffix like `Mi`, `m` or `e3`. Undefined for others. */
export function scaleOf(suffix: string): Scale | undefined {
  const binary = BINARY[suffix];
  if (binary !== undefined) return { binary, exponent: 0, format: 'BinarySI' };
  const exponent = DECIMAL[suffix];
  if (exponent !== undefined) return { binary: 1, exponent, format: 'DecimalSI' };
  const scientific = /^[eE]([+-]?\d{1,3})$/.exec(suffix);
  return scientific === null ? undefined : { binary: 1, exponent: Number(scientific[1]), format: 'DecimalExponent' };
}

export function isQuantity(text: string | number): boolean {
  return typeof parseQuantity(text) !== 'string';
}

// A cluster parses the same few texts thousands of times, so their values are cached, up to a limit.
const milliValues = new Map<string, number>();
const spellings = new Map<string, string>();
const REMEMBERED_LIMIT = 4096;
const REMEMBERED_LENGTH = 64;

/** Thousandths, rounded up, as schedulers count CPU. 0 for absent and invalid texts. */
export function milliValue(text: string | number | undefined): number {
  if (text === undefined) return 0;
  const key = String(text);
  const known = milliValues.get(key);
  if (known !== undefined) return known;
  const quantity = parseQuantity(key);
  const value = typeof quantity === 'string' ? 0 : Number(ceilDivide(quantity.nanos, 1_000_000n));
  if (milliValues.size < REMEMBERED_LIMIT && key.length <= REMEMBERED_LENGTH) milliValues.set(key, value);
  return value;
}

/** Whole units, rounded up, for bytes of memory or the number of pods. */
export function wholeValue(text: string | number | undefined): number {
  return Math.ceil(milliValue(text) / 1000);
}

/** Returns a negative number, zero or a positive number. An invalid text counts as 0. */
export function compareQuantities(left: string | number, right: string | number): number {
  const difference = nanosOf(left) - nanosOf(right);
  return difference < 0n ? -1 : difference > 0n ? 1 : 0;
}

function nanosOf(text: string | number): bigint {
  const quantity = parseQuantity(text);
  return typeof quantity === 'string' ? 0n : quantity.nanos;
}

/** The sum, in the format of the first quantity. */
export function addQuantities(left: string, right: string): string {
  const first = parseQuantity(left);
  const format = typeof first === 'string' ? 'DecimalSI' : first.format;
  return printQuantity({ nanos: nanosOf(left) + nanosOf(right), format });
}

/** The difference, in the format of the first quantity, or of the second if the first is 0. */
export function subtractQuantities(left: string, right: string): string {
  const first = parseQuantity(left === '0' ? right : left);
  const format = typeof first === 'string' ? 'DecimalSI' : first.format;
  return printQuantity({ nanos: nanosOf(left) - nanosOf(right), format });
}

/**
 * Prints a sum in thousandths like Go: whole amounts, except CPU, with binary suffixes, and all others with decimal
 * ones.
 */
export function spellMilli(resource: string, milli: number): string {
  const format = resource === 'cpu' || milli % 1000 !== 0 ? 'DecimalSI' : 'BinarySI';
  return printQuantity({ nanos: BigInt(milli) * 1_000_000n, format });
}

/** The canonical form: `500m` for `0.5`, `1Gi` for `1024Mi`. An invalid text is returned unchanged. */
export function canonicalQuantity(text: string | number): string {
  return spellQuantity(text) ?? String(text);
}

/** The canonical form, or undefined for an invalid text. */
export function spellQuantity(text: string | number): string | undefined {
  const key = String(text);
  const known = spellings.get(key);
  if (known !== undefined) return known;
  const quantity = parseQuantity(key);
  if (typeof quantity === 'string') return undefined;
  const canonical = printQuantity(quantity);
  if (spellings.size < REMEMBERED_LIMIT && key.length <= REMEMBERED_LENGTH) spellings.set(key, canonical);
  return canonical;
}

/** Rounds a canonical quantity up to thousandths, because no resource has smaller units. Models Quantity.RoundUp. */
export function roundedUp(text: string): string {
  if (!/[nu]$|e-/.test(text)) return text;
  const quantity = parseQuantity(text);
  if (typeof quantity === 'string') return text;
  const { nanos, format } = quantity;
  const milli = ceilDivide(nanos < 0n ? -nanos : nanos, MILLI_IN_NANOS);
  return printQuantity({ nanos: (nanos < 0n ? -milli : milli) * MILLI_IN_NANOS, format });
}

/** Uses the largest suffix that leaves a whole number. */
function printQuantity({ nanos, format }: Quantity): string {
  if (nanos === 0n) return '0';
  const whole = nanos % NANO === 0n;
  if (format === 'BinarySI' && whole && (nanos >= 1024n * NANO || nanos <= -1024n * NANO)) {
    return shrink(nanos / NANO, 1024n, BINARY_SUFFIXES, 0);
  }
  const [units, step] = decimalParts(nanos, format === 'DecimalExponent' ? Infinity : DECIMAL_SUFFIXES.length - 1);
  if (format !== 'DecimalExponent') return `${units}${DECIMAL_SUFFIXES[step] ?? ''}`;
  const exponent = (step - 3) * 3;
  return exponent === 0 ? String(units) : `${units}e${exponent}`;
}

/** `last` is the largest step: the number of suffixes is limited, but exponents have no limit. */
function decimalParts(nanos: bigint, last: number): [bigint, number] {
  let units = nanos;
  let step = 0;
  while (step < last && units % 1000n === 0n) {
    units /= 1000n;
    step++;
  }
  return [units, step];
}

function shrink(amount: bigint, base: bigint, suffixes: readonly string[], from: number): string {
  let units = amount;
  let step = from;
  while (step < suffixes.length - 1 && units % base === 0n) {
    units /= base;
    step++;
  }
  return `${units}${suffixes[step] ?? ''}`;
}

function ceilDivide(numerator: bigint, denominator: bigint): bigint {
  const quotient = numerator / denominator;
  return numerator > 0n && numerator % denominator !== 0n ? quotient + 1n : quotient;
}
