// The messages between the main thread of `kubelab serve` and the thread that runs its cluster.
import type { KubeconfigEntries } from '../user-kubeconfig.ts';

/** The `workerData` of the server's thread. */
export interface ServerOrder {
  /** The command line after `kubelab`. */
  readonly serve: readonly string[];
}

/** Something that the server removes when it ends. If it cannot, the main thread does that instead. */
export type Leftover =
  | { readonly type: 'folder'; readonly path: string }
  | { readonly type: 'kubeconfig'; readonly entries: KubeconfigEntries };

export type ServerMessage =
  | { readonly type: 'out' | 'err'; readonly line: string }
  | { readonly type: 'leftover'; readonly leftover: Leftover }
  /** The thread is ending, and is not stuck. */
  | { readonly type: 'heartbeat' };

export function isServerOrder(workerData: unknown): workerData is ServerOrder {
  return typeof workerData === 'object' && workerData !== null && 'serve' in workerData;
}
