// Tells what a name stands for: an alias, a keyword, a function, a builtin or a program. For `type`, `command -v` and
// `hash`.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import { quote } from '../expand/edit.ts';
import type { Shell } from '../shell.ts';

const KEYWORDS = new Set('! { } case do done elif else esac fi for function if in then until while'.split(' '));

export type Description = 'name' | 'sentence' | 'kind' | 'path';

export function* describeCommands(shell: Shell, names: readonly Bytes[], form: Description): Task<number> {
  let status = 0;
  for (const name of names) {
    const text = describe(shell, name, form);
    if (text !== undefined) yield* shell.process.print(text === '' ? '' : `${text}\n`);
    else {
      status = shell.dialect === 'bash' ? 1 : 127;
      if (form === 'sentence') yield* complainOfUnknown(shell, name);
    }
    // ash looks only at the first name.
    if (form === 'name' && shell.dialect === 'sh') break;
  }
  return status;
}

function* complainOfUnknown(shell: Shell, name: Bytes): Task<void> {
  if (shell.dialect === 'bash') yield* shell.complain(`${name}: not found`);
  else yield* shell.process.print(`${name}: not found\n`);
}

function describe(shell: Shell, name: Bytes, form: Description): Bytes | undefined {
  const choose = (kind: Bytes, sentence: Bytes, short: Bytes): Bytes =>
    form === 'kind' ? kind : form === 'path' ? '' : form === 'sentence' ? `${name} is ${sentence}` : short;
  const isBash = shell.dialect === 'bash';
  const alias = shell.aliases.get(name);
  if (alias !== undefined) {
    const sentence = isBash ? `aliased to \`${alias.text}'` : `an alias for ${alias.text}`;
    return choose('alias', sentence, `alias ${name}=${quote(alias.text, shell.dialect)}`);
  }
  if (KEYWORDS.has(name)) return choose('keyword', 'a shell keyword', name);
  if (shell.functions.has(name)) return choose('function', 'a function', name);
  const builtin = shell.interpreter.builtins.get(name);
  if (builtin !== undefined && (isBash || builtin.isBash !== true)) {
    return choose('builtin', `a ${builtin.isSpecial === true && !isBash ? 'special ' : ''}shell builtin`, name);
  }
  const path = findProgram(shell, name);
  return path === undefined ? undefined : form === 'path' ? path : choose('file', path, path);
}

/** The path of the program that a name starts. */
export function findProgram(shell: Shell, name: Bytes): Bytes | undefined {
  const { files } = shell.process;
  const isProgram = (path: Bytes): boolean => {
    const facts = files.facts(path);
    return facts.ok && facts.value.type === 'file' && files.mayAccess(path, 'execute');
  };
  if (name.includes('/')) return isProgram(name) ? name : undefined;
  const folders = (shell.variables.get('PATH') ?? '').split(':');
  return folders.map((folder) => `${folder === '' ? '.' : folder}/${name}`).find(isProgram);
}
