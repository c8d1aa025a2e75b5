// Changes a command line by the aliases and default flags of the kuberc file.
// Models applyAliases and applyOverrides of kubectl/pkg/kuberc.
import { globalFlags } from '../cli/global-flags.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { type CommandTree, findCommand, firstArgumentAt, type FoundCommand } from '../../../base/text/commands/tree.ts';
import { type Flag, flagNamed, type Flags, parseFlags } from '../../../base/text/commands/typed-flags.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import type { Command } from '../cli/command.ts';
import { caught } from '../cli/errors.ts';
import { type Alias, type Defaults, failAtStart, type Preferences } from './preferences.ts';

/** An alias has only its own flags, and not the defaults of its command. */
export function* findPreferredCommand(
  process: Process,
  preferences: Preferences,
  tree: CommandTree<Command>,
  typed: readonly string[],
): Task<FoundCommand<Command>> {
  const { root } = tree;
  const { alias, words } = expandAlias(preferences, root, typed);
  const found = findCommand(tree, [...words, ...(alias?.appendArgs ?? [])]);
  if (found.command === root) {
    if (alias === undefined) return found;
    failAtStart(
      `command "${alias.command ?? ''}" not found to set alias "${alias.name}": [${wordsOf(alias).join(' ')}]`,
    );
  }
  const entries: Alias[] = alias === undefined ? [] : [alias];
  for (const entry of preferences.defaults ?? []) {
    const { command } = findCommand(tree, wordsOf(entry));
    if (command === root)
      yield* process.complain(toBytes(`Warning: command "${entry.command ?? ''}" not found to set kuberc override\n`));
    else if (alias === undefined && command.name === found.command.name) entries.push(entry);
  }
  return { ...found, words: [...entries.flatMap((entry) => addedFlags(entry, found.flags, typed)), ...found.words] };
}

/** Replaces the name of an alias by its command and first arguments. A built-in command wins over an alias. */
export function expandAlias(
  { aliases = [] }: Preferences,
  root: Command,
  words: readonly string[],
): { alias?: Alias; words: readonly string[] } {
  const at = words.findIndex((word) => !word.startsWith('-'));
  const alias = aliases.find(({ name }) => name === words[at]);
  const first = words[firstArgumentAt(globalFlags, words)];
  if (alias === undefined || root.subcommands?.some(({ name }) => name === first)) return { words };
  return { alias, words: words.toSpliced(at, 1, ...wordsOf(alias), ...(alias.prependArgs ?? [])) };
}

function wordsOf({ command = '' }: Defaults): readonly string[] {
  return command.match(/\S+/g) ?? [];
}

function addedFlags(
  { name: alias, command, options = [] }: Alias,
  known: Flags,
  typed: readonly string[],
): readonly string[] {
  return options.flatMap(({ name = '', default: value = '' }) => {
    // A stock kubectl names the program where it means the alias.
    const flag =
      flagNamed(known, name) ??
      failAtStart(
        alias ? `invalid alias flag ${name} in alias kubectl` : `invalid flag ${name} for command ${command}`,
      );
    if (typed.some((word) => setsFlag(word, name, flag))) return [];
    const added = [`--${name}=${value}`];
    try {
      parseFlags(known, added);
    } catch (error) {
      const [what, where] = alias ? ['value', 'alias kubectl'] : ['override value', `command ${command}`];
      failAtStart(`could not apply ${what} ${value} to flag ${name} in ${where} err: ${caught(error).message}`);
    }
    return added;
  });
}

function setsFlag(word: string, name: string, { short }: Flag): boolean {
  if (word.split('=')[0] === `--${name}`) return true;
  return short !== undefined && (word.startsWith(`-${short}`) || (/^-[a-zA-Z]+$/.test(word) && word.includes(short)));
}
