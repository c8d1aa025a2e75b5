// The keys of the editors. Each key is one character, so a sequence of keys is a string. Named keys take characters of
// private use.

export const KEY = {
  up: '\uf700',
  down: '\uf701',
  left: '\uf702',
  right: '\uf703',
  home: '\uf704',
  end: '\uf705',
  pageUp: '\uf706',
  pageDown: '\uf707',
  delete: '\uf708',
  insert: '\uf709',
  wordLeft: '\uf70a',
  wordRight: '\uf70b',
  backTab: '\uf70c',
  pasteStart: '\uf70d',
  pasteEnd: '\uf70e',
  /** Stands before a key that was pressed with Alt. */
  alt: '\uf70f',
  unknown: '\uf710',
} as const;

export const ESCAPE = '\x1b';
export const BACKSPACE = '\x7f';

/** By what follows `ESC [`. */
const SEQUENCES: Readonly<Record<string, string>> = {
  A: KEY.up,
  B: KEY.down,
  C: KEY.right,
  D: KEY.left,
  F: KEY.end,
  H: KEY.home,
  Z: KEY.backTab,
  '1~': KEY.home,
  '2~': KEY.insert,
  '3~': KEY.delete,
  '4~': KEY.end,
  '5~': KEY.pageUp,
  '6~': KEY.pageDown,
  '7~': KEY.home,
  '8~': KEY.end,
  '1;2C': KEY.wordRight,
  '1;2D': KEY.wordLeft,
  '1;5C': KEY.wordRight,
  '1;5D': KEY.wordLeft,
  '200~': KEY.pasteStart,
  '201~': KEY.pasteEnd,
};

export function isNamedKey(key: string): boolean {
  return key >= KEY.up && key <= KEY.unknown;
}

/**
 * The key whose sequence continues with `rest` after an escape character, and the length of that part. A terminal sends
 * a sequence in one piece, so a lone Esc needs no timer, and works while the cluster is paused.
 */
export function escapedKey(rest: string): { readonly key: string; readonly length: number } | undefined {
  const found = /^\[([\d;]*[A-Z~])|^O([A-DFHP-S])$/.exec(rest);
  return found === null
    ? undefined
    : { key: SEQUENCES[found[1] ?? found[2] ?? ''] ?? KEY.unknown, length: found[0].length };
}
