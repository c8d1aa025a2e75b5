// The Kubernetes API of the cluster in this window.
import type { ApiRequest, ApiResponse } from '../../lab-cluster/index.ts';
import type { KubeApi, WatchListener, WatchSession } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import type { LabClient } from './lab-client.ts';

export class LabKubeApi implements KubeApi {
  readonly #lab: LabClient;

  constructor(lab: LabClient) {
    this.#lab = lab;
  }

  get release(): KubeApi['release'] {
    return this.#lab.state?.kubernetes;
  }

  request(request: ApiRequest): Promise<ApiResponse> {
    return this.#lab.call('api', request);
  }

  watch(path: string, listener: WatchListener): WatchSession {
    let cancelled = false;
    let close: (() => void) | undefined;
    // A stop during the call both closes the watch and fails the call.
    const closed = (): void => {
      if (cancelled) return;
      cancelled = true;
      listener.closed();
    };
    this.#lab
      .watch(path, {
        frames: (frames) => {
          if (!cancelled) listener.frames(frames);
        },
        closed,
      })
      .then((closer) => {
        close = closer;
        if (cancelled) closer();
        // All existing objects have arrived by now. The empty list reports that also for a collection without objects.
        else listener.frames([]);
      })
      // There is no cluster, or it ended during the call. For the listener, that is a closed watch.
      .catch(closed);
    return {
      cancel() {
        cancelled = true;
        close?.();
      },
    };
  }
}
