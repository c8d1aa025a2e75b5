// Decodes a body with `Transfer-Encoding: chunked` while it arrives.
import type { Bytes } from '../../unix/program.ts';

export class ChunkReader {
  /** The part of a chunk's first line that has arrived. */
  #line: Bytes = '';
  /** Bytes of the present chunk that have not arrived, with its line end. */
  #left = 0;
  hasEnded = false;

  /** Returns the content of the next bytes. After a damaged length, the body has ended. */
  take(bytes: Bytes): Bytes {
    let content = '';
    for (let at = 0; at < bytes.length && !this.hasEnded; ) {
      if (this.#left > 0) {
        const part = bytes.slice(at, at + this.#left);
        content += part.slice(0, Math.max(0, this.#left - 2));
        this.#left -= part.length;
        at += part.length;
        continue;
      }
      const end = bytes.indexOf('\n', at);
      this.#line += bytes.slice(at, end < 0 ? undefined : end);
      if (end < 0) return content;
      const size = Number.parseInt(this.#line, 16);
      this.#line = '';
      this.#left = size + 2;
      this.hasEnded = !(size > 0);
      at = end + 1;
    }
    return content;
  }
}
