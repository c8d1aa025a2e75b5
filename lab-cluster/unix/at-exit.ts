// Lets a program release something when its process ends, also if a signal ends it.
import type { Process } from './program.ts';

/** Scripts use lower numbers. */
const FIRST_DESCRIPTOR = 100;

/**
 * Calls `act` once: at the end of the process, or earlier through the returned function. A killed program runs no more
 * code, but its descriptors are released. So the action is a descriptor.
 */
export function atExit(process: Process, act: () => void): () => void {
  let number = FIRST_DESCRIPTOR;
  while (process.descriptors.has(number)) number++;
  let references = 0;
  let isDone = false;
  const once = (): void => {
    if (isDone) return;
    isDone = true;
    act();
  };
  process.descriptors.set(number, {
    isTerminal: false,
    *read() {
      return '';
    },
    *write() {
      return { ok: false, error: 'EBADF' };
    },
    retain: () => void references++,
    release: () => void (--references === 0 && once()),
  });
  return () => {
    // After the first call, another file may have the number.
    if (!isDone) process.descriptors.delete(number);
    once();
  };
}
