// Runs a program with subcommands as spf13/cobra does by default: help, completion, suggestions, and `Error: ` before a
// message.
import type { Task } from '../base/sim/sim.ts';
import { CommandError } from '../base/text/commands/command-error.ts';
import {
  completionScript,
  completionText,
  type Offers,
  SHELLS,
  type UnfinishedWord,
} from '../base/text/commands/completion.ts';
import { commandHelp } from '../base/text/commands/help.ts';
import { unknownCommandText } from '../base/text/commands/suggestions.ts';
import {
  checkArgumentCount,
  type CommandNode,
  type CommandTree,
  findCommand,
  rejectGaps,
  withHelpFlag,
} from '../base/text/commands/tree.ts';
import { checkFlags, type CommandLine, type Flags, parseFlags } from '../base/text/commands/typed-flags.ts';
import { toBytes, toText } from './bytes.ts';
import type { Process } from './program.ts';
import { noteOnUnlisted } from './unsimulated.ts';

export interface ProgramCommand<Context, F extends Flags = Flags> extends CommandNode<ProgramCommand<Context>> {
  readonly flags?: F;
  /**
   * Returns the exit code, or nothing for 0. It fails by throwing a `CommandError`. Without it, the command shows its
   * help.
   */
  run?(ctx: Context, line: CommandLine<F>): Task<number | void>;
}

export interface CommandProgram<Context> extends CommandTree<ProgramCommand<Context>> {
  /** `line` also has the values of the global flags. */
  readonly createContext: (line: CommandLine) => Context;
  /** Without it, the terminal offers files for arguments and values. */
  readonly complete?: (word: UnfinishedWord<ProgramCommand<Context>>) => Task<Offers>;
  /** The default is `Error: `. */
  readonly errorPrefix?: string;
}

/** Returns the `defineCommand` of a program, which gives `run` the types of the command's flags. */
export function commandDefiner<Context>(): <const F extends Flags = Record<never, never>>(
  command: ProgramCommand<Context, F>,
) => ProgramCommand<Context> {
  return (command) => command as unknown as ProgramCommand<Context>;
}

export function* runCommandProgram<Context>(process: Process, program: CommandProgram<Context>): Task<number> {
  try {
    return (
      (yield* runLine(
        process,
        { ...program, root: withBuiltIns(process, program.root) },
        process.argv.slice(1).map(toText),
      )) ?? 0
    );
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    yield* process.complain(toBytes(`${program.errorPrefix ?? 'Error: '}${error.message}\n`));
    return error.exitCode;
  }
}

function* runLine<Context>(
  process: Process,
  program: CommandProgram<Context>,
  words: readonly string[],
): Task<number | void> {
  if (words[0] === '__complete')
    return yield* print(process, yield* completionText(program, words.slice(1), program.complete));
  const found = findCommand(program, program.root.subcommands === undefined ? words : withHelpFlag(words));
  const { command } = found;
  rejectGaps(program, found);
  if (command === program.root && command.subcommands !== undefined && found.argument !== undefined)
    throw new CommandError(`${unknownCommandText(found)}\nRun '${found.path} --help' for usage.`);
  const line = parseFlags(found.flags, found.words, program);
  if (command.subcommands !== undefined && command.usage === undefined && found.argument !== undefined)
    yield* process.complain(toBytes(noteOnUnlisted(found.path, found.argument)));
  if (line.flags['help'] === true || command.run === undefined) return yield* print(process, commandHelp(found));
  yield* process.complain(toBytes(checkFlags(found.flags, line)));
  checkArgumentCount(found, line.args.length);
  return yield* command.run(program.createContext(line), line);
}

/** Adds `--help`, and the command `completion` if the program has commands. */
function withBuiltIns<Context>(process: Process, root: ProgramCommand<Context>): ProgramCommand<Context> {
  const completion: ProgramCommand<Context> = {
    name: 'completion',
    summary: 'Print the script that lets Tab complete this program',
    sharedFlags: {
      'no-descriptions': { type: 'boolean', help: 'Has no effect: this terminal shows no descriptions.' },
    },
    subcommands: SHELLS.map((name) => ({
      name,
      summary: `Print the script for ${name}`,
      run: () => print(process, completionScript(root.name, name)),
    })),
  };
  return {
    ...root,
    sharedFlags: { help: { type: 'boolean', short: 'h', help: 'Show help for the command.' }, ...root.sharedFlags },
    ...(root.subcommands && { subcommands: [...root.subcommands, completion] }),
  };
}

function* print(process: Process, text: string): Task<void> {
  yield* process.print(toBytes(text));
}
