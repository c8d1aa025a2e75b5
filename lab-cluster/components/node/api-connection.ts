// The connection of the kubelet or kube-proxy to the server in its kubeconfig. Requests fail while the address or a
// certificate is wrong.
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import type { Micros, Sim } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import type { Transport } from '../client/client.ts';
import { type Connected, handshake } from '../client/credentials/handshake.ts';
import type { Credentials } from '../client/credentials/kubeconfig.ts';

/** A working connection is checked again after this time, because certificates expire, and at once when it breaks. */
const KEEP_US = 3_600_000_000;
const RETRY_US = 10_000_000;

export class ApiConnection implements Transport {
  readonly #sim: Sim;
  readonly #transport: Transport;
  readonly #onCheck: (problem: string | undefined) => void;
  #credentials: Credentials | undefined;
  #identity: Connected['identity'] | undefined;
  #checkAtUs: Micros = 0;

  /** `onCheck` learns after each handshake what is wrong. Without credentials all requests fail. */
  constructor(
    sim: Sim,
    transport: Transport,
    credentials: Credentials | undefined,
    onCheck: (problem: string | undefined) => void,
  ) {
    this.#sim = sim;
    this.#transport = transport;
    this.#credentials = credentials;
    this.#onCheck = onCheck;
  }

  use(credentials: Credentials): void {
    this.#credentials = credentials;
    this.#checkAtUs = 0;
  }

  *send(...[request, ctx]: Parameters<Transport['send']>): ReturnType<Transport['send']> {
    const signed = this.#signed(request);
    if (signed === undefined) {
      yield* sleep(this.#sim, 1, true);
      return { ok: false, fault: 'refused' };
    }
    const sent = yield* this.#transport.send(signed, ctx);
    if (!sent.ok) this.#doubt();
    return sent;
  }

  watch(...[request, ctx, handlers]: Parameters<Transport['watch']>): ReturnType<Transport['watch']> {
    const signed = this.#signed(request);
    if (signed === undefined) {
      const timer = this.#sim.clock.after(1000, true, () => handlers.closed('refused'));
      return { cancel: () => timer.cancel(), write: () => {} };
    }
    return this.#transport.watch(signed, ctx, {
      opened: (response, cause) => handlers.opened(response, cause),
      event: (event, cause) => handlers.event(event, cause),
      closed: (fault, cause) => {
        if (fault !== undefined) this.#doubt();
        handlers.closed(fault, cause);
      },
    });
  }

  #doubt(): void {
    this.#checkAtUs = Math.min(this.#checkAtUs, this.#sim.clock.nowUs + RETRY_US);
  }

  #signed({ user: _, ...request }: ApiRequest): ApiRequest | undefined {
    if (this.#credentials !== undefined && this.#sim.clock.nowUs >= this.#checkAtUs) this.#check(this.#credentials);
    return (
      this.#identity && { ...request, ...this.#identity, headers: { ...request.headers, ...this.#identity.headers } }
    );
  }

  #check(credentials: Credentials): void {
    const { machine, clock } = this.#sim;
    const connected = handshake(machine, credentials, clock.calendar.dateUs(clock.nowUs) / 1000);
    const rejection = connected.ok ? connected.value.rejection : undefined;
    const problem = connected.ok
      ? rejection && `Unauthorized: ${rejection}`
      : `Get "${credentials.server}": ${connected.problem}`;
    this.#identity = connected.ok ? connected.value.identity : undefined;
    this.#checkAtUs = clock.nowUs + (problem === undefined ? KEEP_US : RETRY_US);
    this.#onCheck(problem);
  }
}
