// The main program of `kubelab`: connects the command with the process.
import { terminalOutput as output } from '../host/node/terminal-output.ts';
import { type Arguments, parseArguments } from './arguments.ts';
import type * as Library from './library/public-types.ts';
import { loadOtherCommands } from './load-other-commands.ts';
import { runCommand } from './run-command.ts';
import { crashText } from './bug-report.ts';
import { handleOutputFailures } from '../host/node/output-failures.ts';

/** The library is in the same bundles. It leaves the process alone. */
export function loadLibrary(): typeof Library.startCluster {
  return loadOtherCommands().startCluster;
}

/** The work of a further thread of `kubelab test` or `kubelab grade`. */
export async function runThread(workerData: unknown): Promise<void> {
  return workerData === 'grader' ? loadOtherCommands().answerOrders() : loadOtherCommands().helpRehearsal();
}

/** `words` follow `kubelab` on the command line. */
export function main(words: readonly string[]): void {
  handleOutputFailures();
  let args: Arguments | undefined;
  // Node would print the error itself, with any control sequence that its message quotes.
  const crash = (error: unknown): never => {
    output.err(crashText(error, words, args));
    process.exit(1);
  };
  process.on('uncaughtException', crash);
  // A command that never reaches its end has not succeeded.
  process.exitCode = 1;
  const run = async (): Promise<void> => {
    args = parseArguments(words);
    process.exitCode = await runCommand(args, output);
    // A run or a check leaves no work behind. Without this, Node first finishes a garbage collection and then frees the whole cluster.
    if (['run', 'check'].includes(args.command) && process.stdout.writableLength + process.stderr.writableLength === 0) process.exit();
  };
  run().catch(crash);
}
