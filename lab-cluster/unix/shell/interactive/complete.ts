// Finds what the word before the cursor can become: a command, a file, or a variable.
import type { Bytes } from '../../program.ts';
import type { Shell } from '../shell.ts';
import type { Completion } from './line-editor.ts';

export function complete(shell: Shell, text: Bytes): Completion {
  const [word = ''] = /(?:\\[^]|[^\s;&|<>()="'`])*$/.exec(text) ?? [];
  const start = text.length - word.length;
  const variable = /\$\{?(\w*)$/.exec(word);
  if (variable !== null) return completeVariable(shell, variable[1] ?? '', text.length);
  const isCommand =
    /(?:^|[;&|(]|\b(?:then|do|else|if|while|sudo|exec))\s*$/.test(text.slice(0, start)) && !word.includes('/');
  const choices = isCommand ? findCommands(shell, word) : findFiles(shell, word.replace(/\\([^])/g, '$1'));
  return { start, choices };
}

function completeVariable(shell: Shell, name: Bytes, end: number): Completion {
  const names = shell.variables.list().map(([other]) => other);
  return { start: end - name.length, choices: names.filter((other) => other.startsWith(name)) };
}

function findCommands(shell: Shell, word: Bytes): readonly Bytes[] {
  const { interpreter, functions, aliases, dialect, process, variables } = shell;
  const builtins = [...interpreter.builtins]
    .filter(([, builtin]) => dialect === 'bash' || builtin.isBash !== true)
    .map(([name]) => name);
  const programs = (variables.get('PATH') ?? '').split(':').flatMap((folder) => {
    const names = process.files.list(folder);
    return names.ok ? names.value : [];
  });
  const names = new Set([...builtins, ...functions.keys(), ...aliases.keys(), ...programs]);
  // No real shell has it.
  names.delete('not-simulated');
  return [...names].filter((name) => name.startsWith(word)).sort();
}

function findFiles(shell: Shell, word: Bytes): readonly Bytes[] {
  const { files } = shell.process;
  const slash = word.lastIndexOf('/') + 1;
  const [folder, name] = [word.slice(0, slash), word.slice(slash)];
  const home = shell.variables.get('HOME') ?? '';
  const names = files.list(folder.startsWith('~/') ? home + folder.slice(1) : folder || '.');
  if (!names.ok) return [];
  return names.value
    .filter((other) => other.startsWith(name) && (name !== '' || !other.startsWith('.')))
    .map((other) => {
      const facts = files.facts(folder + other);
      const end = facts.ok && facts.value.type === 'folder' ? '/' : '';
      return (folder + other).replace(/[\s"'$&()*;<>?[\\\]`|]/g, '\\$&') + end;
    });
}
