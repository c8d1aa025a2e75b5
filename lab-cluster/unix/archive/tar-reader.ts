// Reads a tar archive from a stream, one entry after the other.
import type { Task } from '../../base/sim/sim.ts';
import type { Bytes } from '../program.ts';
import { BLOCK_BYTES, paddingOf, readExtended, readHeader, type TarEntry } from './tar-header.ts';
import { withoutTrailing } from '../text/without-trailing.ts';

export type TarStep =
  { readonly kind: 'entry'; readonly entry: TarEntry } | { readonly kind: 'end' | 'empty' | 'short' | 'damaged' };

export class TarReader {
  readonly #readMore: () => Task<Bytes>;
  #buffer = '';
  #hasEntries = false;

  constructor(readMore: () => Task<Bytes>) {
    this.#readMore = readMore;
  }

  /** The next entry. Its content must be read with `content` before the next call. */
  *next(): Task<TarStep> {
    let fields: ReadonlyMap<string, Bytes> = new Map();
    let longName: Bytes | undefined;
    let longTarget: Bytes | undefined;
    for (;;) {
      const block = yield* this.#take(BLOCK_BYTES);
      if (block === '') return { kind: this.#hasEntries ? 'end' : 'short' };
      if (block.length < BLOCK_BYTES) return { kind: 'short' };
      const header = readHeader(block);
      if (header.kind === 'damaged') return { kind: 'damaged' };
      if (header.kind === 'end') return { kind: this.#hasEntries ? 'end' : 'empty' };
      if (header.kind === 'entry') {
        this.#hasEntries = true;
        const { entry } = header;
        const size = fields.get('size');
        return {
          kind: 'entry',
          entry: {
            ...entry,
            name: fields.get('path') ?? longName ?? entry.name,
            target: fields.get('linkpath') ?? longTarget ?? entry.target,
            sizeBytes: size === undefined ? entry.sizeBytes : Number(size),
          },
        };
      }
      const text = yield* this.content(header.sizeBytes);
      if (text === undefined) return { kind: 'short' };
      if (header.kind === 'extended') fields = readExtended(text);
      if (header.kind === 'name') longName = withoutTrailing(text, '\0');
      if (header.kind === 'target') longTarget = withoutTrailing(text, '\0');
    }
  }

  /** The content of the entry. Undefined if the archive ends before. */
  *content(sizeBytes: number): Task<Bytes | undefined> {
    const content = yield* this.#take(sizeBytes);
    const padding = paddingOf(sizeBytes);
    const rest = yield* this.#take(padding);
    return content.length === sizeBytes && rest.length === padding ? content : undefined;
  }

  /** Reads the rest of the stream, so that its writer can end. */
  *skipRest(): Task<void> {
    while ((yield* this.#readMore()) !== '');
  }

  *#take(size: number): Task<Bytes> {
    const parts = [this.#buffer];
    let length = this.#buffer.length;
    while (length < size) {
      const part = yield* this.#readMore();
      if (part === '') break;
      parts.push(part);
      length += part.length;
    }
    const bytes = parts.length === 1 ? this.#buffer : parts.join('');
    this.#buffer = bytes.slice(size);
    return bytes.slice(0, size);
  }
}
