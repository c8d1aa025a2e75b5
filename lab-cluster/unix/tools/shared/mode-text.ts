// Permission bits as text: `drwxr-xr-x`, and the forms that chmod reads.
import type { FileFacts, FileType } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';

const TYPE_LETTERS: Readonly<Record<FileType, string>> = {
  file: '-',
  folder: 'd',
  link: 'l',
  device: 'c',
  pipe: 'p',
  socket: 's',
};

/** The bits of `st_mode` that say what a file is. */
export const TYPE_BITS: Readonly<Record<FileType, number>> = {
  file: 0o100000,
  folder: 0o040000,
  link: 0o120000,
  device: 0o020000,
  pipe: 0o010000,
  socket: 0o140000,
};

export function modeText({ type, mode }: Pick<FileFacts, 'type' | 'mode'>): string {
  const part = (shift: number, special: number, letter: string): string => {
    const bits = mode >> shift;
    const isExecutable = (bits & 1) !== 0;
    const last = (mode & special) === 0 ? (isExecutable ? 'x' : '-') : isExecutable ? letter : letter.toUpperCase();
    return `${(bits & 4) === 0 ? '-' : 'r'}${(bits & 2) === 0 ? '-' : 'w'}${last}`;
  };
  return TYPE_LETTERS[type] + part(6, 0o4000, 's') + part(3, 0o2000, 's') + part(0, 0o1000, 't');
}

const SHIFTS = { u: 6, g: 3, o: 0 } as const;
const SPECIAL_BITS = { u: 0o4000, g: 0o2000, o: 0 } as const;
const STICKY = 0o1000;
type Class = keyof typeof SHIFTS;

/** The mode that `change` makes of `mode`: `644`, `u+x,go=r`. Undefined if it cannot be read. */
export function changedMode(
  change: Bytes,
  mode: number,
  traits: { readonly isFolder: boolean; readonly umask: number },
): number | undefined {
  if (/^[0-7]{1,5}$/.test(change)) return Number.parseInt(change, 8) & 0o7777;
  let result = mode;
  for (const clause of change.split(',')) {
    const [, who = '', actions = ''] = /^([ugoa]*)((?:[-+=](?:[rwxXst]*|[ugo]))+)$/.exec(clause) ?? [];
    if (actions === '') return undefined;
    const isForAll = who === '' || who.includes('a');
    const classes: readonly Class[] = isForAll ? ['u', 'g', 'o'] : (who.split('') as Class[]);
    // Without a class, bits of the umask are neither added nor removed. `=` still clears them.
    const untouched = who === '' ? traits.umask : 0;
    for (const [, operator = '', rights = ''] of actions.matchAll(/([-+=])([rwxXstugo]*)/g)) {
      const sticky = isForAll && rights.includes('t') ? STICKY : 0;
      const bits = (bitsOf(rights, classes, result, traits.isFolder) | sticky) & ~untouched;
      if (operator === '+') result |= bits;
      else if (operator === '-') result &= ~bits;
      else result = (result & ~(maskOf(classes) | (isForAll ? STICKY : 0))) | bits;
    }
  }
  return result;
}

function bitsOf(rights: string, classes: readonly Class[], mode: number, isFolder: boolean): number {
  let bits = 0;
  for (const name of classes) {
    let own = 0;
    for (const right of rights) {
      if (right === 'r') own |= 4;
      if (right === 'w') own |= 2;
      if (right === 'x' || (right === 'X' && (isFolder || (mode & 0o111) !== 0))) own |= 1;
      if (right === 's') bits |= SPECIAL_BITS[name];
      if (right === 'u' || right === 'g' || right === 'o') own |= (mode >> SHIFTS[right]) & 7;
    }
    bits |= own << SHIFTS[name];
  }
  return bits;
}

function maskOf(classes: readonly Class[]): number {
  return classes.reduce((mask, name) => mask | (7 << SHIFTS[name]) | SPECIAL_BITS[name], 0);
}
