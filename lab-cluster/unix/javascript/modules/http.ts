// The modules http and https, and `fetch`.
import type { Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';
import { toBytes, toText as decode } from '../../bytes.ts';
import { errorText } from '../../files/error-text.ts';
import { type ClientResponse, exchange } from '../../http/client.ts';
import { type HttpRequest, type HttpResponse, type HttpServer, serveHttp } from '../../http/server.ts';
import { reasonOf } from '../../http/status.ts';
import { hostWithPort, parseUrl } from '../../http/url.ts';
import { keepSocket, openConnection } from '../../sockets/descriptors.ts';
import type { Child, Process } from '../../program.ts';
import type { Listener } from '../../network.ts';
import { isLoopback } from '../../sockets/loopback.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { parseJson } from '../builtins/json.ts';
import { markAs } from '../missing-parts.ts';
import { toText } from '../operators.ts';
import { createPromise, reject, resolve } from '../promises.ts';
import { getProperty, keysOf } from '../properties.ts';
import type { Realm } from '../realm.ts';
import { JsBuffer, JsFunction, JsObject, NotSimulated, Thrown, type Value } from '../values.ts';
import { addEvents, emit } from './events.ts';

/** The descriptor of a connection in the thread that serves it. */
const FIRST_SOCKET = 3;

function bytesOf(realm: Realm, value: Value): string {
  return value instanceof JsBuffer ? value.bytes : toBytes(toText(realm, value));
}

function headersFrom(realm: Realm, value: Value): (readonly [string, string])[] {
  return keysOf(realm, value).map((key) => [toBytes(key), toBytes(toText(realm, getProperty(realm, value, key)))]);
}

export function httpModule(realm: Realm): JsObject {
  const request = (isGet: boolean) =>
    function* (_: Value, given: readonly Value[]): Task<Value> {
      const [target, options, callback] =
        typeof given[0] === 'string'
          ? given[1] instanceof JsFunction
            ? [given[0], undefined, given[1]]
            : given
          : [undefined, given[0], given[1]];
      return startRequest(realm, { target, options, callback, endsItself: isGet });
    };
  return realm.functions({
    createServer: (_, given) => createServer(realm, given, 'http'),
    get: request(true),
    request: request(false),
  });
}

/** Simplified: only servers, and they show no certificate. */
export function httpsModule(realm: Realm): JsObject {
  const request = (): never => {
    throw new NotSimulated('requests with the module https');
  };
  return realm.functions({ createServer: (_, given) => createServer(realm, given, 'https'), get: request, request });
}

type Scheme = 'http' | 'https';

function createServer(realm: Realm, options: readonly Value[], scheme: Scheme): JsObject {
  const handler = options.find((value) => value instanceof JsFunction);
  const server = markAs(addEvents(realm, realm.object()), 'server');
  if (handler !== undefined) realm.callNow(getProperty(realm, server, 'on'), server, ['request', handler]);
  let port = 0;
  let stop = (): void => {};
  return realm.functions(
    {
      address: () => realm.object({ address: '::', family: 'IPv6', port }),
      close(self, [callback]) {
        stop();
        if (callback !== undefined) realm.jobs.push(() => realm.call(callback, self, []));
        return self;
      },
      listen(self, given) {
        const [first] = given;
        port = Number(first instanceof JsObject ? getProperty(realm, first, 'port') : first) || 3000;
        const host = first instanceof JsObject ? getProperty(realm, first, 'host') : given[1];
        stop = listen(realm, server, port, typeof host === 'string' ? host : undefined, scheme);
        const callback = given.find((value) => value instanceof JsFunction);
        realm.post(function* () {
          if (callback !== undefined) yield* realm.call(callback, self, []);
          yield* emit(realm, server, 'listening', []);
        });
        return self;
      },
    },
    server,
  );
}

/** Accepts connections in a thread. The requests become events of the program. Returns a function that ends it. */
function listen(realm: Realm, server: JsObject, port: number, host: string | undefined, scheme: Scheme): () => void {
  const { process } = realm;
  const listening = process.system.network.listen(port);
  if (!listening.ok) {
    const error = realm.error(
      'Error',
      `listen ${listening.error}: ${errorText(listening.error).toLowerCase()} :::${port}`,
      {
        code: listening.error,
        port,
      },
    );
    realm.post(() => emit(realm, server, 'error', [error.value]));
    return () => {};
  }
  const listener = listening.value;
  if (isLoopback(host)) listener.loopbackPorts = [port];
  // The port closes with the program, also if a signal ends it.
  const number = keepSocket(process, listener);
  const handle = function* (request: HttpRequest): Task<HttpResponse | undefined> {
    const answer = new Promised<HttpResponse>();
    realm.post(
      realm.serving(request.carried, () =>
        emit(realm, server, 'request', [incoming(realm, request), outgoing(realm, answer)]),
      ),
    );
    return yield* answer.wait();
  };
  realm.handles++;
  const http = { handle, tlsPorts: scheme === 'https' ? [port] : [] };
  process.fork((thread) => acceptAll(thread, listener, http), {
    isThread: true,
    descriptors: new Map([[number, undefined]]),
  });
  return () => {
    if (!listener.isClosed) realm.handles--;
    process.descriptors.delete(number);
    listener.close();
  };
}

function* acceptAll(thread: Process, listener: Listener, http: HttpServer): Task<number> {
  let workers: Child[] = [];
  thread.onSignal('CHLD', 'ignore');
  while (!listener.isClosed) {
    const connection = yield* listener.accept();
    workers = workers.filter(({ isRunning }) => isRunning);
    if (connection === undefined) continue;
    const serve = function* (worker: Process): Task<number> {
      yield* serveHttp(worker, connection, http);
      return 0;
    };
    workers.push(thread.fork(serve, { isThread: true, descriptors: new Map([[FIRST_SOCKET, connection]]) }));
  }
  for (const { pid } of workers) thread.system.kill(pid, 'KILL', thread);
  return 0;
}

function incoming(realm: Realm, { method, target, headers, body, client }: HttpRequest): JsObject {
  const request = addEvents(realm, realm.object({ method, url: decode(target), httpVersion: '1.1' }));
  request.properties.set(
    'headers',
    realm.object(Object.fromEntries(headers.map(([name, value]) => [name.toLowerCase(), decode(value)]))),
  );
  const socket = markAs(realm.object({ remoteAddress: `::ffff:${client.replace(/:\d+$/, '')}` }), 'socket', 'stream');
  request.properties.set('socket', socket).set('connection', socket);
  deliverBody(realm, request, body);
  return markAs(request, 'request', 'stream');
}

/** The events `data` and `end`, when the program has had time to listen to them. */
function deliverBody(realm: Realm, message: JsObject, body: string): void {
  realm.post(function* () {
    if (body !== '') yield* emit(realm, message, 'data', [new JsBuffer(realm.prototypes.Buffer, body)]);
    yield* emit(realm, message, 'end', []);
  });
}

function outgoing(realm: Realm, answer: Promised<HttpResponse>): JsObject {
  const headers = new Map<string, readonly [string, string]>();
  let body = '';
  const response = addEvents(realm, realm.object({ statusCode: 200, headersSent: false, writableEnded: false }));
  markAs(response, 'response', 'stream');
  const setHeaders = (given: Value): void => {
    for (const [name, value] of headersFrom(realm, given)) headers.set(name.toLowerCase(), [name, value]);
  };
  return realm.functions(
    {
      *end(self, [chunk]) {
        if (chunk !== undefined && !(chunk instanceof JsFunction)) body += bytesOf(realm, chunk);
        response.properties.set('writableEnded', true);
        const status = Number(response.properties.get('statusCode'));
        answer.settle({ status, headers: [...headers.values()], body });
        yield* emit(realm, response, 'finish', []);
        return self;
      },
      getHeader: (_, [name]) => headers.get(toText(realm, name).toLowerCase())?.[1],
      setHeader(self, [name, value]) {
        setHeaders(realm.object({ [toText(realm, name)]: value }));
        return self;
      },
      write(_, [chunk]) {
        body += bytesOf(realm, chunk);
        return true;
      },
      writeHead(self, given) {
        response.properties.set('statusCode', given[0]);
        setHeaders(given.find((value) => value instanceof JsObject));
        return self;
      },
    },
    response,
  );
}

interface Wanted {
  readonly method: string;
  readonly url: string;
  readonly headers: readonly (readonly [string, string])[];
  readonly body: string | undefined;
}

/** Sends a request. Fails with an error as Node makes it. */
function* send(realm: Realm, { method, url: text, headers, body }: Wanted): Task<ClientResponse> {
  const { process } = realm;
  const url = parseUrl(toBytes(text));
  if (url === undefined || !text.includes('://'))
    throw realm.error('TypeError', 'Invalid URL', { code: 'ERR_INVALID_URL' });
  const found = yield* resolveHost(process, url.host);
  if (!found.ok) {
    const code = found.why === 'unknown' ? 'ENOTFOUND' : 'EAI_AGAIN';
    throw realm.error('Error', `getaddrinfo ${code} ${url.host}`, { code, syscall: 'getaddrinfo', hostname: url.host });
  }
  const opened = yield* openConnection(process, found.address, url.port);
  if (!opened.ok)
    throw realm.error('Error', `connect ${opened.error} ${found.address}:${url.port}`, {
      code: opened.error,
      syscall: 'connect',
      address: found.address,
      port: url.port,
    });
  const length = body === undefined ? [] : [['Content-Length', String(body.length)] as const];
  const request = {
    method,
    target: url.target,
    headers: [['Host', hostWithPort(url)] as const, ['Connection', 'close'] as const, ...length, ...headers],
  };
  const reply = yield* exchange(opened.value.connection, body === undefined ? request : { ...request, body });
  opened.value.close();
  if (!reply.ok) throw realm.error('Error', 'socket hang up', { code: 'ECONNRESET' });
  return reply.response;
}

/** Runs `act` beside the program, and hands its result to it as an event. */
function inBackground<T>(
  realm: Realm,
  act: () => Task<T>,
  done: (result: T) => Task<unknown>,
  failed: (error: Thrown) => Task<unknown>,
): void {
  realm.handles++;
  realm.post(function* () {
    realm.handles--;
    let result: T;
    try {
      result = yield* act();
    } catch (error) {
      if (!(error instanceof Thrown)) throw error;
      return yield* failed(error);
    }
    return yield* done(result);
  });
}

interface StartOptions {
  readonly target: Value;
  readonly options: Value;
  readonly callback: Value;
  readonly endsItself: boolean;
}

/** `http.request` and `http.get`. Simplified: the program does nothing else while a request runs. */
function startRequest(realm: Realm, { target, options, callback, endsItself }: StartOptions): JsObject {
  const option = (name: string): Value => (options instanceof JsObject ? getProperty(realm, options, name) : undefined);
  const host = option('hostname') ?? option('host') ?? 'localhost';
  const url =
    target === undefined
      ? `http://${toText(realm, host)}:${toText(realm, option('port') ?? 80)}${toText(realm, option('path') ?? '/')}`
      : toText(realm, target);
  const request = markAs(addEvents(realm, realm.object()), 'request', 'response', 'stream');
  let body = '';
  const start = (): void => {
    const method = toText(realm, option('method') ?? 'GET');
    const wanted = {
      method,
      url,
      headers: headersFrom(realm, option('headers')),
      body: body === '' ? undefined : body,
    };
    inBackground(
      realm,
      () => send(realm, wanted),
      function* (response) {
        const message = addEvents(realm, realm.object({ statusCode: response.status, statusMessage: response.reason }));
        message.properties.set(
          'headers',
          realm.object(
            Object.fromEntries(response.headers.map(([name, value]) => [name.toLowerCase(), decode(value)])),
          ),
        );
        realm.functions(
          { resume: (self) => self, setEncoding: (self) => self },
          markAs(message, 'response', 'request', 'stream'),
        );
        if (callback !== undefined) yield* realm.call(callback, request, [message]);
        yield* emit(realm, request, 'response', [message]);
        deliverBody(realm, message, response.body);
      },
      (error) => emit(realm, request, 'error', [error.value]),
    );
  };
  if (endsItself) start();
  return realm.functions(
    {
      end(self, [chunk]) {
        if (chunk !== undefined) body += bytesOf(realm, chunk);
        if (!endsItself) start();
        return self;
      },
      write: (_, [chunk]) => ((body += bytesOf(realm, chunk)), true),
    },
    request,
  );
}

export function addFetch(realm: Realm): void {
  const fetch = (_: Value, [target, options]: readonly Value[]): Value => {
    const option = (name: string): Value =>
      options instanceof JsObject ? getProperty(realm, options, name) : undefined;
    const promise = createPromise(realm);
    const body = option('body');
    const url = toText(realm, target);
    const wanted = {
      method: toText(realm, option('method') ?? 'GET'),
      url,
      headers: headersFrom(realm, option('headers')),
      body: body === undefined ? undefined : bytesOf(realm, body),
    };
    inBackground(
      realm,
      () => send(realm, wanted),
      function* (response) {
        resolve(realm, promise, responseObject(realm, url, response));
      },
      function* (error) {
        reject(realm, promise, realm.error('TypeError', 'fetch failed', { cause: error.value }).value);
      },
    );
    return promise;
  };
  realm.functions({ fetch }, realm.globals);
}

function responseObject(realm: Realm, url: string, { status, headers, body }: ClientResponse): JsObject {
  const promised = (value: Value): Value => {
    const promise = createPromise(realm);
    resolve(realm, promise, value);
    return promise;
  };
  const made = realm.functions({
    *json() {
      return promised(parseJson(realm, decode(body)));
    },
    text: () => promised(decode(body)),
  });
  const get = (_: Value, [name]: readonly Value[]): Value =>
    headers.find(([key]) => key.toLowerCase() === toText(realm, name).toLowerCase())?.[1] ?? null;
  for (const [key, value] of Object.entries({
    ok: status >= 200 && status < 300,
    status,
    statusText: reasonOf(status),
    url,
    headers: markAs(realm.functions({ get }), 'Headers'),
  }))
    made.properties.set(key, value);
  return markAs(made, 'Response');
}
