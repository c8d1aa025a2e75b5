// Reads keys from a terminal in raw mode: characters, and the escape sequences of arrows and other keys.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../../program.ts';

export type KeyName =
  | 'enter'
  | 'line feed'
  | 'end of input'
  | 'interrupt'
  | 'erase'
  | 'delete'
  | 'erase word'
  | 'erase word left'
  | 'erase word right'
  | 'erase to start'
  | 'erase to end'
  | 'left'
  | 'right'
  | 'start'
  | 'end'
  | 'word left'
  | 'word right'
  | 'up'
  | 'down'
  | 'oldest'
  | 'newest'
  | 'search'
  | 'abort'
  | 'escape'
  | 'yank'
  | 'yank earlier'
  | 'last argument'
  | 'swap characters'
  | 'upper case'
  | 'lower case'
  | 'capitalise'
  | 'undo'
  | 'complete'
  | 'clear'
  | 'none';

export type Key = { readonly text: Bytes } | { readonly name: KeyName };

const CONTROLS: Readonly<Record<string, KeyName>> = {
  '\x01': 'start',
  '\x02': 'left',
  '\x03': 'interrupt',
  '\x04': 'end of input',
  '\x05': 'end',
  '\x06': 'right',
  '\x07': 'abort',
  '\b': 'erase',
  '\t': 'complete',
  '\n': 'line feed',
  '\x0b': 'erase to end',
  '\x0c': 'clear',
  '\r': 'enter',
  '\x0e': 'down',
  '\x10': 'up',
  '\x12': 'search',
  '\x14': 'swap characters',
  '\x15': 'erase to start',
  '\x17': 'erase word',
  '\x19': 'yank',
  '\x1f': 'undo',
  '\x7f': 'erase',
};

/**
 * What follows `ESC`, which is how a terminal sends Alt. Simplified: there are no numeric arguments, marks or macros.
 */
const ALT_KEYS: Readonly<Record<string, KeyName>> = {
  '\b': 'erase word left',
  '\x7f': 'erase word left',
  '.': 'last argument',
  _: 'last argument',
  '<': 'oldest',
  '>': 'newest',
  b: 'word left',
  c: 'capitalise',
  d: 'erase word right',
  f: 'word right',
  l: 'lower case',
  u: 'upper case',
  y: 'yank earlier',
};

/** What follows `ESC [` or `ESC O`. */
const SEQUENCES: Readonly<Record<string, KeyName>> = {
  A: 'up',
  B: 'down',
  C: 'right',
  D: 'left',
  F: 'end',
  H: 'start',
  '1~': 'start',
  '3~': 'delete',
  '4~': 'end',
  '7~': 'start',
  '8~': 'end',
  '3;3~': 'erase word right',
  '3;5~': 'erase word right',
  '1;3C': 'word right',
  '1;3D': 'word left',
  '1;5C': 'word right',
  '1;5D': 'word left',
};

/** Esc waits for the next key and stands for Alt, except in a search, which it ends. */
export function* readKey(input: OpenFile, { isSearching = false } = {}): Task<Key> {
  const first = yield* input.read(1);
  if (first === '') return { name: 'end of input' };
  const control = CONTROLS[first];
  if (control !== undefined) return { name: control };
  if (first === '\x1b')
    return { name: isSearching && input.terminal?.typedAhead.length === 0 ? 'escape' : yield* readSequence(input) };
  // After Ctrl-V, a tab is a character of the line.
  if (first === '\x16') return { text: (yield* input.read(1)).replace(/[^\t -~]/, '') };
  if (first < ' ') return { name: 'none' };
  return { text: first + (yield* readRest(input, first)) };
}

/** The other bytes of a UTF-8 character. */
function* readRest(input: OpenFile, first: Bytes): Task<Bytes> {
  const code = first.charCodeAt(0);
  const missing = code >= 0xf0 ? 3 : code >= 0xe0 ? 2 : code >= 0xc0 ? 1 : 0;
  let rest = '';
  while (rest.length < missing) {
    const next = yield* input.read(1);
    if (next === '') break;
    rest += next;
  }
  return rest;
}

function* readSequence(input: OpenFile): Task<KeyName> {
  const kind = yield* input.read(1);
  if (kind !== '[' && kind !== 'O') return ALT_KEYS[kind.toLowerCase()] ?? 'none';
  let sequence = '';
  // A letter or `~` ends the sequence.
  while (!/[A-Za-z~]$/.test(sequence)) {
    const next = yield* input.read(1);
    if (next === '' || sequence.length > 8) return 'none';
    sequence += next;
  }
  return SEQUENCES[sequence] ?? 'none';
}
