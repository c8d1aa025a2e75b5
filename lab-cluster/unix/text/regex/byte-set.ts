// Sets of bytes, as `.`, a character or a bracket expression describes them. Letters and classes are those of the C
// locale.

/** One entry for each byte: 1 if the set contains it. */
export type ByteSet = Uint8Array;

const classes: Readonly<Record<string, string>> = {
  alpha: 'A-Za-z',
  digit: '0-9',
  alnum: '0-9A-Za-z',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\t-\r - ',
  blank: '\t-\t - ',
  punct: '!-/:-@[-`{-~',
  print: ' -~',
  graph: '!-~',
  cntrl: '\0-\x1f\x7f-\x7f',
  xdigit: '0-9A-Fa-f',
};

export function bytesFrom(from: number, to: number): ByteSet {
  return new Uint8Array(256).fill(1, from, to + 1);
}

/** The members of `[:name:]`, or undefined if there is no such class. */
export function byteClass(name: string): ByteSet | undefined {
  const ranges = Object.hasOwn(classes, name) ? classes[name] : undefined;
  if (ranges === undefined) return undefined;
  const set = new Uint8Array(256);
  for (let at = 0; at + 2 < ranges.length; at += 3) set.fill(1, ranges.charCodeAt(at), ranges.charCodeAt(at + 2) + 1);
  return set;
}

/** What `\w` matches. */
export const wordBytes = union(byteClass('alnum') ?? new Uint8Array(256), bytesFrom(95, 95));

export function union(a: ByteSet, b: ByteSet): ByteSet {
  return a.map((has, byte) => has | (b[byte] ?? 0));
}

export function complement(set: ByteSet): ByteSet {
  return set.map((has) => 1 - has);
}

/** Adds the other case of each letter. */
export function ignoringCase(set: ByteSet): ByteSet {
  const both = set.slice();
  for (let upper = 65; upper <= 90; upper++) {
    if (set[upper] === 1 || set[upper + 32] === 1) both.fill(1, upper, upper + 1).fill(1, upper + 32, upper + 33);
  }
  return both;
}

/** The set in the syntax that JavaScript's regular expressions and RE2 share. */
export function sourceOf(set: ByteSet): string {
  const ranges: string[] = [];
  for (let from = set.indexOf(1); from !== -1;) {
    const end = set.indexOf(0, from);
    const to = end === -1 ? 255 : end - 1;
    ranges.push(from === to ? escapeByte(from) : `${escapeByte(from)}-${escapeByte(to)}`);
    from = set.indexOf(1, to + 1);
  }
  if (ranges.length === 0) return '[^\\x00-\\xff]';
  return ranges.length === 1 && ranges[0]?.length === 4 ? ranges[0] : `[${ranges.join('')}]`;
}

function escapeByte(byte: number): string {
  return `\\x${byte.toString(16).padStart(2, '0')}`;
}
