// Replays the session files of a message in a web worker, and answers with their fingerprints.
import { replayAll } from './replay-all.ts';

const scope = globalThis as unknown as {
  onmessage: (event: { data: string[] }) => void;
  postMessage(message: unknown): void;
};
scope.onmessage = ({ data }) => {
  replayAll(data).then(
    (fingerprints) => scope.postMessage(fingerprints),
    (error: unknown) => scope.postMessage([String(error)]),
  );
};
