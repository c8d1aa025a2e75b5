// The program `kubectl` of the user's computer: finds the command, parses its flags, runs it and prints its error.
import type { Task } from '../../base/sim/sim.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import type { Process } from '../../unix/program.ts';
import { defineTool, type Tool } from '../../unix/tool.ts';
import { type Command, findCommand, firstArgumentAt, flagsOf, type FoundCommand, suggestions } from './cli/command.ts';
import { completionText } from './cli/completion.ts';
import { Context } from './cli/context.ts';
import { caught, errorOutput, fail } from './cli/errors.ts';
import { type CommandLine, parseFlags } from './cli/flags.ts';
import { globalFlags, type GlobalFlags } from './cli/global-flags.ts';
import { helpText } from './cli/help.ts';
import type { ClusterLink } from './cluster-link.ts';
import { commands } from './commands/registry.ts';
import { initialKubeconfig } from './config/kubeconfig.ts';

const root: Command = { name: 'kubectl', summary: 'kubectl controls the Kubernetes cluster manager', subcommands: commands };

export function createKubectl(link: ClusterLink): Tool {
  return defineTool({
    names: ['kubectl'],
    folder: '/usr/local/bin',
    files: { '/root/.kube/config': initialKubeconfig },
    *run(process) {
      try {
        return yield* runCommandLine(process, link, process.argv.slice(1).map(toText));
      } catch (thrown) {
        const error = caught(thrown);
        yield* process.complain(toBytes(errorOutput(error)));
        return error.exitCode;
      }
    },
  });
}

function* runCommandLine(process: Process, link: ClusterLink, words: readonly string[]): Task<number> {
  if (words[0] === '__complete') {
    yield* process.print(toBytes(yield* completionText(process, link, root, words.slice(1))));
    return 0;
  }
  const found = findCommand(root, words[0] === 'help' ? [...words.slice(1), '--help'] : words);
  const { command, path } = found;
  const typed = found.words[firstArgumentAt(globalFlags, found.words)];
  if (command === root && typed !== undefined) {
    const meant = suggestions(root, typed).map((name) => `\t${name}\n`);
    fail(`unknown command "${typed}" for "kubectl"${meant.length === 0 ? '' : `\n\nDid you mean this?\n${meant.join('')}`}`);
  }
  const line = parseCommandLine(found);
  const ctx = new Context(process, link, globalsOf(command, line), path);
  if (ctx.globals.help || command.run === undefined) {
    if (!ctx.globals.help && line.args.length > 0) throw ctx.usageError(`unknown command "${line.args.join(' ')}"`);
    yield* ctx.print(helpText(command, path));
    return ctx.globals.help || command === root ? 0 : 1;
  }
  const exitCode = (yield* command.run(ctx, line)) ?? 0;
  const { size } = ctx.warnings;
  if (ctx.globals['warnings-as-errors'] && size > 0) fail(`${size} warning${size === 1 ? '' : 's'} received`);
  return exitCode;
}

function parseCommandLine({ command, path, words }: FoundCommand): CommandLine {
  try {
    return parseFlags(flagsOf(command), words);
  } catch (error) {
    return fail(`${caught(error).message}\nSee '${path} --help' for usage.`);
  }
}

/** A global flag keeps its default if the command has a flag of the same name. */
function globalsOf(command: Command, { flags }: CommandLine): GlobalFlags {
  const inherited = Object.entries(flags).filter(([name]) => command.flags?.[name] === undefined);
  return { ...parseFlags(globalFlags, []).flags, ...Object.fromEntries(inherited) };
}
