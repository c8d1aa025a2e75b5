// The program `kubectl` of the user's computer: finds the command, parses its flags, runs it and prints its error.
import { loadPreferences } from './config/preferences.ts';
import { expandAlias, findPreferredCommand } from './config/apply-preferences.ts';
import { BASE_RELEASE, type Release } from '../../api/shared/releases/release.ts';
import type { Task } from '../../base/sim/sim.ts';
import { completionText } from '../../base/text/commands/completion.ts';
import { suggestedCommands, unknownCommandText } from '../../base/text/commands/suggestions.ts';
import { type CommandTree, type FoundCommand, rejectGaps, withHelpFlag } from '../../base/text/commands/tree.ts';
import { type CommandLine, parseFlags } from '../../base/text/commands/typed-flags.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import type { Process } from '../../unix/program.ts';
import { defineTool, type Tool } from '../../unix/tool.ts';
import type { Command } from './cli/command.ts';
import { offersFor } from './cli/completion.ts';
import { Context } from './cli/context.ts';
import { caught, errorOutput, fail } from './cli/errors.ts';
import { readNamedInput } from './cli/files.ts';
import { flagsIn } from './cli/flags.ts';
import { kubectlGaps } from './cli/gaps.ts';
import { globalFlags, type GlobalFlags } from './cli/global-flags.ts';
import { helpText } from './cli/help.ts';
import { runPlugin } from './cli/plugins.ts';
import type { ClusterLink } from './cluster-link.ts';
import { completionFiles } from './commands/completion.ts';
import { commands } from './commands/registry.ts';
import { initialKubeconfig } from './config/kubeconfig.ts';
import { TypedAction } from './cli/typed-action.ts';

export function createKubectl(link: ClusterLink): Tool {
  return defineTool({
    names: ['kubectl'],
    folder: '/usr/local/bin',
    files: { '/root/.kube/config': initialKubeconfig, ...completionFiles },
    *run(process) {
      const words = process.argv.slice(1).map(toText);
      const action = new TypedAction(link, process.pid, words);
      try {
        return yield* runCommandLine(process, link, words, action);
      } catch (thrown) {
        const error = caught(thrown);
        action.fail(errorOutput(error));
        yield* process.complain(toBytes(errorOutput(error)));
        return error.exitCode;
      }
    },
  });
}

function* runCommandLine(
  process: Process,
  link: ClusterLink,
  words: readonly string[],
  action: TypedAction,
): Task<number> {
  const { release = BASE_RELEASE } = link;
  const tree = treeOf(release);
  const { root } = tree;
  const preferences = yield* loadPreferences(process, words, release);
  if (words[0] === '__complete') {
    const typed = [...expandAlias(preferences, root, words.slice(1, -1)).words, ...words.slice(1).slice(-1)];
    yield* process.print(toBytes(yield* completionText(tree, typed, (word) => offersFor(process, link, word))));
    return 0;
  }
  const found = yield* findPreferredCommand(process, preferences, tree, withHelpFlag(words));
  const { command, path } = found;
  action.noteCommand(path, found.words);
  if (found.argument !== undefined && (command === root || path === 'kubectl create'))
    yield* runPlugin(process, words, found.argument);
  rejectGaps(tree, found);
  if (command === root && found.argument !== undefined) {
    const note = `kubelab: if ${found.argument} is a plugin of kubectl, it is not simulated. Check the spelling, or skip this step.`;
    const text = unknownCommandText(found, synonymsIn(release));
    const typed = found.argument;
    // kubectl also suggests distant commands for short names of plugins, such as `ctx`.
    const isNear = (name: string): boolean =>
      name.startsWith(typed.slice(0, 2)) && Math.abs(name.length - typed.length) <= 1;
    const isTypo = suggestedCommands(found, synonymsIn(release)).some(isNear);
    fail(isTypo ? text.trimEnd() : `${text.trimEnd()}\n${note}`);
  }
  const line = parseCommandLine(tree, found);
  action.noteLine(line);
  const ctx = new Context(process, link, globalsOf(command, line), path, action);
  if (ctx.globals.help || command.run === undefined) {
    if (!ctx.globals.help && line.args.length > 0) throw ctx.usageError(`unknown command "${line.args.join(' ')}"`);
    yield* ctx.print(helpText(command, path, release));
    return ctx.globals.help || command === root ? 0 : 1;
  }
  yield* readNamedInput(process);
  const exitCode = (yield* command.run(ctx, line)) ?? 0;
  const { size } = ctx.warnings;
  if (ctx.globals['warnings-as-errors'] && size > 0) fail(`${size} warning${size === 1 ? '' : 's'} received`);
  action.succeed();
  return exitCode;
}

function treeOf(release: Release): CommandTree<Command> {
  const subcommands = commands.filter(({ isIn }) => isIn?.(release) !== false);
  return {
    root: {
      name: 'kubectl',
      summary: 'kubectl controls the Kubernetes cluster manager',
      sharedFlags: globalFlags,
      subcommands,
    },
    gaps: kubectlGaps,
    acceptsUnderscores: true,
    adjustFlags: (flags) => flagsIn(release, flags),
  };
}

function synonymsIn(release: Release): Readonly<Record<string, readonly string[]>> {
  return release.has('DockerCommandSuggestions')
    ? { get: ['list', 'ls'], delete: ['rm', 'remove'], describe: ['inspect'], top: ['stats'] }
    : { get: ['list', 'ps'], wait: ['list', 'ps'], delete: ['rm'] };
}

/** A flag that the release lacks has its default. */
function parseCommandLine(
  tree: CommandTree<Command>,
  { command, path, words, flags }: FoundCommand<Command>,
): CommandLine {
  try {
    const line = parseFlags(flags, words, tree);
    return { ...line, flags: { ...parseFlags(command.flags ?? {}, []).flags, ...line.flags } };
  } catch (error) {
    return fail(`${caught(error).message}\nSee '${path} --help' for usage.`);
  }
}

/** A global flag keeps its default if the command has a flag of the same name. */
function globalsOf(command: Command, { flags }: CommandLine): GlobalFlags {
  const inherited = Object.entries(flags).filter(([name]) => command.flags?.[name] === undefined);
  return { ...parseFlags(globalFlags, []).flags, ...Object.fromEntries(inherited) };
}
