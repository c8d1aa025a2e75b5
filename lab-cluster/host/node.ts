// Entry point of the worker thread: runs a cluster, answers the messages of the parent thread, and can serve the cluster over HTTPS.
import { parentPort } from 'node:worker_threads';
import { LabHost } from './lab-host.ts';
import { createSecret, nodePlatform } from './node-platform.ts';
import type { LabRequest } from './protocol.ts';

if (parentPort === null) throw new Error('host/node.ts runs as a worker thread');
const port = parentPort;
const host = new LabHost((message) => port.postMessage(message), nodePlatform, {
  createSecret,
  serve: async (gateway, options) => {
    const { serveDirectory } = await import('../serve/serve-directory.ts');
    return serveDirectory(gateway, options);
  },
  openKept: async (request, report) => {
    const { openKeptFolder } = await import('../serve/kept-folder.ts');
    return openKeptFolder(request, report);
  },
  callLoopback: async (request, signal) => (await import('../serve/loopback-call.ts')).callLoopback(request, signal),
  userFiles: () => import('../serve/session-file.ts'),
  listen: async (options) => {
    const { listenLocally } = await import('../serve/local-port.ts');
    return listenLocally(options);
  },
});
port.on('message', (request: LabRequest) => void host.receive(request));
