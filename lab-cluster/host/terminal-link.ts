// Connects the user's computer with the running cluster. Its requests pass the gateway, like those of a stock kubectl.
import {
  type ComputerLink,
  handshakeOfComputer,
  isUnknownImage,
  releaseOfComputer,
  withUser,
} from '../features/computer/computer-link.ts';
import { type ClientMessage, CONNECTION_STREAM, type RealForward, type SessionLink } from '../index.ts';
import type { Lab } from './lab.ts';
import { LocalPorts } from './local-ports.ts';

export function createTerminalLink(lab: Lab, owner: () => ComputerLink['owner']): ComputerLink {
  const { gateway } = lab;
  const afterChange = (): void => lab.afterChange();
  return {
    get cluster() {
      return lab.cluster;
    },
    get owner() {
      return owner();
    },
    get dateMs() {
      return gateway.dateMs;
    },
    get release() {
      return releaseOfComputer(this);
    },
    isUnknownImage(image) {
      return isUnknownImage(this.cluster, image);
    },
    handshake(credentials) {
      return handshakeOfComputer(this, credentials);
    },
    endAction: (end) => lab.current()?.cluster.apply({ type: 'action-end', ...end }),
    send: (request, done) => gateway.send(withUser(request), done),
    open: (request, receiver) => gateway.open(withUser(request), receiver),
    connect: (request, receiver) => gateway.simulatedSessions.connect(withUser(request), receiver),
    visit: (visit, receiver) => gateway.simulatedSessions.visit(visit, receiver),
    login: (login, receiver) => gateway.login(login, receiver),
    etcd: gateway.etcd,
    act(action, answer) {
      void lab.act(action).then(answer, answer).then(afterChange);
      afterChange();
    },
    applyFault(fault) {
      const isChanged = lab.applyFault(fault);
      afterChange();
      return isChanged;
    },
    waitFor: (work, answer) => void lab.letOthersRun().then(work).then(answer).then(afterChange),
    passTime(us, done) {
      const pace = lab.current()?.pace;
      if (pace === undefined) done();
      else pace.runAhead(us, done);
    },
    serviceAt: (port) => lab.feature(LocalPorts).open?.services.visitAt(port),
    forwardRealPort: (forward, opened) => forwardRealPort(lab, forward, opened),
  };
}

function forwardRealPort(
  lab: Lab,
  { request, local, remote }: RealForward,
  opened: (port: number) => void,
): () => void {
  const listening = lab
    .feature(LocalPorts)
    .open?.listen({
      ports: [local],
      onProblem: () => {},
      connect(receiver) {
        let isOpen = false;
        const early: (readonly ClientMessage[])[] = [[{ type: 'connect', stream: CONNECTION_STREAM, port: remote }]];
        const session: SessionLink = lab.gateway.connect(withUser(request), {
          opened(result) {
            isOpen = typeof result !== 'string' && result.code === 101;
            // The API server takes messages only after it has opened the session. No input may begin inside an event of
            // the cluster.
            if (isOpen)
              void Promise.resolve().then(() => early.splice(0).forEach((messages) => session.send(messages)));
            receiver.opened(result);
          },
          message: (message) => receiver.message(message),
          end: () => receiver.end(),
        });
        return {
          send: (messages) => void (isOpen && early.length === 0 ? session.send(messages) : early.push(messages)),
          close: () => session.close(),
        };
      },
    })
    // The port still works in the terminal.
    .catch(() => undefined);
  void listening?.then((port) => {
    if (port !== undefined) opened(port.port);
    lab.afterChange();
  });
  return () => void listening?.then((port) => port?.close());
}
