// Answers a request as Traefik's routers say, and records the choice, also that of a router which Traefik has left out.
import type { Task } from '../../../base/sim/sim.ts';
import { headerOf, type Headers } from '../../http/message.ts';
import { demandedBy, type HttpRequest, type HttpResponse } from '../../http/server.ts';
import type { ProxyChoice, RefusingSetting } from '../../network.ts';
import type { Process } from '../../program.ts';
import { flavourOf } from '../gateway/flavours.ts';
import { keyOf } from '../ingress/objects.ts';
import { passOn } from '../nginx/proxy.ts';
import { type Arrival, matchesRule, receives, type Router, type Servers, type SkipReason } from './routers.ts';
import { usedEntryPoints } from './rules/annotations.ts';
import type { TraefikOptions } from './rules/options.ts';

const { error } = flavourOf('traefik');
const CONNECT_TIMEOUT_MS = 30_000;
/** Simplified: Traefik waits for an answer without a limit. */
const READ_TIMEOUT_MS = 3_600_000;

/** For the other reasons, the Service itself shows what is wrong. */
const SETTINGS: Readonly<Partial<Record<SkipReason, RefusingSetting>>> = {
  annotation: 'annotation',
  'no middleware': 'annotation',
  'external name': 'external name',
  'beside rules': 'default backend',
  'second default': 'default backend',
};

export class IngressForwarder {
  readonly #options: TraefikOptions;
  /** For the choice of endpoints in turn, by Service and port. */
  readonly #turns = new Map<string, number>();

  constructor(options: TraefikOptions) {
    this.#options = options;
  }

  *answer(routers: readonly Router[], request: HttpRequest, arrival: Arrival, worker: Process): Task<HttpResponse> {
    const matching = routers.filter((router) => matchesRule(router, arrival));
    const receiving = matching.filter((router) => receives(router, arrival));
    const router = receiving.find(({ servers }) => typeof servers !== 'string') ?? receiving[0] ?? matching[0];
    request.carried?.onRouted(choiceOf(router, arrival));
    if (router === undefined) return error(404);
    const { servers, settings } = router;
    if (typeof servers === 'string')
      return SETTINGS[servers] === undefined ? error(404) : demandedBy(SETTINGS[servers], error(404));
    if (receiving.length > 0) return yield* this.#send(router, servers, request, arrival, worker);
    const isReachable = usedEntryPoints(settings, this.#options.entryPoints).length > 0;
    return demandedBy(isReachable ? 'other entry point' : 'unknown entry point', error(404));
  }

  *#send(
    router: Router,
    { scheme, endpoints, hasOwnTransport }: Servers,
    request: HttpRequest,
    arrival: Arrival,
    worker: Process,
  ): Task<HttpResponse> {
    const name = `${serviceOf(router)}:${JSON.stringify(router.backend.service?.port)}`;
    const turn = this.#turns.get(name) ?? 0;
    this.#turns.set(name, turn + 1);
    const endpoint = endpoints[turn % endpoints.length];
    if (endpoint === undefined) return error(503);
    // Simplified: no certificate of a pod passes, because hardly any names the pod's address and has a public issuer.
    if (scheme === 'https' && this.#options.verifiesBackends && !hasOwnTransport)
      return demandedBy('backend certificate', error(500));
    const answer = yield* passOn(worker, request, {
      url: `${scheme === 'https' ? scheme : 'http'}://${endpoint}`,
      prefix: '',
      path: arrival.path,
      query: request.query,
      headers: forwardedHeaders(request, arrival, worker),
      isEncoded: true,
      keepsHeaders: true,
      connectTimeoutMs: CONNECT_TIMEOUT_MS,
      timeoutMs: READ_TIMEOUT_MS,
    });
    return answer.body === undefined ? error(answer.status) : answer;
  }
}

function choiceOf(router: Router | undefined, { host, path }: Arrival): ProxyChoice {
  if (router === undefined) return { asked: { host, path } };
  const { ingress } = router;
  return {
    asked: { host, path },
    route: { kind: 'Ingress', key: keyOf(ingress), uid: ingress.metadata.uid },
    match: router.path === undefined ? undefined : { path: router.path },
    backend: serviceOf(router),
    sentPath: path,
  };
}

function serviceOf({ ingress, backend }: Router): string | undefined {
  return backend.service && `${ingress.metadata.namespace}/${backend.service.name}`;
}

/** Traefik trusts no client by default, so it replaces the values that a client has sent. */
function forwardedHeaders({ headers, client }: HttpRequest, { isTls }: Arrival, { system }: Process): Headers {
  const host = headerOf(headers, 'host') ?? '';
  const address = client.replace(/:\d+$/, '');
  return [
    ['Host', host],
    ['X-Forwarded-For', address],
    ['X-Forwarded-Host', host],
    ['X-Forwarded-Port', /:(\d+)$/.exec(host)?.[1] ?? (isTls ? '443' : '80')],
    ['X-Forwarded-Proto', isTls ? 'https' : 'http'],
    ['X-Forwarded-Server', system.hostname],
    ['X-Real-Ip', address],
  ];
}
