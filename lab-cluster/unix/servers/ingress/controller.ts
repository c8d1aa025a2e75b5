// ingress-nginx: routes requests as the Ingresses of the cluster say. It reads them from the API server, like any other client.
// Simplified: it asks every 10 s and before it answers, instead of watching.
import type { Task } from '../../../base/sim/sim.ts';
import { headerOf, type Headers } from '../../http/message.ts';
import { type HttpRequest, type HttpResponse, jsonResponse, textResponse } from '../../http/server.ts';
import type { Bytes, Process } from '../../program.ts';
import { defineServer } from '../../tool.ts';
import { runHttpServer } from '../http-program.ts';
import { commonLogTime } from '../log-time.ts';
import { passOn } from '../nginx/proxy.ts';
import { nginxReasons } from '../nginx/reasons.ts';
import { optionValue } from '../option-values.ts';
import { type Certificate, certificateDate } from '../../sockets/certificate.ts';
import { ApiClient } from './api-client.ts';
import { certificateFor, fakeCertificate } from './certificates.ts';
import { errorPage } from './error-page.ts';
import { type IngressState, keyOf } from './objects.ts';
import { annotation, findRoute, isRedirected, type Route } from './routes.ts';
import { type ClassOptions, endpointsOf, readState } from './state.ts';
import { describeIngresses, missingServices, StatusWriter } from './status.ts';

const YEAR_S = 365 * 24 * 3600;
const STATUS_PORT = 10_254;
const WEBHOOK_PORT = 8443;
const PLAIN_PORT = 80;
const TLS_PORT = 443;
const POLL_MS = 10_000;
/** An answer uses a state that is at most this old. */
const FRESH_US = 1_000_000;

const BANNER = `-------------------------------------------------------------------------------
NGINX Ingress controller
  Repository:    https://github.com/kubernetes/ingress-nginx
-------------------------------------------------------------------------------

`;

export const ingressController = defineServer({
  names: ['nginx-ingress-controller'],
  folder: '/usr/bin',
  *run(process) {
    yield* process.print(BANNER);
    const controller = new Controller(process);
    process.fork((child) => controller.keepStatus(child), { isThread: true });
    return yield* runHttpServer(process, {
      ports: [PLAIN_PORT, TLS_PORT, WEBHOOK_PORT, STATUS_PORT],
      tlsPorts: [TLS_PORT, WEBHOOK_PORT],
      certificateOf: (host) => controller.certificateOf(process, host),
      reasons: nginxReasons,
      handle: (request, worker) => controller.answer(request, worker),
    });
  },
});

class Controller {
  readonly #api: ApiClient;
  readonly #classes: ClassOptions;
  readonly #status: StatusWriter;
  readonly #fake: Certificate;
  #state: IngressState = { ingresses: [], services: new Map(), slices: new Map(), certificates: new Map() };
  #readAtUs = -FRESH_US;
  #described = '';
  /** For the choice of endpoints in turn, by backend. */
  readonly #turns = new Map<string, number>();

