// The program `helm`.
import type { Task } from '../../../base/sim/sim.ts';
import { runCommandProgram } from '../../../unix/command-program.ts';
import type { Process } from '../../../unix/program.ts';
import type { ClusterLink } from '../../kubectl/cluster-link.ts';
import { useOwnKubeconfig } from '../../kubectl/config/kubeconfig.ts';
import { helmCommands } from '../commands/registry.ts';
import { offersFor } from './completion.ts';
import { HelmContext } from './context.ts';
import { globalFlags, type GlobalFlags } from './flags.ts';
import { helmGaps } from './gaps.ts';

export function runHelm(process: Process, link: ClusterLink): Task<number> {
  return runCommandProgram<HelmContext>(process, {
    root: {
      name: 'helm',
      summary: 'helm installs charts, the packages of Kubernetes',
      sharedFlags: globalFlags,
      subcommands: helmCommands,
    },
    gaps: helmGaps,
    createContext: ({ flags }) => new HelmContext(process, link, flags as GlobalFlags),
    complete: (word) => offersFor(process, link, word),
  });
}

export function runHelmOnNode(process: Process, link: ClusterLink): Task<number> {
  useOwnKubeconfig(process);
  return runHelm(process, link);
}
