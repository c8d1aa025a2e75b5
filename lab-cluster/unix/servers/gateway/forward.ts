// Answers the requests to a proxy's listeners, as its routing table says.
import type { Task } from '../../../base/sim/sim.ts';
import { headerOf, type Headers } from '../../http/message.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../../http/server.ts';
import type { Process } from '../../program.ts';
import { commonLogTime } from '../log-time.ts';
import { passOn } from '../nginx/proxy.ts';
import { filteredRequest, filteredResponse, ownAnswer } from './filters.ts';
import type { Flavour } from './flavours.ts';
import { type Asked, entryFor, listenerFor } from './matching.ts';
import {
  CONTROLLER_ADDRESS,
  type RoutingTable,
  type TableBackend,
  type TableEntry,
  type TableListener,
} from './table.ts';

interface Handled {
  readonly response: HttpResponse;
  readonly route?: string;
  readonly endpoint?: string;
}

export class Forwarder {
  table: RoutingTable = { listeners: [] };
  readonly #flavour: Flavour;
  /** How many requests each backend is owed. */
  readonly #credits = new WeakMap<TableBackend, number>();
  readonly #turns = new WeakMap<TableBackend, number>();
  #received = '';

  constructor(flavour: Flavour) {
    this.#flavour = flavour;
  }

  /** Answers on the admin port, where the controller delivers the table. */
  *administer({ client, body }: HttpRequest, worker: Process, onChange?: () => void): Task<HttpResponse> {
    if (client === CONTROLLER_ADDRESS && body !== this.#received) {
      // The texts of the table stay bytes, like those of requests.
      const table = JSON.parse(body) as RoutingTable;
      this.#received = body;
      this.table = table;
      onChange?.();
      const matches = table.listeners.reduce((sum, { entries }) => sum + entries.length, 0);
      yield* worker.complain(`loaded a new routing table: listeners=${table.listeners.length} matches=${matches}\n`);
    }
    return this.#received === '' ? textResponse('waiting for the controller\n', 503) : textResponse('ready\n');
  }

  hasRoute(request: HttpRequest): boolean {
    const asked = askedIn(request);
    const listener = listenerFor(this.table, request.port, asked.host);
    return listener !== undefined && entryFor(listener, asked) !== undefined;
  }

  /** `serverName`: the host that the client named when it began TLS. */
  *answer(request: HttpRequest, worker: Process, serverName: string | undefined): Task<HttpResponse> {
    const { method, target, client } = request;
    const asked = askedIn(request);
    const { response, route = '-', endpoint = '-' } = yield* this.#handle(request, asked, worker, serverName);
    const line = `"${method} ${target} HTTP/1.1" ${response.status} ${response.body?.length ?? 0} "${asked.host}" ${route} ${endpoint}`;
    yield* worker.print(`${client.replace(/:\d+$/, '')} [${commonLogTime(worker.system)}] ${line}\n`);
    return response;
  }

