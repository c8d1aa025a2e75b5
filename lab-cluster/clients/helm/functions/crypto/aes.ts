// AES-256 in CBC mode (FIPS 197), for `encryptAES` and `decryptAES`. It is slow, and not protected against timing
// attacks.

type Block = readonly number[];

export const BLOCK_SIZE = 16;
const ROUNDS = 14;

let boxes: { readonly forward: Block; readonly backward: Block } | undefined;

/** The length of `plain` is a multiple of the block size. */
export function encryptCbc(key: Uint8Array, start: Uint8Array, plain: Uint8Array): Uint8Array {
  const keys = roundKeys(key);
  const result = new Uint8Array(plain.length);
  let block: Block = [...start];
  for (let at = 0; at < plain.length; at += BLOCK_SIZE) {
    block = xor(xor(block, [...plain.subarray(at, at + BLOCK_SIZE)]), keys[0]);
    for (let round = 1; round <= ROUNDS; round++) {
      const moved = shifted(substituted(block, 'forward'), 5);
      block = xor(round < ROUNDS ? mixed(moved, [2, 3, 1, 1]) : moved, keys[round]);
    }
    result.set(block, at);
  }
  return result;
}

/** `sealed` begins with the initialisation vector. */
export function decryptCbc(key: Uint8Array, sealed: Uint8Array): Uint8Array {
  const keys = roundKeys(key);
  const result = new Uint8Array(sealed.length - BLOCK_SIZE);
  for (let at = 0; at < result.length; at += BLOCK_SIZE) {
    let block: Block = [...sealed.subarray(at + BLOCK_SIZE, at + 2 * BLOCK_SIZE)];
    for (let round = ROUNDS; round >= 1; round--) {
      block = xor(block, keys[round]);
      block = substituted(shifted(round < ROUNDS ? mixed(block, [14, 11, 13, 9]) : block, 13), 'backward');
    }
    result.set(xor(xor(block, keys[0]), [...sealed.subarray(at, at + BLOCK_SIZE)]), at);
  }
  return result;
}

function roundKeys(key: Uint8Array): readonly Block[] {
  const bytes = [...key];
  for (let constant = 1; bytes.length < (ROUNDS + 1) * BLOCK_SIZE;) {
    let word: Block = bytes.slice(-4);
    if (bytes.length % 16 === 0) word = substituted(word, 'forward');
    if (bytes.length % 32 === 0) {
      word = xor([...word.slice(1), ...word.slice(0, 1)], [constant]);
      constant *= 2;
    }
    bytes.push(...xor(word, bytes.slice(-32)));
  }
  return Array.from({ length: ROUNDS + 1 }, (_, round) => bytes.slice(round * BLOCK_SIZE, (round + 1) * BLOCK_SIZE));
}

function xor(block: Block, other: Block | undefined): Block {
  return block.map((byte, at) => byte ^ (other?.[at] ?? 0));
}

function shifted(block: Block, stride: number): Block {
  return block.map((_, at) => block[(at * stride) % BLOCK_SIZE] ?? 0);
}

function mixed(block: Block, factors: Block): Block {
  return block.map((_, at) =>
    factors.reduce((sum, factor, step) => sum ^ product(factor, block[(at & 12) + ((at + step) & 3)] ?? 0), 0),
  );
}

/** In the field of 256 elements. */
function product(factor: number, byte: number): number {
  let sum = 0;
  for (let rest = factor, doubled = byte; rest > 0; rest >>= 1, doubled = (doubled << 1) ^ (doubled & 0x80 ? 0x11b : 0))
    if (rest & 1) sum ^= doubled;
  return sum;
}

function substituted(block: Block, direction: 'forward' | 'backward'): Block {
  if (boxes === undefined) {
    const bytes = Array.from({ length: 256 }, (_, byte) => byte);
    const forward = bytes.map((byte) => {
      const inverse = bytes.find((other) => product(byte, other) === 1) ?? 0;
      const spread = inverse ^ (inverse << 1) ^ (inverse << 2) ^ (inverse << 3) ^ (inverse << 4);
      return (spread ^ (spread >> 8) ^ 0x63) & 0xff;
    });
    boxes = { forward, backward: bytes.map((byte) => forward.indexOf(byte)) };
  }
  const box = boxes[direction];
  return block.map((byte) => box[byte] ?? 0);
}
