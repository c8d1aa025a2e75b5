// Makes `kubectl top` wait in a new cluster. Tutorials assume that its metrics server is ready, but its first probe
// waits 20 seconds.
// Simplified: the real kubectl fails at once.
import type { Pod } from '../../api/core/pod/types.ts';
import { firstArgumentAt } from '../../base/text/commands/tree.ts';
import { globalFlags } from '../../clients/kubectl/cli/global-flags.ts';
import type { Tool } from '../../unix/tool.ts';
import { type ComputerLink, machinesOf } from './computer-link.ts';

/** In an older cluster, a server that is not ready has a real problem. */
const NEW_CLUSTER_US = 45_000_000;
/** The prompt can come before the pods of the add-ons exist. */
const FIRST_PODS_US = 3_000_000;
const POLL_MS = 1000;

export function waitingForFirstMetrics(kubectl: Tool, link: ComputerLink): Tool {
  // A script that only builds a starting state does not wait.
  if (link.passTime === undefined) return kubectl;
  return {
    ...kubectl,
    *run(process) {
      const words = process.argv.slice(1);
      const needsMetrics =
        words[firstArgumentAt(globalFlags, words)] === 'top' && !words.includes('-h') && !words.includes('--help');
      if (!needsMetrics) return yield* kubectl.run(process);
      while (isYoungerThan(link, FIRST_PODS_US) && !isServerStarting(link)) yield* process.sleep(POLL_MS);
      if (isServerStarting(link)) {
        yield* process.complain(
          'kubelab: waiting for the metrics server, which needs about half a minute in a new cluster ...\n',
        );
        while (isServerStarting(link)) yield* process.sleep(POLL_MS);
        // The API server must notice the new endpoint.
        yield* process.sleep(POLL_MS);
      }
      return yield* kubectl.run(process);
    },
  };
}

function isYoungerThan(link: ComputerLink, us: number): boolean {
  return machinesOf(link) !== undefined && link.cluster.nowUs < us;
}

function isServerStarting(link: ComputerLink): boolean {
  if (!isYoungerThan(link, NEW_CLUSTER_US)) return false;
  const pods = link.cluster.parts.store
    .listAt<Pod>('pods')
    .filter(({ metadata }) => metadata.labels?.['k8s-app'] === 'metrics-server');
  return pods.length > 0 && !pods.some(({ status }) => status.containerStatuses?.[0]?.ready === true);
}
