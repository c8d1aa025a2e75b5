// The program of the worker thread: runs a cluster, answers the messages of the parent thread, and can serve the
// cluster over HTTPS.
import { getHeapStatistics } from 'node:v8';
import { parentPort, workerData } from 'node:worker_threads';
import { diskFiles } from '../../manifests/sources/disk-files.node.ts';
import { LabHost } from '../lab-host.ts';
import { createSecret, nodePlatform } from './platform.ts';
import type { LabRequest } from '../protocol.ts';
import { startWarmUp } from '../warm-up.ts';

if (parentPort === null) throw new Error('host/node/worker.ts runs as a worker thread');
const port = parentPort;
const host = new LabHost((message) => port.postMessage(message), nodePlatform, {
  createSecret,
  keepsSpares: true,
  isMemoryScarce() {
    const heap = getHeapStatistics();
    return heap.used_heap_size > heap.heap_size_limit / 4;
  },
  serve: async (gateway, options) => {
    const { serveDirectory } = await import('./https/serve-directory.ts');
    return serveDirectory(gateway, options);
  },
  openSaved: async (request, report) => {
    const { openSavedFolder } = await import('./disk/saved-folder.ts');
    return openSavedFolder(request, report);
  },
  callLoopback: async (request, signal) => (await import('./ports/loopback-call.ts')).callLoopback(request, signal),
  diskFiles,
  git: async () => (await import('../../manifests/sources/git/git-reader.node.ts')).gitReader,
  userFiles: () => import('./disk/session-file.ts'),
  listen: async (options) => {
    const { listenLocally } = await import('./ports/local-port.ts');
    return listenLocally(options);
  },
});
port.on('message', (request: LabRequest) => void host.receive(request));
if ((workerData as { readonly warmsUp?: boolean } | undefined)?.warmsUp === true)
  port.on('message', startWarmUp(nodePlatform));
