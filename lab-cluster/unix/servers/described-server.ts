// The server of an image that is only described: one page for all paths, or no protocol at all.
import type { Task } from '../../base/sim/sim.ts';
import { toBytes } from '../bytes.ts';
import { headerOf } from '../http/message.ts';
import { formValues } from '../http/paths.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../http/server.ts';
import type { Bytes, Process, Program } from '../program.ts';
import { serveConnections } from '../sockets/serve-connections.ts';
import { type CalledService, callServices } from './called-services.ts';
import { outputOf } from './command-output.ts';
import { runHttpServer } from './http-program.ts';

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
  readonly routes?: readonly ScriptRoute[];
  readonly exitCode: number;
  /** The CPU time for each request. */
  readonly requestMs?: number;
  /** What it prints for a request, with `{path}` and `{count}`. */
  readonly logLine?: () => Bytes;
}

/** A path whose answer a shell script prints. Its variables `query_name` are the values of the query. */
export interface ScriptRoute {
  readonly path: Bytes;
  readonly type: Bytes;
  readonly script: Bytes;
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
  exitCode,
  requestMs = 0,
  logLine,
}: DescribedServer): Program {
  if (page === undefined)
    return (process) => serveConnections(process, { ports, loopbackPorts, serve: listenOnly, exitCode });
  let count = 0;
  const handle = function* handle(request: HttpRequest, worker: Process): Task<HttpResponse> {
    const route = routes.find(
      ({ path }) => path === request.path || (path.endsWith('/*') && request.path.startsWith(path.slice(0, -1))),
    );
    yield* worker.compute(requestMs);
    const line = logLine?.().replaceAll('{count}', String(++count));
    if (line !== undefined) yield* worker.print(`${line.replaceAll('{path}', () => request.path)}\n`);
    if (route !== undefined) return yield* runScript(request, worker, route);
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
  return (process) =>
    runHttpServer(process, { ports, loopbackPorts, tlsPorts, acceptsTls, plainPorts, handle, exitCode });
}

/** The protocol is unknown, so the server reads what a client sends and says nothing. */
function* listenOnly(_: Process, connection: { read(): Task<Bytes> }): Task<void> {
  while ((yield* connection.read()) !== '');
}

function* runScript({ query, path }: HttpRequest, worker: Process, { type, script }: ScriptRoute): Task<HttpResponse> {
  const environment = new Map([...worker.environment, ['REQUEST_PATH', path]]);
  for (const [name, value] of formValues(query)) if (/^\w+$/.test(name)) environment.set(`query_${name}`, value);
  const { code, output } = yield* outputOf(worker, ['sh', '-c', script], environment);
  return textResponse(output, code === 0 ? 200 : 500, type);
}

function* answer({ path, client, headers }: HttpRequest, worker: Process, page: Bytes): Task<HttpResponse> {
  const { system } = worker;
  const isForPeople = path === '/' && page.includes('{services}');
  const services = isForPeople ? yield* callServices(worker) : [];
  const values: Readonly<Record<string, Bytes>> = {
    pod: system.hostname,
    path,
    ip: system.network.addresses[0] ?? '',
    client: client.replace(/:\d+$/, ''),
    iso: new Date(system.clock.calendar.dateUs(system.clock.nowUs) / 1000).toISOString(),
    services: services.map(({ host, port, result }) => `${host}:${port} ${result}\n`).join(''),
  };
  const text = page.replace(/\{(\w+)\}/g, (all, name: string) =>
    Object.hasOwn(values, name) ? (values[name] ?? '') : all,
  );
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
