// What kubectx, kubens and stern share: they are programs of their own, with kubectl's kubeconfig and connection.
import type { Task } from '../../../base/sim/sim.ts';
import type { Offers } from '../../../base/text/commands/completion.ts';
import type { Gap } from '../../../base/text/commands/gaps.ts';
import { type CommandLine, parseFlags } from '../../../base/text/commands/typed-flags.ts';
import { commandDefiner, type ProgramCommand, runCommandProgram } from '../../../unix/command-program.ts';
import { defineTool, type Tool } from '../../../unix/tool.ts';
import { Context } from '../cli/context.ts';
import { globalFlags } from '../cli/global-flags.ts';
import type { ClusterLink } from '../cluster-link.ts';

export interface Companion {
  readonly root: ProgramCommand<Context>;
  readonly gaps?: readonly Gap[];
  readonly errorPrefix?: string;
  /** What the terminal offers for an argument, or for the value of `flag`. */
  readonly offers: (ctx: Context, flag: string | undefined) => Task<Offers>;
}

export const defineRoot = commandDefiner<Context>();

export function createCompanion(link: ClusterLink, companion: Companion): Tool {
  const { name } = companion.root;
  return defineTool({
    names: [name],
    folder: '/usr/local/bin',
    run(process) {
      const createContext = ({ flags }: CommandLine, more = {}): Context =>
        new Context(process, link, { ...parseFlags(globalFlags, []).flags, ...flags, ...more }, name);
      return runCommandProgram(process, {
        ...companion,
        createContext,
        // The terminal must not hang if the server does not answer.
        complete: ({ line, flag }) => companion.offers(createContext(line, { 'request-timeout': '5s' }), flag),
      });
    },
  });
}
