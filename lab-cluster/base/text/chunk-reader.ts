// Decodes a body with `Transfer-Encoding: chunked` while it arrives. Its texts have one character for each byte.
// Simplified: a body has no trailers, and a damaged length ends it.

const LINE_END_BYTES = 2;

export class ChunkReader {
  /** The part of a chunk's first line that has arrived. */
  #line = '';
  /** Bytes of the present chunk that have not arrived, with its line end. */
  #left = 0;
  /** All content has arrived. */
  hasEnded = false;
  /** What arrived after the body. */
  rest = '';

  /** The line end after the last chunk has arrived, too. */
  get isComplete(): boolean {
    return this.hasEnded && this.#left === 0;
  }

  /** Returns the content of the next bytes. */
  take(bytes: string): string {
    let content = '';
    let at = 0;
    while (at < bytes.length && !this.isComplete) {
      if (this.#left > 0) {
        const part = bytes.slice(at, at + this.#left);
        content += part.slice(0, Math.max(0, this.#left - LINE_END_BYTES));
        this.#left -= part.length;
        at += part.length;
        continue;
      }
      const end = bytes.indexOf('\n', at);
      this.#line += bytes.slice(at, end < 0 ? undefined : end);
      if (end < 0) return content;
      const size = Number.parseInt(this.#line, 16);
      this.#line = '';
      this.hasEnded = !(size > 0);
      this.#left = (this.hasEnded ? 0 : size) + LINE_END_BYTES;
      at = end + 1;
    }
    this.rest += bytes.slice(at);
    return content;
  }
}
