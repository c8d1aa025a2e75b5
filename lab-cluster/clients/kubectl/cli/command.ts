// Defines a kubectl command, and finds the command that a command line names. Each command is listed in `commands/registry.ts`.
// Models spf13/cobra.
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Context } from './context.ts';
import { bareValue, type CommandLine, flagNamed, type Flags, flagsIn, shortFlag } from './flags.ts';
import { globalFlags } from './global-flags.ts';

/**
 * What the terminal offers for the arguments. `objects`: a type and then names, or TYPE/NAME. `namesOf`: the objects of one resource,
 * such as `pods`.
 */
export type Completes =
  | 'objects'
  | 'types'
  | 'contexts'
  | 'clusters'
  | 'users'
  | 'files'
  | { readonly namesOf: string }
  | { readonly words: readonly string[] };

export interface Command<F extends Flags = Flags> {
  readonly name: string;
  readonly aliases?: readonly string[];
  /** One line, without a full stop. */
  readonly summary: string;
  /** What follows the command's name: `TYPE [NAME] [flags]`. */
  readonly usage?: string;
  /** Lines of comments and commands, without indentation. */
  readonly example?: string;
  readonly flags?: F;
  readonly completes?: Completes;
  readonly subcommands?: readonly Command[];
  readonly isHidden?: boolean;
  /** For a command of the first level that only some releases have. */
  readonly isIn?: (release: Release) => boolean;
  /** Returns the exit code, or nothing for 0. It fails by throwing a `KubectlError`. Without it, the command lists its subcommands. */
  run?(ctx: Context, line: CommandLine<F>): Task<number | void>;
}

export function defineCommand<const F extends Flags = Record<never, never>>(command: Command<F>): Command {
  return command as unknown as Command;
}

export interface FoundCommand {
  readonly command: Command;
  /** `kubectl create secret`. */
  readonly path: string;
  /** The command line without the names of the commands. */
  readonly words: readonly string[];
}

export function findCommand(root: Command, words: readonly string[], release: Release): FoundCommand {
  let found: FoundCommand = { command: root, path: root.name, words };
  for (;;) {
    const at = firstArgumentAt(flagsOf(found.command, release), found.words);
    const name = found.words[at] ?? '';
    const command = found.command.subcommands?.find((sub) => sub.name === name || sub.aliases?.includes(name));
    if (command === undefined) return found;
    found = { command, path: `${found.path} ${command.name}`, words: found.words.toSpliced(at, 1) };
  }
}

/** A command's own flag replaces the global flag of the same name. */
export function flagsOf(command: Command, release: Release): Flags {
  return flagsIn(release, { ...globalFlags, ...command.flags });
}

/** Returns -1 if there is no argument. An unknown flag is taken to have a value, because a subcommand may define it. */
export function firstArgumentAt(flags: Flags, words: readonly string[]): number {
  for (let at = 0; at < words.length && words[at] !== '--'; at++) {
    const word = words[at] ?? '';
    if (word !== '' && !word.startsWith('-')) return at;
    if (takesNextWord(flags, word)) at++;
  }
  return -1;
}

export function takesNextWord(flags: Flags, word: string): boolean {
  if (!/^(--[^=]+|-[^-=])$/.test(word)) return false;
  const flag = word.startsWith('--') ? flagNamed(flags, word.slice(2)) : shortFlag(flags, word.slice(1))?.[1];
  return flag === undefined || bareValue(flag) === undefined;
}

/** The subcommands that the user may have meant. */
export function suggestions(
  command: { readonly subcommands?: readonly Pick<Command, 'name' | 'isHidden'>[] },
  typed: string,
  release?: Release,
): readonly string[] {
  const lower = typed.toLowerCase();
  const meant: Readonly<Record<string, readonly string[]>> = release?.has('DockerCommandSuggestions')
    ? { get: ['list', 'ls'], delete: ['rm', 'remove'], describe: ['inspect'], top: ['stats'] }
    : { get: ['list', 'ps'], wait: ['list', 'ps'], delete: ['rm'] };
  return (command.subcommands ?? [])
    .filter(({ name, isHidden }) => !isHidden && (distance(lower, name) <= 2 || name.startsWith(lower) || meant[name]?.includes(lower)))
    .map(({ name }) => name);
}

function distance(left: string, right: string): number {
  let row = Array.from({ length: right.length + 1 }, (_, at) => at);
  for (let i = 0; i < left.length; i++) {
    const next = [i + 1];
    for (let j = 0; j < right.length; j++)
      next.push(Math.min((row[j + 1] ?? 0) + 1, (next[j] ?? 0) + 1, (row[j] ?? 0) + (left[i] === right[j] ? 0 : 1)));
    row = next;
  }
  return row[right.length] ?? 0;
}
