// Runs the command that the arguments of `kubelab` name.
import { describeBuild, RELEASE } from '../base/release.ts';
import type { Output } from '../host/node/terminal-output.ts';
import type { Arguments } from './arguments.ts';
import { referringOutput } from './help-references.ts';
import { loadOtherCommands } from './load-other-commands.ts';
import { run } from './run.ts';
import type { Signals } from './serve.ts';

/** Returns the exit code. */
export async function runCommand(args: Arguments, plainOutput: Output, signals?: Signals): Promise<number> {
  const output = referringOutput(plainOutput);
  switch (args.command) {
    case 'help':
      output.out(args.usage);
      return 0;
    case 'version':
      // Scripts compare the whole line.
      output.out(output.terminal === undefined ? RELEASE : describeBuild());
      return 0;
    case 'wrong':
      output.err(`error: ${args.problem}\nSee '${args.see}' for usage.`);
      return 1;
    case 'run':
      return run(args, output);
    default:
      return loadOtherCommands().run(args, output, signals);
  }
}
