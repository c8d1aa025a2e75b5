// The open sessions of external clients: exec, attach and port-forward with pods, connections to Services, and logins
// to nodes. Each message of a client is an input.
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import type { ClientMessage } from '../../api/shared/requests/session.ts';
import { invariant } from '../../base/sim/invariant.ts';
import type { Context, Stream } from '../../base/sim/sim.ts';
import type { NetworkSources } from '../wiring/cluster-network.ts';
import type { KubectlProcess } from './kubectl-process.ts';
import { type Login, openLogin } from './logins.ts';
import type { SessionHandlers } from './session-handlers.ts';
import { type AnyVisit, openVisit } from './visits.ts';

export class Sessions {
  readonly #kubectl: KubectlProcess;
  readonly #sources: NetworkSources;
  readonly #open = new Map<number, OpenSession>();

  constructor(kubectl: KubectlProcess, sources: NetworkSources) {
    this.#sources = sources;
    this.#kubectl = kubectl;
  }

  connect(ctx: Context, session: number, request: ApiRequest, handlers: SessionHandlers): void {
    this.#begin(ctx, session, handlers, (all) => this.#kubectl.openSession(ctx, request, all));
  }

  visit(ctx: Context, session: number, visit: AnyVisit, handlers: SessionHandlers): void {
    this.#begin(ctx, session, handlers, (all) => openVisit(this.#kubectl.sim, ctx, visit, all));
  }

  login(ctx: Context, session: number, login: Login, handlers: SessionHandlers): void {
    this.#begin(ctx, session, handlers, (all) => openLogin(this.#kubectl.sim, this.#sources, { ctx, login }, all));
  }

  #begin(ctx: Context, session: number, handlers: SessionHandlers, open: (handlers: SessionHandlers) => Stream): void {
    invariant(!this.#open.has(session), () => `two sessions with the number ${session}`);
    const closed = (): void => {
      this.#open.delete(session);
      handlers.closed();
    };
    this.#open.set(session, { ctx, stream: open({ ...handlers, closed }) });
  }

  /** The request that opened the session is the cause of everything that its messages do. */
  send(session: number, messages: readonly ClientMessage[]): void {
    const open = this.#open.get(session);
    // The server may have ended the session already.
    if (open === undefined) return;
    for (const message of messages) open.stream.write(message, open.ctx);
  }

  disconnect(session: number): void {
    this.#open.get(session)?.stream.cancel();
    this.#open.delete(session);
  }
}

interface OpenSession {
  readonly ctx: Context;
  readonly stream: Stream;
}
