// `echo`: prints its arguments. `-n` leaves out the line end, `-e` decodes backslashes.
import type { Bytes } from '../../program.ts';
import { decodeBackslashes } from '../parse/backslash.ts';

export function echo(argv: readonly Bytes[]): Bytes {
  let first = 1;
  let end = '\n';
  let hasBackslashes = false;
  for (; /^-[neE]+$/.test(argv[first] ?? ''); first++) {
    const option = argv[first] ?? '';
    if (option.includes('n')) end = '';
    if (/[eE]/.test(option)) hasBackslashes = option.lastIndexOf('e') > option.lastIndexOf('E');
  }
  const text = argv.slice(first).join(' ');
  if (!hasBackslashes) return text + end;
  const decoded = decodeUntilStop(text);
  return decoded.isStopped ? decoded.text : decoded.text + end;
}

/** `\c` ends the output. */
export function decodeUntilStop(
  text: Bytes,
  hasLongOctal = true,
): { readonly text: Bytes; readonly isStopped: boolean } {
  const stop = /^(?:[^\\]|\\[^c])*?\\c/.exec(text);
  if (stop === null) return { text: decodeBackslashes(text, { hasLongOctal }), isStopped: false };
  return { text: decodeBackslashes(stop[0].slice(0, -2), { hasLongOctal }), isStopped: true };
}

/** That of dash: it always decodes backslashes, and `-e` is a text. */
export function plainEcho(argv: readonly Bytes[]): Bytes {
  const hasEnd = argv[1] !== '-n';
  const { text, isStopped } = decodeUntilStop(argv.slice(hasEnd ? 1 : 2).join(' '));
  return hasEnd && !isStopped ? `${text}\n` : text;
}
