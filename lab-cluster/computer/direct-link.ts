// Connects programs with a cluster that the caller runs itself, without a worker and without real time.
import type { ApiRequest } from '../api/shared/requests/request.ts';
import type { ClusterLink } from '../kubectl/cluster-link.ts';
import type { Cluster } from '../lab/cluster-types.ts';
import { ADMIN } from '../lab/kubectl-process.ts';

export function createDirectLink(cluster: Cluster): ClusterLink {
  // Other clients count their streams from 1 upwards.
  const newNumber = (): number => -1 - cluster.inputs.length;
  return {
    get dateMs() {
      return cluster.dateMs;
    },
    send(request, done) {
      cluster.apply({ type: 'api', request }, (output) => output.type === 'api' && done(output.fault ?? output.response));
    },
    open(request, receiver) {
      const stream = newNumber();
      cluster.apply({ type: 'open', stream, request: { ...withUser(request), canStream: true } }, (output) => {
        if (output.type === 'api') receiver.opened(output.fault ?? output.response);
        else if (output.type === 'frame') receiver.frame(output.frame);
        else if (output.type === 'end') receiver.end();
      });
      return () => cluster.apply({ type: 'close', stream });
    },
    connect(request, receiver) {
      const session = newNumber();
      cluster.apply({ type: 'connect', session, request: { ...withUser(request), canUpgrade: true } }, (output) => {
        if (output.type === 'api') receiver.opened(output.fault ?? output.response);
        else if (output.type === 'message') receiver.message(output.message);
        else if (output.type === 'end') receiver.end();
      });
      return {
        send: (messages) => cluster.apply({ type: 'send', session, messages }),
        close: () => cluster.apply({ type: 'disconnect', session }),
      };
    },
  };
}

function withUser(request: ApiRequest): ApiRequest {
  return request.user !== undefined || request.headers?.['authorization'] !== undefined ? request : { ...request, user: ADMIN };
}
