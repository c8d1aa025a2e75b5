// Connects programs with a cluster that the caller runs itself, without a worker and without real time.
import { presentRelease } from '../../cluster/observe/versions.ts';
import type { SessionLink, SessionReceiver } from '../../clients/kubectl/cluster-link.ts';
import type { Cluster, Input } from '../../cluster/cluster-types.ts';
import { type ComputerLink, handshakeOfComputer, isUnknownImage, withUser } from './computer-link.ts';

const lastNumbers = new WeakMap<Cluster, number>();

/** `current`: for a caller that may replace the cluster. A stream stays with the cluster in which it began. */
export function createDirectLink(first: Cluster, current = (): Cluster => first): ComputerLink {
  // Other clients count their streams from 1 upwards. A rewound cluster has used the numbers of its logged inputs.
  const newNumber = (cluster: Cluster): number => {
    const number = Math.max(lastNumbers.get(cluster) ?? 0, cluster.inputs.length) + 1;
    lastNumbers.set(cluster, number);
    return -number;
  };
  const begin = (inputOf: (session: number) => Input, receiver: SessionReceiver): SessionLink => {
    const cluster = current();
    const session = newNumber(cluster);
    cluster.apply(inputOf(session), (output) => {
      if (output.type === 'api') receiver.opened(output.fault ?? output.response);
      else if (output.type === 'message') receiver.message(output.message);
      else if (output.type === 'end') receiver.end();
    });
    return {
      send: (messages) => cluster.apply({ type: 'send', session, messages }),
      close: () => cluster.apply({ type: 'disconnect', session }),
    };
  };
  return {
    get cluster() {
      return current();
    },
    get dateMs() {
      return current().dateMs;
    },
    get release() {
      return presentRelease(current().parts);
    },
    isUnknownImage: (image) => isUnknownImage(current(), image),
    handshake: (credentials) => handshakeOfComputer({ cluster: current(), dateMs: current().dateMs }, credentials),
    endAction: (end) => current().apply({ type: 'action-end', ...end }),
    send(request, done) {
      current().apply(
        { type: 'api', request },
        (output) => output.type === 'api' && done(output.fault ?? output.response),
      );
    },
    open(request, receiver) {
      const cluster = current();
      const stream = newNumber(cluster);
      cluster.apply({ type: 'open', stream, request: { ...withUser(request), canStream: true } }, (output) => {
        if (output.type === 'api') receiver.opened(output.fault ?? output.response);
        else if (output.type === 'frame') receiver.frame(output.frame);
        else if (output.type === 'end') receiver.end();
      });
      return () => cluster.apply({ type: 'close', stream });
    },
    connect: (request, receiver) =>
      begin((session) => ({ type: 'connect', session, request: { ...withUser(request), canUpgrade: true } }), receiver),
    visit: (visit, receiver) => begin((session) => ({ type: 'visit', session, visit }), receiver),
    login: (login, receiver) => begin((session) => ({ type: 'login', session, login }), receiver),
    etcd(start, receive) {
      const cluster = current();
      const call = newNumber(cluster);
      cluster.apply({ type: 'etcd', call, start }, (output) => output.type === 'etcd' && receive(output.event));
      return {
        send: (step) => cluster.apply({ type: 'etcd', call, step }),
        close: () => cluster.apply({ type: 'etcd', call, step: 'close' }),
      };
    },
    act: (action, done) => current().act(action, done),
    applyFault(fault) {
      let isChanged = false;
      current().apply(fault, (output) => (isChanged = output.type === 'process' && output.changed));
      return isChanged;
    },
  };
}
