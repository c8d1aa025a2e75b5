// Lets a program release something when its process ends, also if a signal ends it.
import type { Process } from './program.ts';

/** Scripts use lower numbers. */
const FIRST_DESCRIPTOR = 100;

/** Calls `act` once: at the end of the process, or earlier through the returned function. */
export function atExit(process: Process, act: () => void): () => void {
  let number = FIRST_DESCRIPTOR;
  while (process.descriptors.has(number)) number++;
  let references = 0;
  process.descriptors.set(number, {
    isTerminal: false,
    *read() {
      return '';
    },
    *write() {
      return { ok: false, error: 'EBADF' };
    },
    retain: () => void references++,
    release: () => void (--references === 0 && act()),
  });
  return () => void (references > 0 && process.descriptors.delete(number));
}
