// Whole numbers as bytes.
import type { Bytes } from '../open-file.ts';

export function toBigEndian(value: bigint, length: number): Bytes {
  let rest = value;
  let bytes = '';
  for (let i = 0; i < length && rest !== 0n && rest !== -1n; i++, rest >>= 8n)
    bytes = String.fromCharCode(Number(rest & 255n)) + bytes;
  return bytes.padStart(length, value < 0n ? '\xff' : '\0');
}
