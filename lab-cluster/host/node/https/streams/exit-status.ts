// How a command's end is written to the client: as a Status in JSON, or for old protocols as the text of an error.
import type { SessionStatus } from '../../../../index.ts';

export function exitBytes(status: SessionStatus, hasStatus: boolean): Buffer {
  if (hasStatus) return Buffer.from(JSON.stringify(status));
  return Buffer.from(status.status === 'Success' ? '' : (status.message ?? ''));
}

/** Reads the terminal sizes in a stream of JSON objects, which may arrive in parts. */
export class SizeReader {
  #text = '';

  *read(bytes: Buffer): Iterable<{ readonly columns: number; readonly rows: number }> {
    this.#text += bytes.toString('latin1');
    for (;;) {
      const end = this.#text.indexOf('}');
      if (end < 0) break;
      const object = this.#text.slice(0, end + 1);
      this.#text = this.#text.slice(end + 1);
      const columns = Number(/"width"\s*:\s*(\d+)/i.exec(object)?.[1]);
      const rows = Number(/"height"\s*:\s*(\d+)/i.exec(object)?.[1]);
      if (columns > 0 && rows > 0 && columns < MAX_CELLS && rows < MAX_CELLS) yield { columns, rows };
    }
    // No size is this long.
    if (this.#text.length > 1_000) this.#text = '';
  }
}

/** Terminals store their size in 16 bits. */
const MAX_CELLS = 65_536;
