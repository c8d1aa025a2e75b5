// Joins what is written in the same turn of Node's event loop, so that many small frames cost one write.
import type { ByteLink } from './byte-link.ts';

/** More bytes are written at once, so that no large copies are made. */
const MAX_BATCH_BYTES = 64 * 1024;

export function batchedLink(link: ByteLink): ByteLink {
  let parts: Buffer[] = [];
  let length = 0;
  let waiting: (() => void)[] = [];
  const flush = (): void => {
    if (parts.length === 0) return;
    const [first] = parts;
    const bytes = parts.length === 1 && first !== undefined ? first : Buffer.concat(parts, length);
    const acts = waiting;
    parts = [];
    length = 0;
    waiting = [];
    link.write(bytes, acts.length === 0 ? undefined : () => acts.forEach((act) => act()));
  };
  return {
    write: (bytes, written) => {
      if (parts.length === 0) queueMicrotask(flush);
      parts.push(bytes);
      length += bytes.length;
      if (written !== undefined) waiting.push(written);
      if (length >= MAX_BATCH_BYTES) flush();
    },
    pause: () => link.pause(),
    resume: () => link.resume(),
    end: () => {
      flush();
      link.end();
    },
    destroy: () => {
      flush();
      link.destroy();
    },
    start: (handlers) => link.start(handlers),
  };
}
