// Reads the rest of an open file, for programs that need all of it at once.
import type { Task } from '../base/sim/sim.ts';
import type { Bytes, OpenFile, Process } from './program.ts';

/** Collected bytes count as memory in steps of this size. */
export const REPORTED_AT_ONCE = 1 << 20;
/**
 * Larger content could exceed the longest text of JavaScript, so the process ends as if the machine had no more memory.
 */
const MAX_BYTES = 256 * 1024 * 1024;

/** Counts the bytes that a process has collected as its memory. */
export function* holdBytes(process: Process, size: number): Task<void> {
  yield* process.useMemory(size > MAX_BYTES ? Number.POSITIVE_INFINITY : size);
}

/** What the process collects counts as its memory. */
export function* readAll(process: Process, file: OpenFile): Task<Bytes> {
  const parts: Bytes[] = [];
  let size = 0;
  let reported = 0;
  for (;;) {
    const part = yield* file.read();
    if (part === '') return parts.length === 1 ? (parts[0] ?? '') : parts.join('');
    parts.push(part);
    size += part.length;
    yield* process.work(1 + (part.length >> 14));
    if (size - reported < REPORTED_AT_ONCE) continue;
    reported = size;
    yield* holdBytes(process, size);
  }
}
