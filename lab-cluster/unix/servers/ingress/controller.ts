// ingress-nginx: routes requests as the Ingresses of the cluster say. It reads them from the API server, like any other
// client.
// Simplified: it asks every 10 s and before it answers, instead of watching.
import type { Task } from '../../../base/sim/sim.ts';
import { headerOf, type Headers } from '../../http/message.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../../http/server.ts';
import { toBytes, toText } from '../../bytes.ts';
import type { ProxyChoice } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { defineServer } from '../../tool.ts';
import { runHttpServer } from '../http-program.ts';
import { commonLogTime } from '../log-time.ts';
import { passOn } from '../nginx/proxy.ts';
import { nginxReasons } from '../nginx/reasons.ts';
import { optionValue } from '../option-values.ts';
import type { Certificate } from '../../sockets/certificate.ts';
import { readReview, refusalOf, reviewAnswer } from './admission.ts';
import { settingsOf } from './rules/settings.ts';
import { ApiClient } from './api-client.ts';
import { goesToCanary, stickyHeaders, stickyTarget, canaryFacts } from './balancing.ts';
import { certificateFor, selfSignedCertificate } from './certificates.ts';
import { corsHeaders } from './cors.ts';
import { errorPage } from './error-page.ts';
import { type IngressObject, type IngressState, keyOf } from './objects.ts';
import { denialOf, ownAnswer, type Visit } from './own-answers.ts';
import { recordOf } from './records.ts';
import { findRoute, type Route } from './routes.ts';
import { type Annotations, annotationOf } from './rules/annotations.ts';
import { type ControllerOptions, emptyState, endpointsOf, readIngresses, readState } from './state.ts';
import { describeIngresses, missingServices, StatusWriter } from './status.ts';

const YEAR_S = 365 * 24 * 3600;
const STATUS_PORT = 10_254;
const WEBHOOK_PORT = 8443;
const PLAIN_PORT = 80;
const TLS_PORT = 443;
const POLL_MS = 10_000;
/** An answer uses a state that is at most this old. */
const FRESH_US = 1_000_000;
const CONNECT_TIMEOUT_S = 5;
const READ_TIMEOUT_S = 60;
/** `proxy_next_upstream_tries` */
const MAX_TRIES = 3;
const NEVER_REPEATED = ['POST', 'PATCH', 'LOCK'];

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
      *certificateOf(host, { local }) {
        // Simplified: the port of the webhook shows no certificate.
        return local.endsWith(`:${WEBHOOK_PORT}`) ? undefined : yield* controller.certificateOf(process, host);
      },
      tlsVersionsOf: (_host, { local }) => (local.endsWith(`:${TLS_PORT}`) ? controller.tlsVersions : undefined),
      reasons: nginxReasons,
      handle: (request, worker) => controller.answer(request, worker),
    });
  },
});

class Controller {
  readonly #api: ApiClient;
  readonly #options: ControllerOptions;
  readonly #status: StatusWriter;
  readonly #fake: Certificate;
  #state: IngressState = emptyState();
  #readAtUs = -FRESH_US;
  #described = '';
  /** For the choice of endpoints in turn, by backend. */
  readonly #turns = new Map<string, number>();

