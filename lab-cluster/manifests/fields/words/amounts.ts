// Says durations, quantities and numbers of pods in words.
import { parseQuantity } from '../../../api/shared/quantities/quantity.ts';
import { counted } from '../../../base/text/phrases.ts';

const TIME_UNITS = [
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
] as const;

/** `90 seconds` or `2 minutes`. It never rounds. */
export function duration(seconds: number): string {
  const [unit, size] = TIME_UNITS.find(([, each]) => seconds > 0 && seconds % each === 0) ?? ['second', 1];
  return counted(seconds / size, unit);
}

/** `every minute` or `every 10 seconds`. */
export function every(seconds: number): string {
  return `every ${duration(seconds).replace(/^1 /, '')}`;
}

const CORE_PARTS: ReadonlyMap<number, string> = new Map([
  [100, 'a tenth of'],
  [250, 'a quarter of'],
  [500, 'half'],
]);
const BINARY_UNITS = ['byte', 'kibibyte', 'mebibyte', 'gibibyte', 'tebibyte', 'pebibyte', 'exbibyte'];
const DECIMAL_UNITS = ['byte', 'kilobyte', 'megabyte', 'gigabyte', 'terabyte', 'petabyte', 'exabyte'];

function cores(amount: number): string {
  const milli = Math.ceil(Number((amount * 1000).toFixed(6)));
  if (milli === 0) return 'no CPU';
  if (milli >= 1000) return counted(milli / 1000, 'CPU core');
  return `${CORE_PARTS.get(milli) ?? `${milli / 10}% of`} a CPU core`;
}

/** In the largest unit that gives the exact amount with at most one decimal. */
export function bytes(quantity: string): string {
  const parsed = parseQuantity(quantity);
  if (typeof parsed === 'string') return quantity;
  const [units, step] = parsed.format === 'BinarySI' ? [BINARY_UNITS, 1024] : [DECIMAL_UNITS, 1000];
  const amount = Number(parsed.nanos / 1_000_000n) / 1000;
  const fits = (power: number): boolean => amount >= step ** power && Number.isInteger((amount * 10) / step ** power);
  const power = Math.max(
    0,
    units.findLastIndex((_, index) => fits(index)),
  );
  return counted(amount / step ** power, units[power] ?? '');
}

/** `half a CPU core`, `128 mebibytes of memory`, or `1 of nvidia.com/gpu`. */
export function amountOf(resource: string, quantity: string): string {
  const parsed = parseQuantity(quantity);
  if (resource === 'cpu' && typeof parsed !== 'string') return cores(Number(parsed.nanos) / 1e9);
  if (resource === 'memory' || resource === 'storage') return `${bytes(quantity)} of ${resource}`;
  if (resource === 'ephemeral-storage') return `${bytes(quantity)} of the node’s disk`;
  return `${resource.startsWith('hugepages-') ? bytes(quantity) : quantity} of ${resource}`;
}

export function isZero(quantity: string): boolean {
  const parsed = parseQuantity(quantity.replace(/%$/, ''));
  return typeof parsed !== 'string' && parsed.nanos === 0n;
}

/** `2 pods`, or `25% of the pods (rounded up)`. */
export function podShare(value: string, rounding: 'up' | 'down'): string {
  return value.endsWith('%') ? `${value} of the pods (rounded ${rounding})` : counted(Number(value), 'pod');
}

/** `once` or `3 times`. */
export function times(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}

/** `a, b or c`. A long list ends with the number of the others. */
export function either(words: readonly string[]): string {
  const shown = words.length > 5 ? [...words.slice(0, 4), `one of ${words.length - 4} others`] : words;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} or ${shown.at(-1)}`;
}
