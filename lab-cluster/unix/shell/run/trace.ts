// Prints commands before they run, as `set -x` asks for it.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import { quote } from '../expand/edit.ts';
import type { Shell } from '../shell.ts';
import type { ArrayAssignment, Assignment } from '../syntax.ts';

const KEYWORDS = new Set([
  '!',
  '{',
  '}',
  'if',
  'then',
  'else',
  'elif',
  'fi',
  'for',
  'while',
  'until',
  'do',
  'done',
  'case',
  'esac',
  'in',
  '[[',
  'function',
]);

export function* trace(
  shell: Shell,
  assignments: readonly (Assignment | ArrayAssignment)[],
  argv: readonly Bytes[],
): Task<void> {
  const assigned = assignments.map(({ name }) => `${name}=${quoteIfNeeded(shell, shell.variables.get(name) ?? '')}`);
  const words = argv.map((word) => (KEYWORDS.has(word) ? quote(word, shell.dialect) : quoteIfNeeded(shell, word)));
  // Simplified: PS4 is printed as it is.
  yield* shell.process.complain(`${shell.variables.get('PS4') ?? ''}${[...assigned, ...words].join(' ')}\n`);
}

/** Quotes only what is not plain. ash also quotes characters such as `=`, and leaves an empty text empty. */
function quoteIfNeeded(shell: Shell, text: Bytes): Bytes {
  const isPlain = shell.dialect === 'bash' ? /^[\w./:=@%+,^-]+$/.test(text) : /^[+,\-./0-9:@A-Z\]^_a-z]*$/.test(text);
  return isPlain ? text : quote(text, shell.dialect);
}
