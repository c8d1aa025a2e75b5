// Remembers the bad answers that say something about an application, until a good one follows. No process of the
// simulation reads it.
import type { Micros } from '../../base/sim/sim.ts';
import type { ServerFault } from '../../unix/network.ts';
import type { PacketSender } from './walk-types.ts';

const MAX_FAULTS = 256;

interface Answered {
  readonly startUs: Micros;
  readonly from: PacketSender;
  readonly origin: string;
  readonly pod: string;
  readonly endpoint: string;
  readonly fault?: ServerFault | undefined;
}

interface StandingFault<Request> {
  /** `namespace/name` of the pod that does not work: the client of a database, or a web server. */
  readonly pod: string;
  /** The newest one with this fault. */
  readonly request: Request;
  readonly sinceUs: Micros;
  endUs?: Micros;
}

export class StandingFaults<Request extends Answered> {
  /** Grows when a fault begins or ends. */
  version = 0;
  /** By the server's pod and port, and for a login also by its client. */
  readonly #faults = new Map<string, StandingFault<Request>>();

  /** `isForRequest`: the sender made the call in order to answer a request. */
  note(request: Request, { isForRequest }: { readonly isForRequest: boolean }): void {
    const { fault, from, origin, endpoint, startUs } = request;
    if (fault === undefined && this.#faults.size === 0) return;
    const client = origin === 'program' && from.kind !== 'internet' ? from.pod : undefined;
    // Through a forwarded port, all pods have the same address.
    const server = request.pod + endpoint.slice(endpoint.lastIndexOf(':'));
    const login = `${client} ${server}`;
    if (fault === undefined) for (const key of [server, login]) this.#end(key, startUs);
    else if (fault.type === 'file' && fault.path === '/') this.#begin(server, request.pod, request);
    else if (client !== undefined && (fault.type === 'login' || fault.type === 'database')) {
      // Scripts and probes ask without a password whether a server is up.
      const mayBeCheck = client === request.pod || (fault.type === 'login' && fault.reason === 'no password');
      if (isForRequest || !mayBeCheck) this.#begin(login, client, request);
    }
  }

  /** Those that stood at an instant. */
  at(timeUs: Micros): readonly StandingFault<Request>[] {
    return [...this.#faults.values()].filter(({ sinceUs, endUs = Infinity }) => sinceUs <= timeUs && timeUs < endUs);
  }

  #begin(key: string, pod: string, request: Request): void {
    const known = this.#faults.get(key);
    const continues = known?.pod === pod && known.endUs === undefined;
    if (!continues) this.version++;
    this.#faults.delete(key);
    this.#faults.set(key, { pod, request, sinceUs: continues ? known.sinceUs : request.startUs });
    const [oldest = ''] = this.#faults.keys();
    if (this.#faults.size > MAX_FAULTS) this.#faults.delete(oldest);
  }

  #end(key: string, timeUs: Micros): void {
    const known = this.#faults.get(key);
    if (known === undefined || known.endUs !== undefined) return;
    known.endUs = Math.max(known.sinceUs, timeUs);
    this.version++;
  }
}
