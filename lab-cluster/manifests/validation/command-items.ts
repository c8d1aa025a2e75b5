// Splits a command line that was written as one string into the items that its author meant.
import { valueAt } from '../../clients/kubectl/values.ts';
import type { FieldPath } from './field-ranges.ts';

const SHELL_CALL = /^ ?(?:\S*\/)?(?:ba|da|a|z)?sh(?: +-\w+)*? +-\w*c\w* +/;

/** The words of a command are items of their own, but the script of a shell is one item. */
export function commandItems(object: unknown, path: FieldPath, text: string): readonly string[] {
  if (path.at(-1) !== 'command' && path.at(-1) !== 'args') return [text];
  const before = path.at(-1) === 'args' ? [valueAt(object, [...path.slice(0, -1), 'command'])].flat().join(' ') : '';
  if (/ -\w*c$/.test(before)) return [text];
  const call = SHELL_CALL.exec(`${before} ${text}`)?.[0].slice(before.length + 1);
  if (call !== undefined)
    return [...call.trim().split(/ +/), text.slice(call.length).replace(/^(["'])([^"']*)\1$/, '$2')];
  return /["'|&;\n]/.test(text) ? [text] : text.split(/ +/);
}
