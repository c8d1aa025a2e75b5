// The request of an API server for a container's log, and the kubelet's answer. Both are plain values, because they
// travel over HTTPS.
// Models the path containerLogs of pkg/kubelet/server.

export interface LogQuery {
  readonly follow: boolean;
  readonly previous: boolean;
  readonly timestamps: boolean;
  readonly tailLines?: number;
  readonly limitBytes?: number;
  readonly sinceSeconds?: number;
  /** As a point in virtual time. */
  readonly sinceUs?: number;
}

export interface KubeletLogRequest {
  readonly path: 'containerLogs';
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly query: LogQuery;
}

/** The first part of the answer. If the log is followed, more text arrives in frames until the container ends. */
export interface KubeletLogAnswer {
  readonly code: number;
  readonly text: string;
}

/** The address on which the kubelet of a node listens. */
export function kubeletAddress(nodeName: string): string {
  return `kubelet/${nodeName}`;
}

export const KUBELET_PORT = 10_250;
