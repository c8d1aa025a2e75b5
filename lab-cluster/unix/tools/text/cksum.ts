// cksum: prints the CRC of POSIX and the size of files.
import type { Bytes } from '../../program.ts';
import { errorText } from '../../files/error-text.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { openInput, readBytes } from '../shared/open-input.ts';

const table = new Uint32Array(256);
for (let i = 0; i < 256; i++) {
  let value = i << 24;
  for (let bit = 0; bit < 8; bit++) value = (value & 0x8000_0000) === 0 ? value << 1 : (value << 1) ^ 0x04c1_1db7;
  table[i] = value;
}

export const cksum = defineTool({
  names: ['cksum'],
  run: textTool({
    options: { letters: '' },
    usage: '[FILE]...',
    *run(io, { operands }) {
      let exitCode = 0;
      for (const path of operands.length === 0 ? ['-'] : operands) {
        const file = openInput(io, path);
        if (!file.ok) {
          yield* io.complain(`${path}: ${errorText(file.error)}`);
          exitCode = 1;
          continue;
        }
        let crc = 0;
        let size = 0;
        for (;;) {
          const bytes = yield* readBytes(io, file.value);
          if (bytes === '') break;
          crc = add(crc, bytes);
          size += bytes.length;
        }
        io.print(`${checksum(crc, size)} ${size}${operands.length === 0 ? '' : ` ${path}`}\n`);
      }
      return exitCode;
    },
  }),
});

function add(crc: number, bytes: Bytes): number {
  let sum = crc;
  for (let i = 0; i < bytes.length; i++) sum = (sum << 8) ^ (table[(sum >>> 24) ^ bytes.charCodeAt(i)] ?? 0);
  return sum;
}

/** The length counts as further bytes, the lowest one first. */
function checksum(crc: number, size: number): number {
  let sum = crc;
  for (let rest = size; rest > 0; rest = Math.floor(rest / 256)) sum = add(sum, String.fromCharCode(rest % 256));
  return ~sum >>> 0;
}
