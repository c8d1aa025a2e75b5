// A KubeApi for callers without a clock: each request runs the simulation until it is answered.
import type { ApiRequest, ApiResponse, ObjectList } from '../../api/shared/requests/request.ts';
import type { SpanId } from '../../base/sim/sim.ts';
import type { Cluster } from '../cluster-types.ts';
import type { BlockingApi, KubeApi, WatchListener, WatchSession } from '../../clients/kubectl/kube-api.ts';

/** Virtual time after which a request fails, as in kubectl. */
const REQUEST_LIMIT_US = 60_000_000;

export class ClusterApi implements BlockingApi {
  readonly #cluster: Cluster;
  /** The spans of this caller's inputs, in order. `kubelab run` prints the steps that follow from them. */
  readonly inputs: SpanId[] = [];

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  get release(): KubeApi['release'] {
    return this.#cluster.parts.store.release;
  }

  request(request: ApiRequest): Promise<ApiResponse> {
    return new Promise((resolve) => resolve(this.requestOrThrow(request)));
  }

  requestOrThrow(request: ApiRequest): ApiResponse {
    const response = this.requestNow(request);
    if (response === undefined)
      throw new Error(`${request.method} ${request.path} was not answered within 60 virtual seconds`);
    return response;
  }

  /** Undefined if the request is not answered in time. */
  requestNow(request: ApiRequest): ApiResponse | undefined {
    if (request.method === 'GET') return this.#cluster.read(request);
    let response: ApiResponse | undefined;
    this.#cluster.apply({ type: 'api', request }, (output) => {
      if (output.type !== 'api') return;
      response = output.response;
      this.inputs.push(output.span);
    });
    const limitUs = this.#cluster.nowUs + REQUEST_LIMIT_US;
    while (response === undefined && this.#cluster.nowUs < limitUs && this.#cluster.step());
    return response;
  }

  /**
   * Runs the simulation until the caller cancels the watch. Simplified: each change reports all objects again, and
   * deletions are left out.
   */
  watch(path: string, listener: WatchListener): WatchSession {
    let isOpen = true;
    const limitUs = this.#cluster.nowUs + REQUEST_LIMIT_US;
    const run = (): void => {
      let reported = -1;
      do {
        if (this.#cluster.revision === reported) continue;
        reported = this.#cluster.revision;
        const { items = [] } = this.#cluster.read({ method: 'GET', path }).body as Partial<ObjectList>;
        listener.frames(items.map((object) => ({ type: 'MODIFIED', object })));
      } while (isOpen && this.#cluster.nowUs < limitUs && this.#cluster.step());
      if (isOpen) listener.closed();
    };
    // The listener needs the session before its first call.
    void Promise.resolve().then(run);
    return { cancel: () => (isOpen = false) };
  }
}
