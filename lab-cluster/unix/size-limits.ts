// The limits on the size of a program's values. All containers share one thread and one heap, so a huge value would
// stop the cluster.
import { ToolFailure } from './text/tool-failure.ts';
import { limitError } from './unsimulated.ts';

/** A list of this length takes a few hundred megabytes, and about a second to copy or search. */
export const MAX_ITEMS = 10_000_000;
/** Multiplying or printing larger numbers would keep JavaScript busy for too long. */
export const MAX_NUMBER_BITS = 1_000_000;
export const MAX_BASE64_BYTES = 32 * 1024 * 1024;

/** Tools such as sort keep much more than the text of each line. */
export const MAX_LINES = 2_000_000;
const MAX_COLUMNS = 65_536;

/** The program has asked for more than its container's memory limit. The kernel kills it. */
export function outOfMemory(): RangeError {
  // Each bundle has its own copy of the classes, so a field marks the error.
  return Object.assign(new RangeError('out of memory'), { isOutOfMemory: true });
}

/** Whether JavaScript's engine has refused a value that a real program might have had room for. */
export function isEngineLimit(error: RangeError): boolean {
  return !('isOutOfMemory' in error);
}

/** Ends a tool with a message about the limit. */
export function refuseSize(limit: string): never {
  throw limitError(limit, (message) => new ToolFailure(message));
}

/** For a tool that keeps this many lines in memory. */
export function checkLines(count: number): void {
  if (count > MAX_LINES) refuseSize('more than 2 million lines at once');
}

export function checkWidth(width: number): void {
  if (width > MAX_COLUMNS) refuseSize(`a width of more than ${MAX_COLUMNS}`);
}

/** The size of a number, rounded up to whole hexadecimal digits. */
export function bitsOf(value: bigint): number {
  return value.toString(16).length * 4;
}

/** Whether the product would have more than `MAX_NUMBER_BITS`. */
export function isHugeProduct(a: bigint, b: bigint): boolean {
  const isShort = (value: bigint): boolean => BigInt.asIntN(64, value) === value;
  return !isShort(a) && !isShort(b) && bitsOf(a) + bitsOf(b) > MAX_NUMBER_BITS;
}

/** Whether a shift to the left would give more than `MAX_NUMBER_BITS`. */
export function isHugeShift(value: bigint, places: bigint): boolean {
  return places > 0n && value !== 0n && BigInt(bitsOf(value)) + places > MAX_NUMBER_BITS;
}
