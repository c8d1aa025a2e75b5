// The packs in which the page carries its files: their index, and their form as text inside the single HTML file.

export const PACK_INDEX_ID = 'kubelab-packs';
/** The ids of the packs in the single file. */
export const INLINE_PACKS = { home: 'kubelab-home-pack', rest: 'kubelab-pack', manual: 'kubelab-manual-pack' } as const;
export const SERVICE_WORKER = 'kubelab-offline.js';

/** The hash of each pack by its name, in the form of Subresource Integrity. */
export type OfflinePacks = Readonly<Record<string, string>>;

/** A pack is the content of its files, one after the other, and compressed. */
export type PackIndex = readonly {
  /** Its address relative to the page, and in the single file the id of its element. */
  readonly name: string;
  /** Every start needs it, so it loads right after Home. */
  readonly isEarly: boolean;
  readonly files: readonly (readonly [path: string, size: number])[];
}[];

/** `shared`: how many characters the path takes from the one before it. */
type ShortFile = readonly [shared: number, rest: string, size: number];

/** Home waits for this text, and most of its paths begin alike. */
export function packIndexText(index: PackIndex): string {
  let last = '';
  const shorten = ([path, size]: readonly [string, number]): ShortFile => {
    let shared = 0;
    while (shared < path.length && path[shared] === last[shared]) shared++;
    last = path;
    return [shared, path.slice(shared), size];
  };
  return JSON.stringify(index.map((pack) => ({ ...pack, files: pack.files.map(shorten) })));
}

export function readPackIndex(text: string): PackIndex {
  let last = '';
  const packs = JSON.parse(text) as readonly (Omit<PackIndex[number], 'files'> & {
    readonly files: readonly ShortFile[];
  })[];
  return packs.map((pack) => ({
    ...pack,
    files: pack.files.map(([shared, rest, size]) => [(last = last.slice(0, shared) + rest), size]),
  }));
}

/** Six bytes become seven digits. That adds a sixth to the size, where base64 would add a third. */
const [GROUP_BYTES, GROUP_DIGITS, RADIX] = [6, 7, 116];
/** The ASCII codes of the digits. HTML's parser, or a program that converts line ends, could change the others. */
const DIGITS = Array.from({ length: 127 }, (_, code) => code).filter(
  (code) => !'\0\x07\b\t\n\v\f\r\x1a\x1b<'.includes(String.fromCharCode(code)),
);

/** Returns ASCII codes. The first digit says how many bytes only fill the last group. */
export function packTextOf(bytes: Uint8Array): Uint8Array {
  const groups = Math.ceil(bytes.length / GROUP_BYTES);
  const text = new Uint8Array(1 + groups * GROUP_DIGITS);
  text[0] = DIGITS[groups * GROUP_BYTES - bytes.length] as number;
  for (let group = 0; group < groups; group++) {
    let value = 0;
    for (let place = 0; place < GROUP_BYTES; place++) value = value * 256 + (bytes[group * GROUP_BYTES + place] ?? 0);
    for (let place = GROUP_DIGITS; place > 0; place--, value = Math.floor(value / RADIX))
      text[group * GROUP_DIGITS + place] = DIGITS[value % RADIX] as number;
  }
  return text;
}

/** It does not notice a damaged text. The checksum of gzip does. */
export function bytesOfPackText(text: string): Uint8Array<ArrayBuffer> {
  const values = Uint8Array.from({ length: 128 }, (_, code) => DIGITS.indexOf(code));
  const groups = Math.floor(text.length / GROUP_DIGITS);
  const view = new DataView(new ArrayBuffer(groups * GROUP_BYTES));
  for (let group = 0; group < groups; group++) {
    let value = 0;
    for (let place = 1; place <= GROUP_DIGITS; place++)
      value = value * RADIX + (values[text.charCodeAt(group * GROUP_DIGITS + place)] ?? 0);
    view.setUint16(group * GROUP_BYTES, value / 2 ** 32);
    view.setUint32(group * GROUP_BYTES + 2, value);
  }
  return new Uint8Array(view.buffer).subarray(0, view.byteLength - (values[text.charCodeAt(0)] ?? 0));
}
