// Passes the sessions of clients to the running cluster: exec, attach, port-forward and connections to Services.
// Everything that a client sends is a logged input.
import type { AnyVisit, ApiRequest, ClientMessage, Cluster, Input, Login } from '../index.ts';
import type { SessionLink, SessionReceiver } from './gateway.ts';
import type { Pace } from './pace.ts';
import type { Saver } from './saver.ts';

/** The running cluster, whose clock has caught up with real time. */
export interface CurrentCluster {
  readonly cluster: Cluster;
  readonly pace: Pace;
}

interface OpenSession {
  readonly number: number;
  readonly receiver: SessionReceiver;
  /** Call this when the client has got something, so that the clock need not run ahead for it any longer. */
  answered: () => void;
}

export interface SessionHooks {
  readonly current: () => CurrentCluster | undefined;
  /** Applies an input, and lets the cluster run. An error stops the cluster. */
  readonly put: (act: () => void) => void;
  readonly saver: Saver;
}

const CLOSED: SessionLink = { send: () => {}, close: () => {} };

export class GatewaySessions {
  readonly #hooks: SessionHooks;
  readonly #open = new Set<OpenSession>();
  /** Numbers are never reused, because a rewind applies the inputs of the previous cluster to the new one. */
  #next = 1;

  constructor(hooks: SessionHooks) {
    this.#hooks = hooks;
  }

  connect(request: ApiRequest, receiver: SessionReceiver): SessionLink {
    return this.#begin(
      (session) => ({ type: 'connect', session, request: { ...request, canUpgrade: true } }),
      receiver,
    );
  }

  visit(visit: AnyVisit, receiver: SessionReceiver): SessionLink {
    return this.#begin((session) => ({ type: 'visit', session, visit }), receiver);
  }

  login(login: Login, receiver: SessionReceiver): SessionLink {
    return this.#begin((session) => ({ type: 'login', session, login }), receiver);
  }

  #begin(inputOf: (session: number) => Input, receiver: SessionReceiver): SessionLink {
    const { current, put, saver } = this.#hooks;
    const running = current();
    if (running === undefined) {
      receiver.opened('refused');
      receiver.end();
      return CLOSED;
    }
    const { cluster, pace } = running;
    const session: OpenSession = { number: this.#next++, receiver, answered: pace.addWaitingClient() };
    this.#open.add(session);
    // No client may see a change that is not saved yet.
    const deliver = (act: () => void): void => {
      session.answered();
      saver.afterSave(act);
    };
    put(() =>
      cluster.apply(inputOf(session.number), (output) => {
        if (!this.#open.has(session)) return;
        if (output.type === 'message') deliver(() => receiver.message(output.message));
        else if (output.type === 'api') deliver(() => receiver.opened(output.fault ?? output.response));
        else if (output.type === 'end') this.#end(session);
      }),
    );
    return {
      send: (messages) => this.#send(session, cluster, messages),
      close: () => this.#close(session, cluster),
    };
  }

  /** Call this when the cluster is replaced or stopped. */
  endAll(): void {
    for (const session of this.#open) this.#end(session);
  }

  #end(session: OpenSession): void {
    if (!this.#open.delete(session)) return;
    session.answered();
    this.#hooks.saver.afterSave(() => session.receiver.end());
  }

  #send(session: OpenSession, cluster: Cluster, messages: readonly ClientMessage[]): void {
    const running = this.#hooks.current();
    if (!this.#open.has(session) || running?.cluster !== cluster) return;
    // An answer is likely to follow. So the clock may run ahead until it comes.
    session.answered();
    session.answered = running.pace.addWaitingClient();
    this.#hooks.put(() => cluster.apply({ type: 'send', session: session.number, messages }));
  }

  #close(session: OpenSession, cluster: Cluster): void {
    if (!this.#open.delete(session)) return;
    session.answered();
    if (this.#hooks.current()?.cluster !== cluster) return;
    this.#hooks.put(() => cluster.apply({ type: 'disconnect', session: session.number }));
  }
}
