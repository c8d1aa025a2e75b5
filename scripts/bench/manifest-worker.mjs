// Runs the built manifest worker without VS Code, for the benchmarks of the editor.
import { once } from 'node:events';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { dist } from '../lib/paths.mjs';

/** `use` gets a function that sends one request at a time. */
export function withManifestWorker(use) {
  const worker = new Worker(path.join(dist, 'extension/manifest-worker.cjs'));
  const call = async (method, params) => {
    worker.postMessage({ id: 1, method, params });
    const [{ result, error }] = await once(worker, 'message');
    if (error !== undefined) throw new Error(error);
    return result;
  };
  return use(call).finally(() => worker.terminate());
}
