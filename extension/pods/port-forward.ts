// Forwards a port of 127.0.0.1 to a port of a pod, like `kubectl port-forward`. It does not depend on VS Code.
import { CONNECTION_STREAM } from '../../lab-cluster/index.ts';
import { listenLocally, type LocalPort, type LocalPortOptions } from '../../lab-cluster/host/node/ports/local-port.ts';
import { textOf } from '../lab/errors.ts';
import { subresourcePath } from './container-ref.ts';
import { PodSession, type SessionLab } from './pod-session.ts';

export interface ForwardTarget {
  /** `web:80`, for people. */
  readonly name: string;
  readonly port: number;
  /** Called for each connection, because a rollout may have replaced the pod of a Deployment. */
  findPod(): Promise<{ readonly namespace: string; readonly pod: string }>;
}

export class PortForward {
  readonly target: ForwardTarget;
  readonly #lab: SessionLab;
  readonly #onProblem: (problem: string) => void;
  readonly #hosts = new Set<string>();
  #local: LocalPort | undefined;

  /** `onProblem` gets the words of the cluster when a connection fails. */
  constructor(lab: SessionLab, target: ForwardTarget, onProblem: (problem: string) => void) {
    this.#lab = lab;
    this.target = target;
    this.#onProblem = onProblem;
  }

  /** Begins to listen on one of these ports, or else on a free one. */
  async listen(ports: readonly number[] = []): Promise<void> {
    this.#local = await listenLocally({
      ports,
      hosts: this.#hosts,
      connect: this.#connect,
      onProblem: this.#onProblem,
    });
  }

  get localPort(): number {
    return this.#local?.port ?? 0;
  }

  /** `127.0.0.1:40123`. */
  get address(): string {
    return `127.0.0.1:${this.localPort}`;
  }

  /** Lets browsers use the port under the name of the editor's proxy. */
  allowHost(host: string): void {
    this.#hosts.add(host);
  }

  close(): void {
    this.#local?.close();
  }

  readonly #connect: LocalPortOptions['connect'] = (receiver) => {
    const fail = (text: string): void => {
      receiver.opened({ code: 502, body: undefined, raw: { contentType: 'text/plain', text } });
      receiver.end();
    };
    const opening = this.target.findPod().then((pod) => {
      const target = { path: subresourcePath(pod, 'portforward') };
      const session = new PodSession(this.#lab, 'openSession', target, {
        message: (message) => message.type !== 'log' && receiver.message(message),
        ended({ cause, problem }) {
          if (cause === 'rewind' || cause === 'stop') receiver.end();
          else fail(problem || 'lost connection to pod');
        },
      });
      session.send({ type: 'connect', stream: CONNECTION_STREAM, port: this.target.port });
      return session;
    });
    opening.catch((error: unknown) => fail(textOf(error)));
    const use = (act: (session: PodSession) => void): void => void opening.then(act, () => undefined);
    return {
      send: (messages) => use((session) => messages.forEach((message) => session.send(message))),
      close: () => use((session) => session.close()),
    };
  };
}
