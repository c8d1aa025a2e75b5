// Limits of the HTTPS server for its clients.
export const LIMITS = {
  /** Models MaxRequestBodyBytes of apiserver/pkg/server/config.go. */
  bodyBytes: 3 * 1024 * 1024,
  /** Headers over HTTP/1.1, including the first line. Longer ones get 431. Models DefaultMaxHeaderBytes of net/http. */
  headerBytes: 1024 * 1024,
  /**
   * Headers over HTTP/2. Longer ones get 431. Simplified: a real API server reads 1 MiB here as well. Node closes the
   * connection after nine frames of 16 KiB, or if a single header exceeds 64 KiB.
   */
  http2HeaderBytes: 128 * 1024,
  /** When there are more, the connection that was idle for longest is closed. */
  connections: 2_000,
  watches: 2_000,
  /** Open sessions of exec, attach and port-forward. */
  sessions: 1_000,
  /** Time without traffic after which a session is closed. Models the kubelet's streamingConnectionIdleTimeout. */
  sessionIdleMs: 4 * 60 * 60 * 1000,
  /** Requests under way, without watches: --max-requests-inflight and --max-mutating-requests-inflight together. */
  requests: 600,
  streamsPerConnection: 1_000,
  handshakeMs: 10_000,
  headersMs: 10_000,
  /** Time to receive a whole request, including its body. */
  uploadMs: 30_000,
  /** Time after which a connection without requests is closed. */
  idleMs: 120_000,
  /** Time without activity after which HTTP/2 clients get a ping. */
  probeMs: 5_000,
  /** Interval between checks of all connections. */
  sweepMs: 5_000,
  /**
   * After the response to a malformed request, the connection stays open this long, so that the client can read the
   * response.
   */
  lingerMs: 2_000,
  /** Time after which a body or response without progress is aborted. */
  stallMs: 30_000,
} as const;