  constructor(process: Process) {
    const { argv } = process;
    this.#api = new ApiClient(process, 'nginx-ingress-controller');
    this.#classes = {
      controller: optionValue(argv, 'controller-class') ?? 'k8s.io/ingress-nginx',
      name: optionValue(argv, 'ingress-class') ?? 'nginx',
      takesUnclassed: optionValue(argv, 'watch-ingress-without-class') === 'true',
    };
    const { clock } = process.system;
    const startS = clock.calendar.dateUs(clock.nowUs) / 1_000_000;
    this.#fake = fakeCertificate(certificateDate(startS), certificateDate(startS + YEAR_S));
    this.#status = new StatusWriter(this.#api, optionValue(argv, 'publish-service') ?? '', clock);
  }

  *keepStatus(process: Process): Task<number> {
    for (;;) {
      yield* this.#refresh(process);
      yield* this.#status.write(this.#state);
      yield* process.sleep(POLL_MS);
    }
  }

  *answer(request: HttpRequest, worker: Process): Task<HttpResponse> {
    if (request.port === STATUS_PORT) return request.path === '/healthz' ? textResponse('ok') : textResponse('404 page not found\n', 404);
    if (request.port === WEBHOOK_PORT) return review(request);
    yield* this.#refresh(worker);
    const host = (headerOf(request.headers, 'host') ?? '').replace(/:\d+$/, '').toLowerCase();
    const isPlain = request.port === PLAIN_PORT;
    const route = findRoute(this.#state.ingresses, host, request.path);
    const name = route === undefined ? 'upstream-default-backend' : nameOf(route);
    if (route !== undefined && isPlain && isRedirected(route.ingress, host)) {
      const headers = [['Location', `https://${host}${request.target}`]] as const;
      return yield* logged(worker, request, name, '', { ...errorPage(308), headers: [['Content-Type', 'text/html'], ...headers] });
    }
    const targets = route === undefined ? undefined : endpointsOf(this.#state, route.ingress.metadata.namespace, route.backend);
    const target = targets?.[this.#turn(name) % Math.max(1, targets.length)] ?? '';
    if (route === undefined || target === '') return yield* logged(worker, request, name, '', errorPage(route === undefined ? 404 : 503));
    const scheme = annotation(route.ingress, 'backend-protocol') === 'HTTPS' ? 'https' : 'http';
    const answer = yield* passOn(worker, request, {
      url: `${scheme}://${target}`,
      prefix: '',
      path: route.path,
      query: request.query,
      headers: forwarded(request, host, isPlain, worker),
    });
    const response = answer.body === undefined && answer.status >= 500 ? errorPage(answer.status) : answer;
    const security = isPlain ? [] : [['Strict-Transport-Security', 'max-age=31536000; includeSubDomains'] as const];
    return yield* logged(worker, request, name, target, { ...response, headers: [...(response.headers ?? []), ...security] });
  }

  *certificateOf(process: Process, host: string): Task<Certificate> {
    yield* this.#refresh(process);
    return certificateFor(this.#state, host.toLowerCase()) ?? this.#fake;
  }

  #turn(name: string): number {
    const turn = this.#turns.get(name) ?? 0;
    this.#turns.set(name, turn + 1);
    return turn;
  }

  /** Keeps the old state while the API server does not answer. */
  *#refresh(process: Process): Task<void> {
    const { clock } = process.system;
    if (clock.nowUs - this.#readAtUs < FRESH_US) return;
    const state = yield* readState(this.#api, this.#classes);
    if (state === undefined) return;
    this.#readAtUs = clock.nowUs;
    this.#state = state;
    const described = describeIngresses(state);
    if (described === this.#described) return;
    this.#described = described;
    yield* process.complain('"Configuration changes detected, backend reload required"\n');
    for (const service of missingServices(state))
      yield* process.complain(`Error obtaining Endpoints for Service "${service}": no object matching key "${service}" in local store\n`);
    yield* process.complain('"Backend successfully reloaded"\n');
  }
}

/** `default-web-80`, as the access log names the backend. */
function nameOf({ ingress, backend }: Route): string {
  const { name = '', port } = backend.service ?? {};
  return `${keyOf(ingress).split('/')[0]}-${name}-${port?.name ?? port?.number ?? ''}`;
}

function forwarded({ client }: HttpRequest, host: Bytes, isPlain: boolean, { system }: Process): Headers {
  const address = client.replace(/:\d+$/, '');
  const scheme = isPlain ? 'http' : 'https';
  const id = Array.from({ length: 32 }, () => system.rng.below(16).toString(16)).join('');
  return [
    ['Host', host],
    ['X-Request-ID', id],
    ['X-Real-IP', address],
    ['X-Forwarded-For', address],
    ['X-Forwarded-Host', host],
    ['X-Forwarded-Port', isPlain ? '80' : '443'],
    ['X-Forwarded-Proto', scheme],
    ['X-Forwarded-Scheme', scheme],
    ['X-Scheme', scheme],
  ];
}

function* logged(worker: Process, request: HttpRequest, backend: Bytes, target: Bytes, response: HttpResponse): Task<HttpResponse> {
  const { client, method, headers } = request;
  const { status, body = '' } = response;
  const quoted = (name: string): Bytes => `"${headerOf(headers, name) ?? '-'}"`;
  const address = client.replace(/:\d+$/, '');
  const line = `"${method} ${request.target} HTTP/1.1" ${status} ${body.length} ${quoted('referer')} ${quoted('user-agent')}`;
  const upstream = target === '' ? '-' : `${target} ${body.length} 0.001 ${status}`;
  yield* worker.print(
    `${address} - - [${commonLogTime(worker.system)}] ${line} ${request.body.length} 0.001 [${backend}] [] ${upstream}\n`,
  );
  return response;
}

/** The admission webhook. Simplified: it accepts every Ingress. */
function review({ body }: HttpRequest): HttpResponse {
  const uid = /"uid"\s*:\s*"([^"]+)"/.exec(body)?.[1] ?? '';
  return jsonResponse({ kind: 'AdmissionReview', apiVersion: 'admission.k8s.io/v1', response: { uid, allowed: true } });
}
