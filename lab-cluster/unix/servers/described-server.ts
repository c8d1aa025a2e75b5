// The server of an image that is only described: its routes and one page for all other paths, or no protocol at all.
import type { Task } from '../../base/sim/sim.ts';
import { toBytes } from '../bytes.ts';
import { headerOf } from '../http/message.ts';
import { matchesRoute } from '../http/paths.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../http/server.ts';
import type { Bytes, Process, Program } from '../program.ts';
import { serveConnections } from '../sockets/serve-connections.ts';
import { type CalledService, callServices } from './called-services.ts';
import { runHttpServer } from './http-program.ts';
import { clientOf, type Route, RouteScripts } from './route-scripts.ts';

export interface DescribedServer {
  readonly ports: readonly number[];
  readonly loopbackPorts?: readonly number[];
  readonly tlsPorts: readonly number[];
  /** It is not known which ports are for HTTPS, so all but the `plainPorts` accept it. */
  readonly acceptsTls?: boolean;
  readonly plainPorts?: readonly number[];
  /** Answers a POST as a webhook. Undefined: the body is no review. */
  readonly review?: (
    path: Bytes,
    body: Bytes,
  ) => Task<{ readonly status: number; readonly text: string; readonly delayMs: number } | undefined>;
  /** With `{pod}`, `{path}`, `{ip}`, `{client}`, `{iso}` and `{services}`. Absent: the program does not speak HTTP. */
  readonly page?: Bytes;
  readonly routes?: readonly Route[];
  /** A folder with further commands for the scripts of routes. */
  readonly toolFolder?: Bytes;
  readonly exitCode: number;
  /** The CPU time for each request. */
  readonly requestMs?: number;
  /** What it prints for a request, with `{method}`, `{path}`, `{client}` and `{count}`. */
  readonly logLine?: () => Bytes;
}

export function describedServer({
  ports,
  loopbackPorts = [],
  tlsPorts,
  acceptsTls = false,
  plainPorts = [],
  review,
  page,
  routes = [],
  toolFolder,
  exitCode,
  requestMs = 0,
  logLine,
}: DescribedServer): Program {
  if (page === undefined)
    return (process) => serveConnections(process, { ports, loopbackPorts, serve: listenOnly, exitCode });
  let count = 0;
  const handle = function* handle(request: HttpRequest, worker: Process, scripts: RouteScripts): Task<HttpResponse> {
    const { method, path } = request;
    const route = routes.find((each) => matchesRoute(each, method, path));
    yield* worker.compute(requestMs);
    if (logLine !== undefined)
      yield* worker.print(`${fill(logLine(), { method, path, client: clientOf(request), count: String(++count) })}\n`);
    if (route?.text !== undefined)
      return textResponse(fill(route.text, valuesOf(request, worker)), route.status, route.type);
    if (route !== undefined) return yield* scripts.answer(route, request, worker);
    const reviewed =
      request.method === 'POST' && review !== undefined ? yield* review(request.path, request.body) : undefined;
    if (reviewed === undefined) return yield* answer(request, worker, page);
    if (reviewed.delayMs > 0) yield* worker.sleep(reviewed.delayMs);
    return textResponse(
      toBytes(reviewed.text),
      reviewed.status,
      reviewed.status === 200 ? 'application/json' : 'text/plain; charset=utf-8',
    );
  };
  return (process) => {
    const scripts = new RouteScripts(process, toolFolder);
    const server = { ports, loopbackPorts, tlsPorts, acceptsTls, plainPorts, exitCode };
    return runHttpServer(process, { ...server, handle: (request, worker) => handle(request, worker, scripts) });
  };
}

/** The protocol is unknown, so the server reads what a client sends and says nothing. */
function* listenOnly(_: Process, connection: { read(): Task<Bytes> }): Task<void> {
  while ((yield* connection.read()) !== '');
}

function fill(text: Bytes, values: Readonly<Record<string, Bytes>>): Bytes {
  return text.replace(/\{(\w+)\}/g, (all, name: string) => (Object.hasOwn(values, name) ? (values[name] ?? '') : all));
}

function valuesOf(request: HttpRequest, { system }: Process): Readonly<Record<string, Bytes>> {
  return {
    pod: system.hostname,
    path: request.path,
    ip: system.network.addresses[0] ?? '',
    client: clientOf(request),
    iso: new Date(system.clock.calendar.dateUs(system.clock.nowUs) / 1000).toISOString(),
  };
}

function* answer(request: HttpRequest, worker: Process, page: Bytes): Task<HttpResponse> {
  const { path, headers } = request;
  const { system } = worker;
  const isForPeople = path === '/' && page.includes('{services}');
  const services = isForPeople ? yield* callServices(worker) : [];
  const text = fill(page, {
    ...valuesOf(request, worker),
    services: services.map(({ host, port, result }) => `${host}:${port} ${result}\n`).join(''),
  });
  if (isForPeople && headerOf(headers, 'accept')?.includes('text/html') === true) {
    return textResponse(
      htmlPage(system.hostname, text.split('\n')[0] ?? '', services),
      200,
      'text/html; charset=utf-8',
    );
  }
  const type = text.trimStart().startsWith('<')
    ? 'text/html'
    : /^\s*[{[]/.test(text)
      ? 'application/json'
      : 'text/plain';
  return textResponse(text, 200, `${type}; charset=utf-8`);
}

function htmlPage(pod: Bytes, text: Bytes, services: readonly CalledService[]): Bytes {
  const rows = services.map(({ host, port, result }) => `<tr><td>${host}:${port}</td><td>${result}</td></tr>\n`);
  const table = services.length === 0 ? '' : `<h2>Services that it called</h2>\n<table>\n${rows.join('')}</table>\n`;
  const style = 'body { font-family: sans-serif; margin: 3em; } td { padding: 0.2em 2em 0.2em 0; }';
  return `<!DOCTYPE html>\n<html>\n<head><title>${pod}</title><style>${style}</style></head>\n<body>\n<h1>${pod}</h1>\n<p>${text}</p>\n${table}</body>\n</html>\n`;
}
