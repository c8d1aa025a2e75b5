// The request of an API server for a session with a pod's processes, and the kubelet's answer. Messages of the session
// follow.
// Models the paths exec, attach and portForward of pkg/kubelet/server.

/** How a client uses the standard streams of a process. */
export interface StandardStreams {
  readonly stdin: boolean;
  /** With a terminal, standard output and error are one stream. */
  readonly tty: boolean;
}

export type SessionTarget =
  | ({ readonly path: 'exec'; readonly container: string; readonly command: readonly string[] } & StandardStreams)
  | ({ readonly path: 'attach'; readonly container: string } & StandardStreams)
  | { readonly path: 'portForward' };

export type KubeletSessionRequest = SessionTarget & { readonly namespace: string; readonly pod: string };

/** The session is open if the code is 101. */
export interface KubeletSessionAnswer {
  readonly code: number;
  /** The error message. Empty if the session is open. */
  readonly text: string;
}