  constructor(process: Process) {
    const { argv } = process;
    this.#api = new ApiClient(process, 'nginx-ingress-controller');
    this.#options = {
      argv,
      release: process.environment.get('CONTROLLER_RELEASE'),
      configMap: optionValue(argv, 'configmap'),
      controller: optionValue(argv, 'controller-class') ?? 'k8s.io/ingress-nginx',
      name: optionValue(argv, 'ingress-class') ?? 'nginx',
      takesUnclassed: optionValue(argv, 'watch-ingress-without-class') === 'true',
    };
    const { clock } = process.system;
    this.#fake = selfSignedCertificate(
      'O=Acme Co; CN=Kubernetes Ingress Controller Fake Certificate',
      'ingress.local',
      clock,
    );
    this.#status = new StatusWriter(
      this.#api,
      optionValue(argv, 'publish-service') ?? '',
      clock,
      optionValue(argv, 'publish-status-address'),
    );
  }

  *keepStatus(process: Process): Task<number> {
    for (;;) {
      yield* this.#refresh(process);
      yield* this.#status.write(this.#state);
      yield* process.sleep(POLL_MS);
    }
  }

  *answer(request: HttpRequest, worker: Process): Task<HttpResponse> {
    if (request.port === STATUS_PORT)
      return request.path === '/healthz' ? textResponse('ok') : textResponse('404 page not found\n', 404);
    if (request.port === WEBHOOK_PORT) return yield* this.#review(request);
    yield* this.#refresh(worker);
    const host = (headerOf(request.headers, 'host') ?? '').replace(/:\d+$/, '').toLowerCase();
    const visit = { request, host, isPlain: request.port === PLAIN_PORT };
    const state = this.#state;
    const found = findRoute(state.ingresses, host, request.path);
    request.carried?.onRouted(choiceOf(visit, found));
    if (found === undefined) return yield* logged(worker, request, 'upstream-default-backend', '', errorPage(404));
    const route = { ...found, ingress: withDefaults(found.ingress, state) };
    const own = ownAnswer(state, route.ingress, visit);
    const { target, response } =
      own === undefined ? yield* this.#forward(route, visit, worker) : { target: '', response: own };
    const cors = corsHeaders(route.ingress.metadata.annotations, request);
    const kept = (response.headers ?? []).filter(([name]) => headerOf(cors, name.toLowerCase()) === undefined);
    const security =
      visit.isPlain || !state.settings.sendsHsts
        ? []
        : [['Strict-Transport-Security', 'max-age=31536000; includeSubDomains'] as const];
    return yield* logged(worker, request, nameOf(route), target, {
      ...response,
      headers: [...kept, ...security, ...cors],
    });
  }

  /** After a timeout or a refused connection, nginx tries the next endpoint. */
  *#forward(
    route: Route,
    visit: Visit,
    worker: Process,
  ): Task<{ readonly target: string; readonly response: HttpResponse }> {
    const { request } = visit;
    const { annotations } = route.ingress.metadata;
    const targetsOf = ({ ingress, backend }: Backend): readonly string[] =>
      endpointsOf(this.#state, ingress.metadata.namespace, backend) ?? [];
    const { canary } = route;
    const hasCanary = canary !== undefined && targetsOf(canary).length > 0;
    const isCanary = hasCanary && goesToCanary(canary.ingress.metadata.annotations, request, worker.system.rng);
    const chosen = isCanary ? canary : route;
    const targets = targetsOf(chosen);
    const service = chosen.backend.service && `${chosen.ingress.metadata.namespace}/${chosen.backend.service.name}`;
    const split = hasCanary && canaryFacts(canary.ingress.metadata.annotations, request, isCanary);
    request.carried?.onRouted({
      ...choiceOf(visit, route),
      route: routeOf(chosen),
      backend: service,
      sentPath: route.path,
      ...split,
    });
    const headers = targets.length === 0 ? [] : forwarded(visit, annotations, worker);
    for (let tries = 1; ; tries++) {
      const sticky = tries === 1 ? stickyTarget(annotations, request, targets) : undefined;
      const target = sticky ?? targets[this.#turn(nameOf(chosen)) % Math.max(1, targets.length)];
      if (target === undefined) return { target: '', response: errorPage(503) };
      const answer = yield* passOn(worker, request, {
        url: `${usesTls(annotations, visit) ? 'https' : 'http'}://${target}`,
        prefix: '',
        path: route.path,
        query: request.query,
        headers,
        connectTimeoutMs: timeoutMsOf(annotations, 'proxy-connect-timeout', CONNECT_TIMEOUT_S),
        timeoutMs: timeoutMsOf(annotations, 'proxy-read-timeout', READ_TIMEOUT_S),
      });
      if (answer.body !== undefined || answer.status < 500) {
        const cookie = stickyHeaders(annotations, request, target, route.rulePath);
        return { target, response: { ...answer, headers: [...(answer.headers ?? []), ...cookie] } };
      }
      // Simplified: the only endpoint is asked again after a timeout, but not after a refusal, which would only repeat
      // itself.
      const isRepeated =
        tries < MAX_TRIES && !NEVER_REPEATED.includes(request.method) && (answer.status === 504 || targets.length > 1);
      if (!isRepeated) return { target, response: errorPage(answer.status) };
    }
  }

  *#review({ body }: HttpRequest): Task<HttpResponse> {
    const review = readReview(toText(body));
    const { ingress } = review;
    const own = ingress && (yield* readIngresses(this.#api, this.#options, ingress));
    const refusal =
      ingress && own?.ownsCandidate === true ? refusalOf(ingress, own.ingresses, own.settings) : undefined;
    return textResponse(
      toBytes(JSON.stringify(reviewAnswer(review, refusal, settingsOf(this.#options)))),
      200,
      'application/json',
    );
  }

  *certificateOf(process: Process, host: string): Task<Certificate> {
    yield* this.#refresh(process);
    return certificateFor(this.#state, host.toLowerCase()) ?? this.#fake;
  }

  get tlsVersions(): readonly string[] | undefined {
    return this.#state.settings.tlsVersions;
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
    const state = yield* readState(this.#api, this.#options);
    if (state === undefined) return;
    this.#readAtUs = clock.nowUs;
    this.#state = state;
    const records = state.ingresses.map((each) => [keyOf(each), recordOf(each, state, this.#options)] as const);
    process.record({ type: 'ingresses', read: Object.fromEntries(records) });
    const denials = state.ingresses.flatMap((ingress) => {
      const denial = denialOf(state, ingress);
      return denial === undefined
        ? []
        : [`"error reading Ingress annotation" err=${JSON.stringify(denial)} ingress="${keyOf(ingress)}"`];
    });
    const complaints = [...state.refusals, ...denials].map((line) => `${toBytes(line)}\n`).join('');
    const described = describeIngresses(state) + complaints;
    if (described === this.#described) return;
    this.#described = described;
    yield* process.complain(`${complaints}"Configuration changes detected, backend reload required"\n`);
    for (const service of missingServices(state))
      yield* process.complain(
        `Error obtaining Endpoints for Service "${service}": no object matching key "${service}" in local store\n`,
      );
    yield* process.complain('"Backend successfully reloaded"\n');
  }
}

type Backend = Pick<Route, 'ingress' | 'backend'>;

function choiceOf({ host, request: { path } }: Visit, route: Route | undefined): ProxyChoice {
  if (route === undefined) return { asked: { host, path } };
  const match = route.backend === route.ingress.spec.defaultBackend ? undefined : { path: route.rulePath };
  return { asked: { host, path }, route: routeOf(route), match };
}

function routeOf({ ingress }: Backend): NonNullable<ProxyChoice['route']> {
  return { kind: 'Ingress', key: keyOf(ingress), uid: ingress.metadata.uid };
}

/** The controller's ConfigMap gives some annotations a default. */
function withDefaults(ingress: IngressObject, { settings }: IngressState): IngressObject {
  return {
    ...ingress,
    metadata: { ...ingress.metadata, annotations: { ...settings.defaults, ...ingress.metadata.annotations } },
  };
}

/** Simplified: a gRPC or FastCGI backend gets HTTP/1.1, too. */
function usesTls(annotations: Annotations, { isPlain }: Visit): boolean {
  const protocol = annotationOf(annotations, 'backend-protocol')?.toUpperCase();
  return protocol === 'HTTPS' || protocol === 'GRPCS' || (protocol === 'AUTO_HTTP' && !isPlain);
}

function timeoutMsOf(annotations: Annotations, name: string, unsetS: number): number {
  const seconds = Number(annotationOf(annotations, name));
  return (seconds > 0 ? Math.min(seconds, YEAR_S) : unsetS) * 1000;
}

/** `default-web-80`, as the access log names the backend. */
function nameOf({ ingress, backend }: Backend): string {
  const { name = '', port } = backend.service ?? {};
  return `${keyOf(ingress).split('/')[0]}-${name}-${port?.name ?? port?.number ?? ''}`;
}

function forwarded({ request, host, isPlain }: Visit, annotations: Annotations, { system }: Process): Headers {
  const prefix = annotationOf(annotations, 'x-forwarded-prefix');
  const address = request.client.replace(/:\d+$/, '');
  const scheme = isPlain ? 'http' : 'https';
  const id = Array.from({ length: 32 }, () => system.rng.below(16).toString(16)).join('');
  return [
    ['Host', annotationOf(annotations, 'upstream-vhost')?.replace(/^\$(?:best_http_|http_)?host$/, host) ?? host],
    ['X-Request-ID', id],
    ['X-Real-IP', address],
    ['X-Forwarded-For', address],
    ['X-Forwarded-Host', host],
    ['X-Forwarded-Port', isPlain ? '80' : '443'],
    ['X-Forwarded-Proto', scheme],
    ['X-Forwarded-Scheme', scheme],
    ['X-Scheme', scheme],
    ...(prefix === undefined ? [] : [['X-Forwarded-Prefix', prefix] as const]),
  ];
}

function* logged(
  worker: Process,
  request: HttpRequest,
  backend: Bytes,
  target: Bytes,
  response: HttpResponse,
): Task<HttpResponse> {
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
