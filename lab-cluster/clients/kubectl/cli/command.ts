// Defines a kubectl command. Each command is listed in `commands/registry.ts`.
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { CommandNode } from '../../../base/text/commands/tree.ts';
import type { Context } from './context.ts';
import type { CommandLine, Flags } from './flags.ts';

/**
 * What the terminal offers for the arguments. `objects`: a type and then names, or TYPE/NAME. `namesOf`: the objects of
 * one resource, such as `pods`.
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

export interface Command<F extends Flags = Flags> extends CommandNode<Command> {
  readonly flags?: F;
  readonly completes?: Completes;
  /** For a command of the first level that only some releases have. */
  readonly isIn?: (release: Release) => boolean;
  /**
   * Returns the exit code, or nothing for 0. It fails by throwing a `KubectlError`. Without it, the command lists its
   * subcommands.
   */
  run?(ctx: Context, line: CommandLine<F>): Task<number | void>;
}

export function defineCommand<const F extends Flags = Record<never, never>>(command: Command<F>): Command {
  return command as unknown as Command;
}