  *#handle(request: HttpRequest, asked: Asked, worker: Process, serverName: string | undefined): Task<Handled> {
    const { error } = this.#flavour;
    const unmatched = { asked: { host: asked.host, path: asked.path } };
    request.carried?.onRouted(unmatched);
    const listener = listenerFor(this.table, request.port, asked.host);
    if (listener === undefined) return { response: error(404) };
    if (serverName !== undefined && listenerFor(this.table, request.port, serverName) !== listener)
      return { response: error(421) };
    const entry = entryFor(listener, asked);
    if (entry === undefined) return { response: error(404) };
    const backend = this.#chooseBackend(entry);
    const filters = [...entry.filters, ...(backend?.filters ?? [])];
    const route = entry.name;
    const [, namespace, name, , rule] = route.split('/');
    const { path, method, headers = [], queryParams = [] } = entry.match;
    const match = { path: path?.value ?? '/', method, values: [...headers, ...queryParams] };
    const chosen = { ...unmatched, match, route: { kind: 'HTTPRoute', key: `${namespace}/${name}` } } as const;
    request.carried?.onRouted(chosen);
    // A filter that the proxy does not know must not be skipped.
    if (filters.some(({ type }) => type === 'ExtensionRef' || type === 'ExternalAuth'))
      return { response: error(500), route };
    const own = ownAnswer(asked, filters, entry.match, listener);
    if (own !== undefined) return { response: filteredResponse(own, filters, asked), route };
    const total = entry.backends.reduce((sum, each) => sum + each.weight, 0);
    const weight = backend && entry.backends.length > 1 ? { own: backend.weight, total } : undefined;
    const routed = {
      ...chosen,
      weight,
      backend: backend && { rule: Number(rule), index: entry.backends.indexOf(backend) },
    };
    request.carried?.onRouted(routed);
    if (backend?.endpoints === undefined) return { response: error(500), route };
    const turn = this.#turns.get(backend) ?? 0;
    this.#turns.set(backend, turn + 1);
    const endpoint = backend.endpoints[turn % backend.endpoints.length];
    if (endpoint === undefined) return { response: error(503), route };
    const sent = filteredRequest({ ...asked, headers: withForwarded(request, listener) }, filters, entry.match);
    request.carried?.onRouted({ ...routed, sentPath: sent.path });
    mirror(worker, request, sent, entry);
    const answer = yield* send(worker, request, sent, endpoint, entry.timeoutMs);
    return {
      response: answer.body === undefined ? error(answer.status) : filteredResponse(answer, filters, asked),
      route,
      endpoint,
    };
  }

  /** Smooth weighted round robin: weights of 9 and 1 give the second backend exactly one request in ten. */
  #chooseBackend({ backends }: TableEntry): TableBackend | undefined {
    const creditOf = (backend: TableBackend): number => this.#credits.get(backend) ?? 0;
    let best: TableBackend | undefined;
    let total = 0;
    for (const backend of backends.filter(({ weight }) => weight > 0)) {
      this.#credits.set(backend, creditOf(backend) + backend.weight);
      total += backend.weight;
      if (best === undefined || creditOf(backend) > creditOf(best)) best = backend;
    }
    if (best !== undefined) this.#credits.set(best, creditOf(best) - total);
    return best;
  }
}

export function askedIn({ method, target, query, headers }: HttpRequest): Asked {
  const host = (headerOf(headers, 'host') ?? '').replace(/:\d+$/, '').toLowerCase();
  const path = target.replace(/^https?:\/\/[^/]*/, '').replace(/\?.*/s, '');
  return { method, host, path, query, headers };
}

function withForwarded({ headers, client }: HttpRequest, { certificates }: TableListener): Headers {
  const clients = [headerOf(headers, 'x-forwarded-for'), client.replace(/:\d+$/, '')].filter(
    (each) => each !== undefined,
  );
  return [
    ...headers.filter(([name]) => !/^x-forwarded-(for|proto)$/i.test(name)),
    ['X-Forwarded-For', clients.join(',')],
    ['X-Forwarded-Proto', certificates === undefined ? 'http' : 'https'],
  ];
}

function send(
  worker: Process,
  request: HttpRequest,
  sent: Asked,
  endpoint: string,
  timeoutMs?: number,
): Task<HttpResponse> {
  const { path, query, headers } = sent;
  const host = [['Host', headerOf(headers, 'host') ?? endpoint]] as const;
  return passOn(
    worker,
    { ...request, headers },
    { url: `http://${endpoint}`, prefix: '', path, query, headers: host, isEncoded: true, timeoutMs },
  );
}

function mirror(worker: Process, request: HttpRequest, sent: Asked, { mirrors }: TableEntry): void {
  const { rng } = worker.system;
  for (const { endpoints, share } of mirrors) {
    const endpoint = endpoints.length > 0 && rng.unit() < share ? endpoints[rng.below(endpoints.length)] : undefined;
    if (endpoint === undefined) continue;
    const copy = function* (child: Process): Task<number> {
      yield* send(child, request, sent, endpoint);
      return 0;
    };
    // The client's connection must not stay open for the copy.
    const descriptors = new Map([...worker.descriptors.keys()].map((number) => [number, undefined]));
    worker.fork(copy, { isThread: true, isDetached: true, descriptors });
  }
}
