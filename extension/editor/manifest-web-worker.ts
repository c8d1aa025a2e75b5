// Entry point of the web worker that reads manifests for the editor.
import { createWebManifestServer } from './manifest-web-server.ts';

const scope = globalThis as unknown as {
  postMessage(message: unknown): void;
  onmessage(event: { readonly data: unknown }): void;
};
const receive = createWebManifestServer((message) => scope.postMessage(message));
scope.onmessage = ({ data }) => receive(data);
