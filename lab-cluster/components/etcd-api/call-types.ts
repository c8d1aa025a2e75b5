// A call of etcd's API, as plain data. Requests and responses are protobuf, as in gRPC.
import type { Bytes, Method } from './messages.ts';

export interface CallStart {
  /** The process of the member: `etcd-0`. */
  readonly member: string;
  readonly method: Method;
  /** Absent if the method takes a stream of requests. */
  readonly request?: Bytes;
  /** A member without a leader fails the call at once. */
  readonly requireLeader?: boolean;
}

/**
 * What a client does later: it sends a request on a stream, says that it sends no more, or confirms that it has read
 * responses. A watch waits while too many responses are not confirmed.
 */
export type CallStep = { readonly request: Bytes } | { readonly isLast: true } | { readonly takenBytes: number };

/** A status of gRPC. The code 0 is success. */
export interface RpcStatus {
  readonly code: number;
  readonly message: string;
}

/** The last event of a call is its status. */
export type CallEvent = { readonly response: Bytes } | { readonly status: RpcStatus };

export interface EtcdCall {
  send(step: CallStep): void;
  /** No event follows. */
  close(): void;
}

export type OpenCall = (start: CallStart, receive: (event: CallEvent) => void) => EtcdCall;

export const CODES = {
  OK: 0,
  Canceled: 1,
  Unknown: 2,
  InvalidArgument: 3,
  DeadlineExceeded: 4,
  NotFound: 5,
  ResourceExhausted: 8,
  FailedPrecondition: 9,
  OutOfRange: 11,
  Unimplemented: 12,
  Internal: 13,
  Unavailable: 14,
  DataLoss: 15,
} as const;

/** --max-request-bytes. */
export const MAX_REQUEST_BYTES = 1.5 * 1024 * 1024;
/** A client confirms responses when it has read this much. */
export const CONFIRM_BYTES = 1024 * 1024;
export const TOO_MANY_REQUESTS: RpcStatus = { code: CODES.ResourceExhausted, message: 'etcdserver: too many requests' };
export const STOPPED: RpcStatus = { code: CODES.Unavailable, message: 'etcdserver: server stopped' };
