// kubectl as a program of a container: without a kubeconfig it uses the pod's service account, and it connects through
// the pod's network.
import type { Task } from '../../base/sim/sim.ts';
import { parseUrl } from '../../unix/http/url.ts';
import type { Process } from '../../unix/program.ts';
import { withDeadline } from '../../unix/sockets/deadline.ts';
import { openConnection } from '../../unix/sockets/descriptors.ts';
import { resolveHost } from '../../unix/sockets/resolver.ts';
import type { ClusterLink } from './cluster-link.ts';
import { useOwnKubeconfig } from './config/kubeconfig.ts';
import { createKubectl } from './kubectl.ts';

const DIAL_TIMEOUT_MS = 30_000;
const API_SERVER_PORT = 6443;

/** On a node it is the same program, but the handshake alone finds the server. */
export function runKubectlInPod(process: Process, link: ClusterLink, place: 'pod' | 'node' = 'pod'): Task<number> {
  useOwnKubeconfig(process);
  if (place === 'node') return createKubectl(link).run(process);
  const reached = new Set<string>();
  const dial = function* (server: string): Task<string | undefined> {
    const problem = reached.has(server) ? undefined : yield* dialProblem(process, server);
    if (problem === undefined) reached.add(server);
    return problem;
  };
  return createKubectl(Object.create(link, { dial: { value: dial } }) as ClusterLink).run(process);
}

/**
 * Simplified: only the first connection to a server passes the pod's network. The requests then travel like those of a
 * component.
 */
function* dialProblem(process: Process, server: string): Task<string | undefined> {
  const url = parseUrl(server);
  if (url === undefined) return 'refused';
  const found = yield* resolveHost(process, url.host);
  if (!found.ok) return `dial tcp: lookup ${url.host}: no such host`;
  const opened = yield* withDeadline(process.system, DIAL_TIMEOUT_MS, openConnection(process, found.address, url.port));
  if (opened?.ok !== true)
    return opened?.error === 'ECONNREFUSED' ? 'refused' : `dial tcp ${found.address}:${url.port}: i/o timeout`;
  opened.value.close();
  const isApiServer =
    found.address === process.environment.get('KUBERNETES_SERVICE_HOST') || url.port === API_SERVER_PORT;
  return isApiServer
    ? undefined
    : `${url.host}:${url.port} is not the API server of this cluster, and kubelab simulates no other`;
}
