// The Kubernetes API of the worker's cluster, for methods that run our kubectl.
import type { KubeApi } from '../../clients/kubectl/kube-api.ts';
import type { ObjectList } from '../../index.ts';
import type { Lab } from '../lab.ts';
import { apiOf } from './releases.ts';

const POLL_MS = 50;
const MAX_POLLS = 200;

/** Only the wait for new definitions watches. Simplified: it gets all objects again and again, for a limited time. */
export function kubeApiOf(lab: Lab): KubeApi {
  const { request, pause } = apiOf(lab);
  return {
    get release() {
      return lab.cluster.parts.store.release;
    },
    request,
    watch(path, listener) {
      let polls = MAX_POLLS;
      const poll = async (): Promise<void> => {
        while (polls-- > 0) {
          await pause(POLL_MS);
          const { items = [] } = (await request({ method: 'GET', path })).body as Partial<ObjectList>;
          listener.frames(items.map((object) => ({ type: 'MODIFIED', object })));
        }
      };
      poll().then(listener.closed, listener.closed);
      return { cancel: () => (polls = 0) };
    },
  };
}
