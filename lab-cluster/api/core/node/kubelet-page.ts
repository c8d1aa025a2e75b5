// A plain HTTP request to a kubelet, for example for `/healthz` or `/pods`, and its answer. The API server sends it for
// nodes/proxy.

export interface KubeletPageRequest {
  readonly path: 'page';
  readonly method: string;
  /** The path with its query: `/containerLogs/default/web/nginx?tailLines=5`. */
  readonly target: string;
}

export interface KubeletPage {
  readonly code: number;
  readonly contentType: string;
  readonly text: string;
  /** More text follows, for a log that is followed. */
  readonly follows?: true;
}
