// Starts the worker of the first cluster while the extension still loads, so that both compile their code at the same
// time.
import { startWebWorker, webWorkerSettings } from '../../host/web-worker.ts';
import { shippedFiles } from '../files/shipped-files.ts';

/**
 * Returns the function with which the extension starts workers. Its first worker for a cluster is the one that waits
 * here.
 */
export function startFirstWorker({ keepsClusters }: { readonly keepsClusters: boolean }): typeof startWebWorker {
  const files = shippedFiles();
  webWorkerSettings.gzipUrlOf = (path) => files.gzipUrlOf(path);
  webWorkerSettings.keepsClusters = keepsClusters;
  let isWaiting = true;
  const owner = {
    message: (_message: unknown): void => undefined,
    error: (_text: string): void => void (isWaiting = false),
  };
  const first = startWebWorker('cluster', 'The cluster', (path) => files.read(path), owner, { warmsUp: true });
  return (kind, name, read, listener, data) => {
    if (kind !== 'cluster' || !isWaiting) return startWebWorker(kind, name, read, listener, data);
    isWaiting = false;
    Object.assign(owner, listener);
    return first;
  };
}
