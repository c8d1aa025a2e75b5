// Entry point of the worker thread that reads manifests for the editor.
import { parentPort } from 'node:worker_threads';
import { createManifestServer, type ManifestRequest } from './manifest-server.ts';
import { workerDisk } from './worker-disk.node.ts';

if (parentPort === null) throw new Error('manifest-worker.ts runs as a worker thread');
const port = parentPort;
const answer = createManifestServer((message) => port.postMessage(message), workerDisk);
port.on('message', (request: ManifestRequest) => void answer(request));
