// The Kubernetes API as the extension uses it: requests and watches. The simulated cluster implements it.
import type { Status } from '../../api/shared/errors/status.ts';
import type { ApiRequest, ApiResponse, WatchEvent } from '../../api/shared/requests/request.ts';
import { type ActionMark, withActionMark } from '../../api/shared/requests/action-mark.ts';

/** `frames` is called in watch order. `closed` is called once when the watch ends, except after `cancel`. */
export interface WatchListener {
  frames(frames: readonly WatchEvent[]): void;
  closed(): void;
}

export interface WatchSession {
  cancel(): void;
}

export interface KubeApi {
  /** The cluster's release, which Apply names as the version of its kubectl. */
  readonly release?: { readonly version: string } | undefined;
  request(request: ApiRequest): Promise<ApiResponse>;
  /**
   * Watches a collection. The existing objects come first, in at least one call of `frames`, even if there are none.
   */
  watch(path: string, listener: WatchListener): WatchSession;
}

/** The API of a cluster that runs only while its caller waits. */
export interface BlockingApi extends KubeApi {
  /** Runs the cluster until it has answered. */
  requestOrThrow(request: ApiRequest): ApiResponse;
}

/** The cluster view shows all writes that are sent through the result as one action. */
export function apiForAction(api: KubeApi, mark: ActionMark | undefined): KubeApi {
  return {
    get release() {
      return api.release;
    },
    request: (request) => api.request(withActionMark(request, mark)),
    watch: (path, listener) => api.watch(path, listener),
  };
}

/** True when the response is an error Status. */
export function isFailure(response: ApiResponse): response is ApiResponse & { readonly body: Status } {
  return response.code >= 400;
}
