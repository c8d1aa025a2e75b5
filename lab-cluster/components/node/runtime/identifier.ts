// Creates the hexadecimal ids of containers, sandboxes and image digests. Equal texts give equal ids in every run.

const HEX = '0123456789abcdef';
/** Buffer for the characters of an id; every call overwrites it. */
const codes: number[] = new Array<number>(64).fill(0);

/** 64 hexadecimal digits, computed from `text`. Not a cryptographic hash, because ids need only be unique. */
export function hexIdentifier(text: string): string {
  let a = 0x811c9dc5 | 0;
  let b = 0x9e3779b9 | 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    a = Math.imul(a ^ code, 0x01000193);
    b = Math.imul(b ^ code, 0x85ebca6b) ^ (a >>> 13);
  }
  for (let word = 0; word < 8; word++) {
    a = Math.imul(a ^ (b >>> 15), 0x2c1b3c6d);
    b = Math.imul(b ^ (a >>> 12), 0x297a2d39);
    const mixed = a ^ b;
    for (let digit = 0; digit < 8; digit++) codes[word * 8 + digit] = HEX.charCodeAt((mixed >>> (28 - digit * 4)) & 15);
  }
  return String.fromCharCode.apply(undefined, codes);
}
