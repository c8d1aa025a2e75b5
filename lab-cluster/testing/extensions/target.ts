// The cluster to which a recording is replayed, together with the servers that it calls.
import type { Headers, HookCall, RecordedRequest } from './recording.ts';

/** A new controller manager waits for the lease of the old one. */
export const TAKEOVER_MS = 20_000;

/** Header names are in lower case. */
export interface Answer {
  /** 0 if the server closed the connection. */
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
}

export interface ClosedWatch extends Answer {
  readonly closedAtMs: number;
}

export interface KubectlResult {
  readonly exit: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Target {
  /** The ports of the webhook server and the aggregated server on 127.0.0.1, and their authority as a `caBundle`. */
  readonly servers: { readonly hooksPort: number; readonly aggregatedPort: number; readonly caBundle: string };
  /** All calls that these servers have received. */
  readonly calls: readonly HookCall[];
  /** The day in the cluster. */
  readonly day: string;
  send(request: RecordedRequest): Promise<Answer>;
  /** Opens a watch. The returned function waits until the server ends it. */
  watch(request: RecordedRequest): () => Promise<ClosedWatch>;
  kubectl(words: readonly string[], stdin: string): Promise<KubectlResult>;
  wait(ms: number): Promise<void>;
  /** Halts the controller manager, or starts it again. */
  setControllers(state: 'halted' | 'running'): Promise<void>;
  close(): Promise<void>;
}

export function bodyText({ body }: RecordedRequest): string {
  if (body === undefined) return '';
  return typeof body === 'string' ? body : JSON.stringify(body);
}
