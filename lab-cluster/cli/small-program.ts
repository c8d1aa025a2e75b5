// The program for `kubelab check` and `kubelab help`. They need no cluster, and loading the simulator would take longer
// than their work.
import { handleOutputFailures } from '../host/node/output-failures.ts';
import { terminalOutput } from '../host/node/terminal-output.ts';
import type { Arguments } from './arguments.ts';
import { runCheck } from './check-cluster.ts';
import { showManual } from './help.ts';
import { referringOutput } from './help-references.ts';
import { isAboutUsage, printUsage } from './print-usage.ts';
import { runWords } from './run-words.ts';

/** `words` follow `kubelab` on the command line. */
export function main(words: readonly string[]): void {
  handleOutputFailures();
  runWords(words, terminalOutput, runSmallCommand);
}

function runSmallCommand(args: Arguments): number | Promise<number> {
  const output = referringOutput(terminalOutput);
  if (isAboutUsage(args)) return printUsage(args, output);
  if (args.command === 'check') return runCheck(args, output);
  if (args.command === 'manual') return showManual(args.query, output);
  throw new Error(`the small program has no command "${args.command}"`);
}
