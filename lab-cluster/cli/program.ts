// The main program of `kubelab`: connects the command with the process.
import { type Output, terminalOutput } from '../host/node/terminal-output.ts';
import { type Arguments, parseArguments } from './arguments.ts';
import type * as Library from './library/public-types.ts';
import { loadOtherCommands } from './load-other-commands.ts';
import { runCommand } from './run-command.ts';
import { crashText } from './bug-report.ts';
import { handleOutputFailures } from '../host/node/output-failures.ts';
import type { Signals } from './serve.ts';
import { isServerOrder, type Leftover } from './server-thread/messages.ts';

/** The library is in the same bundles. It leaves the process alone. */
export function loadLibrary(): typeof Library.startCluster {
  return loadOtherCommands().startCluster;
}

/** The work of a further thread of `kubelab serve`, `kubelab test` or `kubelab grade`. */
export async function runThread(workerData: unknown): Promise<void> {
  if (isServerOrder(workerData)) {
    const { output, signals } = loadOtherCommands().linkToParent();
    return runWords(workerData.serve, output, signals);
  }
  return workerData === 'grader' ? loadOtherCommands().answerOrders() : loadOtherCommands().helpRehearsal();
}

/** `words` follow `kubelab` on the command line. */
export function main(words: readonly string[]): void {
  handleOutputFailures();
  runWords(words, terminalOutput);
}

/** Cleans up after a server whose thread had to be terminated. */
export function removeLeftovers(leftovers: readonly Leftover[]): Promise<void> {
  return loadOtherCommands().removeLeftovers(leftovers, terminalOutput);
}

function runWords(words: readonly string[], output: Output, signals?: Signals): void {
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
    process.exitCode = await runCommand(args, output, signals);
    // A run or a check leaves no work behind. Without this, Node first finishes a garbage collection and then frees the
    // whole cluster.
    if (['run', 'check'].includes(args.command) && process.stdout.writableLength + process.stderr.writableLength === 0)
      process.exit();
  };
  run().catch(crash);
}
