// The proxy of a Gateway. It knows nothing of the API server: its controller sends it a routing table, and it opens the
// ports of that table. It keeps the last table while the controller is away.
import type { Task } from '../../../base/sim/sim.ts';
import { type HttpRequest, type HttpResponse, serveHttp, textResponse } from '../../http/server.ts';
import type { Connection } from '../../network.ts';
import type { Child, Process } from '../../program.ts';
import { type Certificate, isCertificateFor } from '../../sockets/certificate.ts';
import { serveConnections } from '../../sockets/serve-connections.ts';
import { defineServer } from '../../tool.ts';
import { runHttpServer } from '../http-program.ts';
import { optionValue } from '../option-values.ts';
import { type Flavour, flavourOf } from './flavours.ts';
import { Forwarder } from './forward.ts';
import { listenerFor } from './matching.ts';
import { ADMIN_PORT, entryPointsOf } from './table.ts';

export const gatewayProxy = defineServer({
  names: ['gateway-proxy'],
  folder: '/usr/bin',
  *run(process) {
    const proxy = new GatewayProxy(process);
    proxy.openPorts();
    return yield* runHttpServer(process, {
      ports: [ADMIN_PORT],
      handle: (request, worker) => proxy.administer(request, worker),
    });
  },
});

class GatewayProxy {
  readonly #process: Process;
  readonly #flavour: Flavour;
  readonly #forwarder: Forwarder;
  /** Only the Traefik of a history from before the correction TraefikIngresses has them. */
  readonly #entryPoints: readonly number[];
  /** The thread that accepts the connections of each port. */
  readonly #servers = new Map<number, Child>();

  constructor(process: Process) {
    this.#process = process;
    this.#flavour = flavourOf(optionValue(process.argv, 'flavour'));
    this.#forwarder = new Forwarder(this.#flavour);
    this.#entryPoints = entryPointsOf(process.argv);
  }

  administer(request: HttpRequest, worker: Process): Task<HttpResponse> {
    return this.#forwarder.administer(request, worker, () => this.openPorts());
  }

  /** Also closes the ports that no listener has any more. */
  openPorts(): void {
    const process = this.#process;
    const wanted = new Set([...this.#entryPoints, ...this.#forwarder.table.listeners.map(({ port }) => port)]);
    for (const [port, { pid }] of this.#servers) {
      if (wanted.has(port)) continue;
      process.system.kill(pid, 'TERM', process);
      this.#servers.delete(port);
    }
    for (const port of wanted) {
      if (this.#servers.has(port)) continue;
      const serve = (worker: Process, connection: Connection): Task<void> => this.#serve(worker, connection, port);
      const server = process.fork((child) => serveConnections(child, { ports: [port], serve }), {
        isThread: true,
        isDetached: true,
      });
      this.#servers.set(port, server);
    }
  }

  #serve(worker: Process, connection: Connection, port: number): Task<void> {
    const forwarder = this.#forwarder;
    const listeners = forwarder.table.listeners.filter((each) => each.port === port);
    const isEntryPoint = this.#entryPoints.includes(port);
    let serverName: string | undefined;
    return serveHttp(worker, connection, {
      headers: this.#flavour.headers,
      tlsPorts: listeners.some(({ certificates }) => certificates !== undefined) ? [port] : [],
      acceptsTls: isEntryPoint,
      *certificateOf(name): Task<Certificate | undefined> {
        const host = name.toLowerCase();
        const listener = listenerFor(forwarder.table, port, host);
        if (listener !== undefined) serverName = host;
        // Without a listener for the name, the handshake fails.
        else if (!isEntryPoint) connection.close();
        const { certificates = [] } = listener ?? {};
        return certificates.find((each) => isCertificateFor(each, host)) ?? certificates[0];
      },
      *handle(request) {
        const isProbe =
          isEntryPoint && listeners.length === 0 && (request.path === '/ping' || request.path === '/metrics');
        return isProbe
          ? textResponse(request.path === '/ping' ? 'OK' : '')
          : yield* forwarder.answer(request, worker, serverName);
      },
    });
  }
}
