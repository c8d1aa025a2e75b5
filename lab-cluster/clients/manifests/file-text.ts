// Turns the bytes of a manifest file into text, in the encodings that kubectl accepts.

/** Node and browsers have it. */
declare const TextDecoder: new (encoding: string, options: { fatal: boolean }) => { decode(bytes: Uint8Array): string };

/** Public install manifests have up to 4 MB. */
export const MAX_FILE_BYTES = 32_000_000;

/** UTF-8, or UTF-16 if there is a byte order mark, as in files from PowerShell. With `fatal`, invalid bytes throw an error. */
export function decodeText(bytes: Uint8Array, { fatal = false } = {}): string {
  const [first, second] = bytes;
  const encoding = first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding, { fatal }).decode(bytes);
}
