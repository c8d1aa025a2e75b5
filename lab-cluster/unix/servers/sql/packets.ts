// Numbers as binary protocols send them, and a reader that waits for a given number of bytes.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../../program.ts';

/** The most significant byte first, as PostgreSQL sends numbers. */
export function bigEndian(value: number, length: number): Bytes {
  let bytes = '';
  for (let shift = (length - 1) * 8; shift >= 0; shift -= 8) bytes += String.fromCharCode((value >>> shift) & 255);
  return bytes;
}

/** The least significant byte first, as MySQL sends numbers. */
export function littleEndian(value: number, length: number): Bytes {
  return reversed(bigEndian(value, length));
}

export function numberOf(bytes: Bytes, order: 'big' | 'little'): number {
  let value = 0;
  for (const character of (order === 'big' ? bytes : reversed(bytes)).split(''))
    value = value * 256 + character.charCodeAt(0);
  return value;
}

function reversed(bytes: Bytes): Bytes {
  return bytes.split('').reverse().join('');
}

export class PacketReader {
  readonly #connection: OpenFile;
  #received: Bytes = '';

  constructor(connection: OpenFile) {
    this.#connection = connection;
  }

  /** Undefined: the connection has ended. */
  *take(length: number): Task<Bytes | undefined> {
    while (this.#received.length < length) {
      const part = yield* this.#connection.read();
      if (part === '') return undefined;
      this.#received += part;
    }
    const taken = this.#received.slice(0, length);
    this.#received = this.#received.slice(length);
    return taken;
  }
}
