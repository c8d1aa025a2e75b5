// The main program of `kubelab`: connects the command with the process.
import { type Output, terminalOutput } from '../host/node/terminal-output.ts';
import type * as Library from './library/public-types.ts';
import { loadOtherCommands } from './load-other-commands.ts';
import { runCommand } from './run-command.ts';
import { runWords } from './run-words.ts';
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
    return runAnyCommand(workerData.serve, output, signals);
  }
  return workerData === 'grader' ? loadOtherCommands().answerOrders() : loadOtherCommands().helpRehearsal();
}

/** `words` follow `kubelab` on the command line. */
export function main(words: readonly string[]): void {
  handleOutputFailures();
  runAnyCommand(words, terminalOutput);
}

/** Cleans up after a server whose thread had to be terminated. */
export function removeLeftovers(leftovers: readonly Leftover[]): Promise<void> {
  return loadOtherCommands().removeLeftovers(leftovers, terminalOutput);
}

function runAnyCommand(words: readonly string[], output: Output, signals?: Signals): void {
  runWords(words, output, (args) => runCommand(args, output, signals));
}
