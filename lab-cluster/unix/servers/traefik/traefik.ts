// Traefik: a proxy that listens on its entry points, and routes as the cluster's Ingresses and Gateways say.
// Simplified: it ignores its own kinds, such as IngressRoute and Middleware. A route of a Gateway wins over any
// Ingress.
import type { Task } from '../../../base/sim/sim.ts';
import { decodePath, normalPath } from '../../http/paths.ts';
import type { HttpRequest, HttpResponse } from '../../http/server.ts';
import type { Process } from '../../program.ts';
import { type Certificate, isCertificateFor } from '../../sockets/certificate.ts';
import { defineServer } from '../../tool.ts';
import { recordLimit } from '../../unsimulated.ts';
import { flavourOf } from '../gateway/flavours.ts';
import { askedIn, Forwarder } from '../gateway/forward.ts';
import { listenerFor } from '../gateway/matching.ts';
import { ADMIN_PORT } from '../gateway/table.ts';
import { runHttpServer } from '../http-program.ts';
import { selfSignedCertificate } from '../ingress/certificates.ts';
import { IngressForwarder } from './forward.ts';
import { logAccess, logError } from './log.ts';
import { ownAnswer } from './own-pages.ts';
import { IngressProvider } from './provider.ts';
import type { Arrival } from './routers.ts';
import { optionValuesOf } from './rules/configuration.ts';
import { unknownName } from './rules/option-names.ts';
import { type EntryPoint, type OptionValues, type TraefikOptions, traefikOptionsOf } from './rules/options.ts';

export const traefik = defineServer({
  names: ['traefik-proxy'],
  folder: '/usr/bin',
  *run(process) {
    const readFile = (path: string): string | undefined => {
      const content = process.files.readFile(path);
      return content.ok ? content.value : undefined;
    };
    const values = optionValuesOf({ argv: process.argv, variables: process.environment, readFile });
    if (typeof values === 'string') return yield* refuse(process, values);
    const options = traefikOptionsOf(values);
    const unknown = unknownName(values);
    // A release after 3.7 may have gained the option.
    const isNewer = /^3\.(?:[89]|\d\d)|^[4-9]/.test(process.environment.get('CONTROLLER_RELEASE') ?? '');
    const problem =
      unknown === undefined || isNewer ? portProblem(options, values) : `field not found, node: ${unknown}`;
    if (problem !== undefined) return yield* refuse(process, problem);
    for (const name of [options.unsimulated, unknown ?? []].flat())
      yield* process.complain(`${recordLimit(process, `the option ${name} of Traefik`)}\n`);
    const proxy = new Traefik(process, options);
    const ports = [...new Set(options.entryPoints.map(({ port }) => port))];
    return yield* runHttpServer(process, {
      ports: options.servesGateways ? [...ports, ADMIN_PORT] : ports,
      acceptsTls: true,
      certificateOf: (host, { local }) => proxy.certificateOf(host.toLowerCase(), Number(local.replace(/^.*:/, ''))),
      handle: (request, worker) => proxy.answer(request, worker),
    });
  },
});

function* refuse(process: Process, problem: string): Task<number> {
  yield* logError(process, `Command error error=${JSON.stringify(problem)}`);
  return 1;
}

function portProblem({ entryPoints }: TraefikOptions, values: OptionValues): string | undefined {
  const exclusive = entryPoints.filter(({ name }) => values.get(`entrypoints.${name}.reuseport`) !== 'true');
  const addresses = exclusive.map(({ name }) => values.get(`entrypoints.${name}.address`)?.replace(/\/tcp$/i, ''));
  const second = exclusive.find(
    (_, index) => addresses.indexOf(addresses[index]) < index && addresses[index] !== undefined,
  );
  return (
    second && `error while building entryPoint ${second.name}: listen tcp :${second.port}: bind: address already in use`
  );
}

class Traefik {
  readonly #process: Process;
  readonly #options: TraefikOptions;
  readonly #provider: IngressProvider | undefined;
  readonly #ingresses: IngressForwarder;
  readonly #gateways = new Forwarder(flavourOf('traefik'));
  readonly #defaultCertificate: Certificate;

  constructor(process: Process, options: TraefikOptions) {
    const provider = options.ingress && new IngressProvider(process, options.ingress);
    this.#process = process;
    this.#options = options;
    this.#provider = provider;
    this.#ingresses = new IngressForwarder(options);
    this.#defaultCertificate = selfSignedCertificate(
      'CN=TRAEFIK DEFAULT CERT',
      'traefik.default',
      process.system.clock,
    );
    if (provider !== undefined) process.fork((child) => provider.keepStatus(child), { isThread: true });
  }

  *answer(request: HttpRequest, worker: Process): Task<HttpResponse> {
    const entryPoint = this.#options.entryPoints.find(({ port }) => port === request.port);
    if (entryPoint === undefined) return yield* this.#gateways.administer(request, worker);
    const arrival = arrivalOf(request, entryPoint);
    const own = ownAnswer(this.#options, request, arrival);
    if (own !== undefined) return own;
    if (this.#isForGateway(request, arrival))
      return yield* this.#gateways.answer(request, worker, request.serverName || undefined);
    if (this.#provider !== undefined) yield* this.#provider.refresh(worker);
    const response = yield* this.#ingresses.answer(this.#provider?.routers ?? [], request, arrival, worker);
    if (this.#options.writesAccessLog) yield* logAccess(worker, request, response);
    return response;
  }

  /** A certificate that names the host wins over a wildcard. */
  *certificateOf(host: string, port: number): Task<Certificate> {
    if (this.#provider !== undefined) yield* this.#provider.refresh(this.#process);
    const all = [
      ...(listenerFor(this.#gateways.table, port, host)?.certificates ?? []),
      ...(this.#provider?.certificates ?? []),
    ];
    return (
      all.find(({ names }) => names.includes(host)) ??
      all.find((each) => isCertificateFor(each, host)) ??
      this.#defaultCertificate
    );
  }

  /** A listener takes only the requests of its own scheme. */
  #isForGateway(request: HttpRequest, { host, isTls, entryPoint }: Arrival): boolean {
    const listener = listenerFor(this.#gateways.table, request.port, host);
    if (listener !== undefined && isTls !== (listener.certificates !== undefined || entryPoint.hasTls)) return false;
    return this.#options.servesGateways && (this.#provider === undefined || this.#gateways.hasRoute(request));
  }
}

/** Before it routes, Traefik decodes the characters that need no escape, and removes `..` and repeated slashes. */
function arrivalOf(request: HttpRequest, entryPoint: EntryPoint): Arrival {
  const { host, path } = askedIn(request);
  const decoded = path.replace(/%[\da-f]{2}/gi, (escaped) =>
    /[\w.~-]/.test(decodePath(escaped)) ? decodePath(escaped) : escaped,
  );
  return { entryPoint, isTls: request.serverName !== undefined, host, path: normalPath(decoded) ?? '/' };
}
