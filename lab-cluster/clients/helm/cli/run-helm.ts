// The program `helm`: finds the command, parses its flags, runs it and prints its error.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { firstArgumentAt, suggestions } from '../../kubectl/cli/command.ts';
import { caught, fail } from '../../kubectl/cli/errors.ts';
import { parseFlags } from '../../kubectl/cli/flags.ts';
import type { ClusterLink } from '../../kubectl/cluster-link.ts';
import { useOwnKubeconfig } from '../../kubectl/config/kubeconfig.ts';
import { refuseIfAbsent } from '../commands/absent.ts';
import { helmCommands } from '../commands/registry.ts';
import { allFlags, checkArgumentCount, findHelmCommand, type HelmCommand } from './command.ts';
import { complete } from './completion.ts';
import { HelmContext } from './context.ts';
import { checkFlags, globalFlags, type GlobalFlags } from './flags.ts';
import { helmHelp } from './help.ts';

const root: HelmCommand = { name: 'helm', summary: 'helm installs charts, the packages of Kubernetes', subcommands: helmCommands };

export function* runHelm(process: Process, link: ClusterLink): Task<number> {
  try {
    return yield* runCommandLine(process, link, process.argv.slice(1).map(toText));
  } catch (thrown) {
    const error = caught(thrown);
    yield* process.complain(toBytes(`Error: ${error.message}\n`));
    return error.exitCode;
  }
}

export function runHelmOnNode(process: Process, link: ClusterLink): Task<number> {
  useOwnKubeconfig(process);
  return runHelm(process, link);
}

function* runCommandLine(process: Process, link: ClusterLink, words: readonly string[]): Task<number> {
  if (words[0] === '__complete') return yield* complete(process, link, root, words.slice(1));
  const found = findHelmCommand(root, words[0] === 'help' ? [...words.slice(1), '--help'] : words);
  const { command } = found;
  const typed = found.words[firstArgumentAt(globalFlags, found.words)];
  if (command === root && typed !== undefined) {
    refuseIfAbsent(typed);
    const meant = suggestions(root, typed).map((name) => `\t${name}\n`);
    fail(
      `unknown command "${typed}" for "helm"${meant.length === 0 ? '' : `\n\nDid you mean this?\n${meant.join('')}`}\nRun 'helm --help' for usage.`,
    );
  }
  const known = allFlags(command);
  const line = parseFlags(known, found.words);
  const ctx = new HelmContext(process, link, line.flags as GlobalFlags);
  if (ctx.globals.help || command.run === undefined) {
    yield* ctx.print(helmHelp(found));
    return 0;
  }
  yield* ctx.complain(checkFlags(known, line));
  checkArgumentCount(found, line.args.length);
  return (yield* command.run(ctx, line)) ?? 0;
}
