// The programs `minikube` and `kind` of the simulated shell. Their code loads on first use.
import { defineTool, type Tool } from '../../../unix/tool.ts';
import type { ComputerLink } from '../computer-link.ts';
import type { ComputerNetwork } from '../computer-network.ts';
import { terminalOf } from '../live-terminal.ts';
import { loadLocalClusters } from '../local-clusters/load-local-clusters.ts';

export function createLocalClusterTools(link: ComputerLink): readonly Tool[] {
  return (['minikube', 'kind'] as const).map((name) =>
    defineTool({
      names: [name],
      folder: '/usr/local/bin',
      run: (process) =>
        loadLocalClusters()[name]({
          process,
          link,
          terminal: terminalOf(process),
          network: process.system.network as ComputerNetwork,
        }),
    }),
  );
}
