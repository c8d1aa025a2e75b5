// The interface between the HTTPS server in serve/ and the cluster that it serves. The host implements `Gateway`, and
// the server sends its requests through it, so that neither imports the other.
import type { OpenCall } from '../components/etcd-api/call-types.ts';
import type {
  ApiRequest,
  ApiResponse,
  ClusterLink,
  RequestResult,
  SessionLink,
  SessionReceiver,
  StreamReceiver,
} from '../index.ts';

export type { RequestResult, SessionLink, SessionReceiver, StreamReceiver };

/** A POST to this path with the name of a method after it calls the method. No API server has the path. */
export const LAB_PATH = '/kubelab/v1/';
/** The lab methods that the command `kubelab` calls over HTTPS. */
export const SERVED_METHODS = [
  'why',
  'problemReport',
  'chooseFlow',
  'box',
  'packet',
  'setMachine',
  'setComponent',
  'setFault',
  'setTraffic',
  'runningTraffic',
  'changeControlPlane',
  'changeWorkers',
  'whatIfCommand',
  'saveSessionFile',
] as const;
export type ServedMethod = (typeof SERVED_METHODS)[number];

/** Here, requests without credentials are anonymous. */
export interface Gateway extends Omit<ClusterLink, 'handshake'> {
  /**
   * PEM certificate of the cluster's own authority. The server accepts its client certificates, in addition to those of
   * its own authority. Undefined while no cluster is running.
   */
  readonly signerCertificate: string | undefined;
  /**
   * Answers a request that is not sent to the API server. Returns `refusal`, or 401 or 403 if the API server would
   * reject the caller first. The request appears in the audit log.
   */
  reject(request: ApiRequest, refusal: ApiResponse): ApiResponse;
  readonly etcd: OpenCall;
  /** The processes of etcd's members. Empty while no cluster is running. */
  readonly etcdMembers: readonly string[];
  /** False if the member is down, paused, or cut off from the user's computer. */
  acceptsEtcdClients(member: string): boolean;
}

/** A port of 127.0.0.1 whose connections lead into the cluster. */
export interface LocalPort {
  readonly port: number;
  close(): void;
}

export interface LocalPortOptions {
  /** The ports to try, in this order. If other programs use all of them, the system chooses one. */
  readonly ports: readonly number[];
  /** More names under which browsers may use the port, in lower case. The set can grow while the port is open. */
  readonly hosts?: ReadonlySet<string>;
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
   * A name for the caller. A worker thread that was terminated leaves the directory locked, and a caller with the same
   * name can take over the lock.
   */
  readonly holder?: string;
}

/** Starts a server for a gateway. Browsers have no implementation, because they cannot listen on a port. */
export type Serve = (gateway: Gateway, options: ServeRequest) => Promise<Serving>;
