// Hashes a password with bcrypt ("A Future-Adaptable Password Scheme", 1999), at Go's default cost. One hash takes
// about 0.1 s.
import { base64Letters, base64Of, latinOfBase64 } from '../../../../base/text/base64.ts';
import { toByteArray } from '../../../../base/text/byte-text.ts';

const COST = 10;
const SUBKEYS = 18;
/** Blowfish's subkeys, followed by its four boxes. */
const STATE_WORDS = SUBKEYS + 4 * 256;

let initialState: Int32Array | undefined;

/** The password has one character for each byte, and the salt has 16 bytes. */
export function bcrypt(password: string, salt: Uint8Array): string {
  const state = (initialState ??= digitsOfPi()).slice();
  const [key, saltWords] = [cycledWords(toByteArray(`${password}\0`)), cycledWords(salt)];
  expand(state, key, saltWords);
  for (let round = 0; round < 2 ** COST; round++) {
    expand(state, key, undefined);
    expand(state, saltWords, undefined);
  }
  const text = cycledWords(toByteArray('OrpheanBeholderScryDoubt'));
  for (let round = 0; round < 64 * 3; round++) encrypt(state, text, (round % 3) * 2);
  const hash = Uint8Array.from({ length: 23 }, (_, at) => (text[at >> 2] as number) >>> (24 - 8 * (at & 3)));
  return `$2a$${COST}$${encoded(salt)}${encoded(hash)}`;
}

/** bcrypt's base64 has no padding, and its alphabet is the usual one after `.` and `/`. */
function encoded(bytes: Uint8Array): string {
  return base64Letters(base64Of(bytes)).replace(/./g, (letter) => {
    const value = latinOfBase64(`${letter}A`).charCodeAt(0) >> 2;
    return './'.charAt(value) || base64Of([(value - 2) << 2]).charAt(0);
  });
}

function cycledWords(bytes: Uint8Array): Int32Array {
  return Int32Array.from({ length: SUBKEYS }, (_, word) =>
    [0, 1, 2, 3].reduce((sum, at) => (sum << 8) | (bytes[(word * 4 + at) % bytes.length] as number), 0),
  );
}

function expand(state: Int32Array, key: Int32Array, salt: Int32Array | undefined): void {
  for (let at = 0; at < SUBKEYS; at++) state[at] = (state[at] as number) ^ (key[at] as number);
  const block = new Int32Array(2);
  for (let at = 0; at < STATE_WORDS; at += 2) {
    if (salt !== undefined)
      block.set([
        (block[0] as number) ^ (salt[at & 3] as number),
        (block[1] as number) ^ (salt[(at & 3) + 1] as number),
      ]);
    encrypt(state, block, 0);
    state[at] = block[0] as number;
    state[at + 1] = block[1] as number;
  }
}

function encrypt(state: Int32Array, words: Int32Array, at: number): void {
  let left = (words[at] as number) ^ (state[0] as number);
  let right = words[at + 1] as number;
  for (let round = 1; round <= 16; round++) {
    const high = (state[SUBKEYS + (left >>> 24)] as number) + (state[SUBKEYS + 256 + ((left >>> 16) & 255)] as number);
    const mixed =
      (high ^ (state[SUBKEYS + 512 + ((left >>> 8) & 255)] as number)) +
      (state[SUBKEYS + 768 + (left & 255)] as number);
    const next = right ^ mixed ^ (state[round] as number);
    right = left;
    left = next;
  }
  words[at] = right ^ (state[17] as number);
  words[at + 1] = left;
}

/** Blowfish starts with the binary fraction of π. Machin's formula computes it in less space than a table needs. */
function digitsOfPi(): Int32Array {
  const one = 1n << BigInt(32 * (STATE_WORDS + 2));
  const arccot = (x: bigint): bigint => {
    let sum = 0n;
    for (let power = one / x, odd = 1n; power !== 0n; power /= -x * x, odd += 2n) sum += power / odd;
    return sum;
  };
  const hex = (16n * arccot(5n) - 4n * arccot(239n)).toString(16).slice(1);
  return Int32Array.from({ length: STATE_WORDS }, (_, at) => Number.parseInt(hex.slice(at * 8, at * 8 + 8), 16));
}
