// Runs the history of determinism.ts in a web worker, and posts its hash and length.
import { historyOf } from './determinism.ts';

const scope = globalThis as unknown as {
  onmessage: (event: { data: number }) => void;
  postMessage(value: unknown): void;
};
scope.onmessage = (event) => scope.postMessage(historyOf(event.data));
