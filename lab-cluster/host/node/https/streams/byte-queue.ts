// Received bytes that a codec has not read yet. It joins parts only when a reader needs bytes of several.

export class ByteQueue {
  #parts: Buffer[] = [];
  #length = 0;

  get length(): number {
    return this.#length;
  }

  push(bytes: Buffer): void {
    if (bytes.length === 0) return;
    this.#parts.push(bytes);
    this.#length += bytes.length;
  }

  /** The next `count` bytes, which stay in the queue. Undefined if fewer have arrived. */
  peek(count: number): Buffer | undefined {
    if (this.#length < count) return undefined;
    const [first] = this.#parts;
    if (first !== undefined && first.length >= count) return first.subarray(0, count);
    const joined = Buffer.concat(this.#parts);
    this.#parts = [joined];
    return joined.subarray(0, count);
  }

  /** Removes and returns the next `count` bytes. Undefined if fewer have arrived. */
  take(count: number): Buffer | undefined {
    const bytes = this.peek(count);
    if (bytes !== undefined) this.#drop(count);
    return bytes;
  }

  /** Removes and returns some of the next bytes, `most` or fewer. */
  takeSome(most: number): Buffer {
    const bytes = (this.#parts[0] ?? NOTHING).subarray(0, most);
    this.#drop(bytes.length);
    return bytes;
  }

  /** `count` bytes are in the first part. */
  #drop(count: number): void {
    const [first] = this.#parts;
    if (first === undefined) return;
    this.#length -= count;
    if (first.length === count) this.#parts.shift();
    else this.#parts[0] = first.subarray(count);
  }
}

const NOTHING = Buffer.alloc(0);
