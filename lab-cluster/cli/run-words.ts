// Connects a command with the process: its arguments, its exit code and its crashes.
import type { Output } from '../host/node/terminal-output.ts';
import { type Arguments, parseArguments } from './arguments.ts';
import { crashText } from './bug-report.ts';

/** `words` follow `kubelab` on the command line. `runCommand` returns the exit code. */
export function runWords(
  words: readonly string[],
  output: Output,
  runCommand: (args: Arguments) => number | Promise<number>,
): void {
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
    process.exitCode = await runCommand(args);
    // A run or a check leaves no work behind. Without this, Node first finishes a garbage collection and then frees the
    // whole cluster.
    if (['run', 'check'].includes(args.command) && process.stdout.writableLength + process.stderr.writableLength === 0)
      process.exit();
  };
  run().catch(crash);
}
