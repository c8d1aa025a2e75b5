// Finds out from the output of a terminal which context its kubectl uses. Pure.
import { stripVTControlCharacters } from 'node:util';

/** `lab`: the expected context. `other`: kubectl would reach another cluster. `missing`: there is no kubectl. */
export type ContextCheck =
  | { readonly found: 'lab' | 'missing' | 'unknown' }
  | { readonly found: 'other' /** The context, or kubectl's own error. */; readonly text: string };

/** Such as a title with the path of a program. Node removes only those without spaces and backslashes. */
const windowCommand = /\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)/g;
/** The console of Windows often moves the cursor where a program has printed a line break. */
const cursorMove = /\x1b\[[\d;]*H/g;
/**
 * PowerShell and cmd need several lines, in the language of the user. PowerShell begins with `kubectl:`, and its
 * version 5 names the exception.
 */
const missingOnWindows = /not recognized|CommandNotFoundException|^kubectl: /;

/** `output`: what `kubectl config current-context` printed. */
export function checkContext(output: string, expected: string): ContextCheck {
  const lines = stripVTControlCharacters(output.replace(windowCommand, '').replace(cursorMove, '\n'))
    .split(/[\r\n]/)
    .map((line) => line.trim())
    .filter((line) => line !== '');
  if (lines.includes(expected)) return { found: 'lab' };
  const [last] = lines.slice(-1);
  if (last === undefined) return { found: 'unknown' };
  if (/not found|unknown command/i.test(last) || lines.some((line) => missingOnWindows.test(line)))
    return { found: 'missing' };
  return { found: 'other', text: last };
}
