// What every protocol for sessions offers to the code that accepts connections.
import type { ServerMessage } from '../../../../index.ts';

export interface SessionServer {
  /** Sends a message of the cluster to the client. */
  take(message: ServerMessage): void;
  /** The cluster has ended the session. */
  end(): void;
}
