// How a program on the user's computer reaches the API server. Requests without credentials are those of the cluster's
// administrator.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Container } from '../../api/core/pod/spec/container.ts';
import type { Release } from '../../api/shared/releases/release.ts';
import type { ApiRequest, ApiResponse, StreamFrame } from '../../api/shared/requests/request.ts';
import type { ClientMessage, ServerMessage } from '../../api/shared/requests/session.ts';
import type { NetFault, Task } from '../../base/sim/sim.ts';
import type { Checked } from '../../components/client/credentials/certificate-files.ts';
import type { Connected } from '../../components/client/credentials/handshake.ts';
import type { Credentials } from '../../components/client/credentials/kubeconfig.ts';
import type { ActionMark } from '../../api/shared/requests/action-mark.ts';
import type { Process } from '../../unix/program.ts';

/** The response, or the fault of the simulated network if none arrived. */
export type RequestResult = ApiResponse | NetFault;

export interface StreamReceiver {
  /** Called first. If the response has a body or a code other than 200, it is not a stream, and `end` follows. */
  opened(result: RequestResult): void;
  frame(frame: StreamFrame): void;
  /** Called once, at the end: the API server ended the stream, or the cluster was rewound, replaced or stopped. */
  end(): void;
}

export interface SessionReceiver {
  /** Called first. The session is open if the response has the code 101. Otherwise `end` follows. */
  opened(result: RequestResult): void;
  message(message: ServerMessage): void;
  /** Called once, at the end. */
  end(): void;
}

/** The client's end of a session. */
export interface SessionLink {
  send(messages: readonly ClientMessage[]): void;
  close(): void;
}

export interface RealForward {
  /** Opens a port-forward session. */
  readonly request: ApiRequest;
  readonly local: number;
  readonly remote: number;
}

export interface ClusterLink {
  /** The date in the cluster, in milliseconds since 1970. */
  readonly dateMs: number;
  /** For a client in a pod: why it cannot connect to the server of its configuration, in Go's words or as `refused`. */
  dial?(server: string): Task<string | undefined>;
  /** Checks address and certificates as a TLS connection would. Undefined while no cluster runs. */
  handshake(credentials: Credentials): Checked<Connected> | undefined;
  /** The link that this one wraps. Both share one discovery cache, so a wrapper causes no extra requests. */
  readonly wrapped?: ClusterLink;
  /** Whether a placeholder runs in place of the image's program. */
  isUnknownImage?(image: string): boolean;
  /** Returns a line, if the container's simulated server skips some of its options. */
  noteOnServer?(container: Container, pod: Pod): string | undefined;
  /** The release of the kubectl at this end. The default is the oldest. */
  readonly release?: Release | undefined;
  /**
   * Reports a command that ends with an error of its own, or has nothing to change. Only the user's computer has it.
   */
  endAction?(end: { readonly mark: ActionMark; readonly error?: string }): void;
  /** Reports that an object of this file or overlay is stored. `namespace` is for the objects that name none. */
  noteApplied?(process: Process, source: string, namespace: string): void;
  /** Sends a request. It cannot be cancelled. */
  send(request: ApiRequest, done: (result: RequestResult) => void): void;
  /** Sends a request that may open a stream. The returned function closes the stream. */
  open(request: ApiRequest, receiver: StreamReceiver): () => void;
  /** Sends a request for exec, attach or port-forward, which opens a session. */
  connect(request: ApiRequest, receiver: SessionReceiver): SessionLink;
  /**
   * Also forwards a port of the real computer, if the link can. `opened` gets its number. The returned function closes
   * it.
   */
  forwardRealPort?(forward: RealForward, opened: (port: number) => void): () => void;
}
