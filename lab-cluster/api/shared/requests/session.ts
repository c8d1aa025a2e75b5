// The messages of a session: byte streams between a client and the processes of a pod, for exec, attach and
// port-forward. They are plain values, and no part of them depends on how the client is connected.
import type { Status } from '../errors/status.ts';

/**
 * Data of programs: each character is one byte, from 0 to 255. Text is UTF-8 in this form. Such strings need one byte
 * for each character, and logged inputs cannot change.
 */
export type Bytes = string;

/** The streams of exec and attach. For port-forward, the client gives each connection a new number. */
export const STDIN = 0;
export const STDOUT = 1;
export const STDERR = 2;

/** The stream of a session that has only one connection. */
export const CONNECTION_STREAM = 1;

/** A sender may send this many bytes of a stream before the receiver has taken them. */
export const STREAM_WINDOW_BYTES = 256 * 1024;

/** Both sides send these. */
export type StreamMessage =
  | { readonly type: 'data'; readonly stream: number; readonly bytes: Bytes }
  /** The sender sends no more data on this stream. */
  | { readonly type: 'end'; readonly stream: number }
  /**
   * The sender of this message has taken `count` more bytes of the stream, so the other side may send as many again.
   */
  | { readonly type: 'taken'; readonly stream: number; readonly count: number };

export type ClientMessage =
  | StreamMessage
  | { readonly type: 'resize'; readonly columns: number; readonly rows: number }
  /** Opens a connection to a port of the pod. */
  | { readonly type: 'connect'; readonly stream: number; readonly port: number }
  /** Closes a connection in both directions. */
  | { readonly type: 'abort'; readonly stream: number };

export type ServerMessage =
  | StreamMessage
  /** A connection to a port failed or broke. */
  | { readonly type: 'failed'; readonly stream: number; readonly message: string }
  /** The command has ended, and all its output was sent. */
  | { readonly type: 'exit'; readonly status: SessionStatus };

/** A Status without the fields that upstream leaves out here. */
export type SessionStatus = Omit<Status, 'kind' | 'apiVersion' | 'code'> & Partial<Pick<Status, 'code'>>;
