// Answers a command line that needs no work: it asks for help or for the version, or it has a mistake.
import { describeBuild, RELEASE } from '../base/release.ts';
import type { Output } from '../host/node/terminal-output.ts';
import type { Arguments } from './arguments.ts';

type UsageArguments = Extract<Arguments, { readonly command: 'help' | 'version' | 'wrong' }>;

export function isAboutUsage(args: Arguments): args is UsageArguments {
  return ['help', 'version', 'wrong'].includes(args.command);
}

/** Returns the exit code. */
export function printUsage(args: UsageArguments, output: Output): number {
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
  }
}
