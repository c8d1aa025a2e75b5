// The interface between the HTTPS server in serve/ and the cluster that it serves. The host implements `Gateway`, and the server sends
// its requests through it, so that neither imports the other.
import type { ApiRequest, ApiResponse, ClientMessage, NetFault, ServerMessage, StreamFrame } from '../index.ts';

/** The response, or the fault of the simulated network if none arrived. */
export type RequestResult = ApiResponse | NetFault;

/** A POST to this path with the name of a method after it calls the method. No API server has the path. */
export const LAB_PATH = '/kubelab/v1/';
/** The lab methods that the command `kubelab` calls over HTTPS. */
export const SERVED_METHODS = ['why', 'packet', 'setMachine'] as const;
export type ServedMethod = (typeof SERVED_METHODS)[number];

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

export interface Gateway {
  /**
   * PEM certificate of the cluster's own authority. The server accepts its client certificates, in addition to those of its own
   * authority. Undefined while no cluster is running.
   */
  readonly signerCertificate: string | undefined;
  /** The date in the cluster, in milliseconds since 1970. The expiry of those client certificates is checked against it. */
  readonly dateMs: number;
  /** Sends a request. It cannot be cancelled. */
  send(request: ApiRequest, done: (result: RequestResult) => void): void;
  /**
   * Answers a request that is not sent to the API server. Returns `refusal`, or 401 or 403 if the API server would reject the caller
   * first. The request appears in the audit log.
   */
  reject(request: ApiRequest, refusal: ApiResponse): ApiResponse;
  /** Sends a request that may open a stream. The returned function closes the stream. */
  open(request: ApiRequest, receiver: StreamReceiver): () => void;
  /** Sends a request for exec, attach or port-forward, which opens a session. */
  connect(request: ApiRequest, receiver: SessionReceiver): SessionLink;
}

/** A port of 127.0.0.1 whose connections lead into the cluster. */
export interface LocalPort {
  readonly port: number;
  close(): void;
}

export interface LocalPortOptions {
  /** The ports to try, in this order. If other programs use all of them, the system chooses one. */
  readonly ports: readonly number[];
  /** Opens a session for one connection, which uses the stream `CONNECTION_STREAM`. */
  readonly connect: (receiver: SessionReceiver) => SessionLink;
  /** Called with the reason when a connection fails. */
  readonly onProblem: (problem: string) => void;
}

/** Listens on a port of this computer. Browsers have no implementation. */
export type ListenLocally = (options: LocalPortOptions) => Promise<LocalPort>;

/** A running HTTPS server. */
export interface Serving {
  /** PEM certificate of the authority that signed the server's certificate. */
  readonly authority: string;
  /** The URL of the server. */
  readonly server: string;
  /** The path of the kubeconfig file. */
  readonly kubeconfig: string;
  /** Call this with false while the API server is down: the server then closes all connections and refuses new ones. */
  setOpen(open: boolean): void;
  close(): Promise<void>;
}

export interface ServeRequest {
  /** 0 or undefined: any free port. */
  readonly port?: number;
  /** The directory for the certificates and the kubeconfig. */
  readonly dir: string;
  /**
   * A name for the caller. A worker thread that was terminated leaves the directory locked, and a caller with the same name can take
   * over the lock.
   */
  readonly holder?: string;
}

/** Starts a server for a gateway. Browsers have no implementation, because they cannot listen on a port. */
export type Serve = (gateway: Gateway, options: ServeRequest) => Promise<Serving>;
