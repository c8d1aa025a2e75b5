// Converts between arrays of bytes and texts that have one character for each byte.

/** Arguments of one call of `String.fromCharCode`. Many more would exceed the stack. */
const CODES_AT_ONCE = 8192;

export function fromByteArray(array: Uint8Array | readonly number[]): string {
  if (array.length <= CODES_AT_ONCE) return String.fromCharCode.apply(undefined, array as number[]);
  let text = '';
  for (let at = 0; at < array.length; at += CODES_AT_ONCE) text += fromByteArray(array.slice(at, at + CODES_AT_ONCE));
  return text;
}

export function toByteArray(text: string): Uint8Array<ArrayBuffer> {
  const array = new Uint8Array(text.length);
  for (let i = 0; i < text.length; i++) array[i] = text.charCodeAt(i);
  return array;
}

/** Two lowercase hexadecimal digits for each byte. */
export function hexOf(bytes: Uint8Array | readonly number[]): string {
  let digits = '';
  for (const byte of bytes) digits += byte.toString(16).padStart(2, '0');
  return digits;
}
