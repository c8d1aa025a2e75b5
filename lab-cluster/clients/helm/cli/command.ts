// Defines a helm command, and finds the command that a command line names. Each command is listed in `commands/registry.ts`.
// Models spf13/cobra.
import type { Task } from '../../../base/sim/sim.ts';
import { firstArgumentAt } from '../../kubectl/cli/command.ts';
import { fail } from '../../kubectl/cli/errors.ts';
import type { CommandLine } from '../../kubectl/cli/flags.ts';
import type { HelmContext } from './context.ts';
import { globalFlags, type HelmFlags } from './flags.ts';

export interface HelmCommand<F extends HelmFlags = HelmFlags> {
  readonly name: string;
  readonly aliases?: readonly string[];
  /** One line, without a full stop. */
  readonly summary: string;
  /** What follows the command's name: `RELEASE_NAME [flags]`. */
  readonly usage?: string;
  /** Lines of comments and commands, without indentation. */
  readonly example?: string;
  readonly flags?: F;
  /** The smallest and the largest number of arguments. Without it, any number. */
  readonly argumentCount?: readonly [min: number, max: number];
  /** What the terminal offers for each argument. Without an entry, it offers files. */
  readonly completes?: readonly ('releases' | 'files' | 'nothing')[];
  readonly subcommands?: readonly HelmCommand[];
  /** Returns the exit code, or nothing for 0. `fail(message)` ends it with `Error: MESSAGE`. Without it, the command shows its help. */
  run?(ctx: HelmContext, line: CommandLine<F>): Task<number | void>;
}

export function defineHelmCommand<const F extends HelmFlags = Record<never, never>>(command: HelmCommand<F>): HelmCommand {
  return command as unknown as HelmCommand;
}

export interface FoundCommand {
  readonly command: HelmCommand;
  /** `helm get values`. */
  readonly path: string;
  /** The command line without the names of the commands. */
  readonly words: readonly string[];
}

export function findHelmCommand(root: HelmCommand, words: readonly string[]): FoundCommand {
  let found: FoundCommand = { command: root, path: root.name, words };
  for (;;) {
    const at = firstArgumentAt(allFlags(found.command), found.words);
    const name = found.words[at] ?? '';
    const command = found.command.subcommands?.find((sub) => sub.name === name || sub.aliases?.includes(name));
    if (command === undefined) return found;
    found = { command, path: `${found.path} ${command.name}`, words: found.words.toSpliced(at, 1) };
  }
}

export function allFlags(command: HelmCommand): HelmFlags {
  return { ...globalFlags, ...command.flags };
}

export function useLine({ command, path }: Pick<FoundCommand, 'command' | 'path'>): string {
  return `${path} ${command.usage ?? (command.subcommands === undefined ? '[flags]' : '[command]')}`;
}

export function checkArgumentCount(found: FoundCommand, count: number): void {
  const [min, max] = found.command.argumentCount ?? [0, Infinity];
  if (count >= min && count <= max) return;
  const some = (number: number): string => `${number} argument${number === 1 ? '' : 's'}`;
  const bound = min === max ? some(min) : count < min ? `at least ${some(min)}` : `at most ${some(max)}`;
  const rule = max === 0 ? 'accepts no arguments' : `${count > max && min < max ? 'accepts' : 'requires'} ${bound}`;
  fail(`"${found.path}" ${rule}\n\nUsage:  ${useLine(found)}`);
}
