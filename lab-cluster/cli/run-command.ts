// Runs the command that the arguments of `kubelab` name.
import type { Output } from '../host/node/terminal-output.ts';
import type { Arguments } from './arguments.ts';
import { referringOutput } from './help-references.ts';
import { loadOtherCommands } from './load-other-commands.ts';
import { isAboutUsage, printUsage } from './print-usage.ts';
import { run } from './run.ts';
import type { Signals } from './serve.ts';

/** Returns the exit code. */
export async function runCommand(args: Arguments, plainOutput: Output, signals?: Signals): Promise<number> {
  const output = referringOutput(plainOutput);
  if (isAboutUsage(args)) return printUsage(args, output);
  return args.command === 'run' ? run(args, output) : loadOtherCommands().run(args, output, signals);
}
