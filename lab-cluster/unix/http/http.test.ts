// Tests URLs, paths and the messages of HTTP, between clients and servers that send fixed bytes.
import { describe, expect, test } from 'vitest';
import type { Task } from '../../base/sim/sim.ts';
import { inProcess, resultOf, valueOf } from '../../testing/fixtures/process.ts';
import { contentFile } from '../files/open-regular-file.ts';
import { Volume } from '../files/volume.ts';
import { filesOf } from '../files/volume-files.ts';
import type { Connection } from '../network.ts';
import type { Process } from '../program.ts';
import { TLS_HELLO } from '../sockets/tls.ts';
import { exchange } from './client.ts';
import { contentType } from './content-types.ts';
import { fileResponse } from './file-response.ts';
import { checkHealth, healthyServices, serveHealth, startHttp2 } from './grpc-health.ts';
import type { Headers } from './message.ts';
import { encodePath, formValues, normalPath } from './paths.ts';
import { type HttpProbe, probeHttp, probeTcp } from './probe.ts';
import { type HttpServer, serveHttp } from './server.ts';
import { hostWithPort, parseUrl, resolveLocation, type Url } from './url.ts';

/** The other side sends these parts, one for each read, and then ends the connection. */
function scripted(...parts: string[]): Connection & { sent: string; isClosed: boolean } {
  return {
    ...{ isTerminal: false, local: '10.0.0.1:80', remote: '10.0.0.2:40000', pid: 0, sent: '', isClosed: false },
    read: (maxBytes) => contentFile(parts.shift() ?? '').read(maxBytes),
    *write(bytes) {
      this.sent += bytes;
      return { ok: true, value: bytes.length };
    },
    endOutput() {},
    close() {
      this.isClosed = true;
    },
  };
}

const message = (...lines: string[]): string => `${lines.join('\r\n')}\r\n\r\n`;

describe('a URL', () => {
  test.each<[string, Partial<Url>, string]>([
    ['Host', { authority: 'Host' }, 'host'],
    ['HTTPS://a:b@host?q#f', { scheme: 'https', port: 443, user: 'a:b', target: '/?q' }, 'host'],
    ['https://host:80/a', { scheme: 'https', authority: 'host:80', target: '/a' }, 'host:80'],
    ['[::1]:65535', { host: '[::1]', port: 65_535, authority: '[::1]:65535' }, '[::1]:65535'],
  ])('%s is split', (text, parts, header) => {
    const url = { scheme: 'http', user: '', host: 'host', port: 80, authority: 'host', target: '/', ...parts };
    expect([parseUrl(text), hostWithPort(url)]).toEqual([url, header]);
  });

  test('needs a host and a valid port', () => {
    expect(['http:///a', 'host:65536', 'host:x'].map(parseUrl)).toEqual([undefined, undefined, undefined]);
  });

  test.each([
    ['http://other/a', 'http://other/a'],
    ['//other/a', 'https://other/a'],
    ['/a', 'https://host:1/a'],
    ['a', 'https://host:1/x/a'],
  ])('leads with the location %s to %s', (location, url) => {
    expect(resolveLocation(parseUrl('https://host:1/x/y?q=/z') as Url, location)).toBe(url);
  });

  test('has a path that cannot leave its root, and encoded values', () => {
    expect(['/a//./b', '/a/b/..', '/a/.', '/a/../b/', '/a/../..'].map(normalPath)).toEqual([
      '/a/b',
      '/a/',
      '/a/',
      '/b/',
      undefined,
    ]);
    expect(encodePath('/a b\t?\xe4~')).toBe('/a%20b%09%3F%E4~');
    expect(Object.fromEntries(formValues('a+b=%3D=c&&d'))).toEqual({ 'a b': '==c', d: '' });
    expect(['a.b.PNG', 'a.css/b', 'a.constructor'].map((name) => contentType(name, '?'))).toEqual([
      'image/png',
      '?',
      '?',
    ]);
  });
});

describe('a client', () => {
  const OK = 'HTTP/1.1 200 OK';
  const CHUNKED = message(OK, 'Transfer-Encoding: Chunked');

  test.each<[string, string[], string, boolean]>([
    ['a length', [`${message(OK, 'content-length: 3')}a`, 'bcd'], 'abc', true],
    ['too few bytes', [message(OK, 'Content-Length: 3'), 'ab'], 'ab', false],
    ['no length', ['HT', 'TP/1.0 200\n\na', 'b'], 'ab', true],
    ['chunks', [`${CHUNKED}2\r\nab\r\n`, 'A', '\r\n0123456789\r\n0\r\n\r\nmore'], 'ab0123456789', true],
    ['chunks without an end', [`${CHUNKED}2\r\nab\r\n`], 'ab', false],
    ['an interim response', [message('HTTP/1.1 100 Continue'), `${message(OK)}a`], 'a', true],
    ['the status 204', [message('HTTP/1.1 204 No Content'), 'a'], '', true],
    ['the status 304', [message('HTTP/1.1 304 Not Modified'), 'a'], '', true],
  ])('reads a response with %s', (_, parts, body, isComplete) => {
    expect(resultOf(exchange(scripted(...parts), { method: 'GET', target: '/', headers: [] }))).toMatchObject({
      response: { body, isComplete },
    });
  });

  test('sends its request, and expects no body for HEAD', () => {
    const head = message('HTTP/1.0 404 Not Found', 'A:  b: c ', 'Bare');
    const connection = scripted(`\r\n${head}`, 'x');
    const headers = [
      ['A', 'b: c'],
      ['Bare', ''],
    ];
    expect(resultOf(exchange(connection, { method: 'HEAD', target: '/a', headers: [['B', '1']], body: 'c' }))).toEqual({
      ok: true,
      response: { version: '1.0', status: 404, reason: 'Not Found', headers, head, body: '', isComplete: true },
    });
    expect(connection.sent).toBe(`${message('HEAD /a HTTP/1.1', 'B: 1')}c`);
  });
});

describe('a server', () => {
  /** The responses without their dates, with `|` for the ends of lines. */
  function serve(parts: readonly string[], server: Partial<HttpServer> = {}): string {
    const connection = scripted(...parts);
    const handle: HttpServer['handle'] = function* ({ path, query, body, port }) {
      return path === '/close'
        ? undefined
        : path === '/none'
          ? { status: 204 }
          : { status: 200, body: `${path},${query},${body},${port}` };
    };
    inProcess((process) => serveHttp(process, connection, { handle, ...server }));
    return connection.sent.replace(/Date: .*\r\n/g, '').replaceAll('\r\n', '|');
  }
  const NONE = message('GET /none HTTP/1.1');
  const EMPTY = 'HTTP/1.1 204 No Content|';
  const BAD = 'HTTP/1.1 400 Bad Request|Content-Type: text/plain; charset=utf-8|Content-Length:';
  const PLAIN_TO_TLS = `${BAD} 50|Connection: close||400 The plain HTTP request was sent to HTTPS port\n`;

  test.each<[string, string[], Partial<HttpServer>, string]>([
    [
      'a body',
      [`${message('PUT http://h/a%20b?c?d HTTP/1.1', 'Content-Length: 1')}e`],
      {},
      'HTTP/1.1 200 OK|Content-Length: 13||/a b,c?d,e,80',
    ],
    ['HEAD', [message('HEAD / HTTP/1.1')], {}, 'HTTP/1.1 200 OK|Content-Length: 6||'],
    ['two requests', [NONE + NONE], {}, `${EMPTY}|${EMPTY}|`],
    ['a last request', [message('GET /none HTTP/1.1', 'Connection: Close'), NONE], {}, `${EMPTY}Connection: close||`],
    ['HTTP/1.0', [message('GET /none HTTP/1.0'), NONE], {}, `${EMPTY}Connection: close||`],
    [
      'keep-alive',
      [message('GET /none HTTP/1.0', 'Connection: keep-alive')],
      { namesKeepAlive: true },
      `${EMPTY}Connection: keep-alive||`,
    ],
    [
      'two requests as HTTP/1.0',
      [NONE, NONE],
      { version: '1.0', reasons: { 204: 'Own' } },
      'HTTP/1.0 204 Own|Connection: close||',
    ],
    [
      'in its order',
      [NONE],
      { headers: ['A', 'B', 'C'].map((name) => [name, '1']), headerOrder: ['c', 'b'] },
      `${EMPTY}C: 1|B: 1|A: 1||`,
    ],
    ['nothing if its handler does not', [message('GET /close HTTP/1.1'), NONE], {}, ''],
    ['other bytes', ['\x01', NONE], {}, `${BAD} 16|Connection: close||400 Bad Request\n`],
    ['HTTP/2', [message('PRI * HTTP/2.0')], {}, `${BAD} 16|Connection: close||400 Bad Request\n`],
    ['a head above 64 KiB', ['a'.repeat(65_536), 'a', '\n\n'], {}, `${BAD} 16|Connection: close||400 Bad Request\n`],
    ['plain text on a port for TLS', [NONE, NONE], { tlsPorts: [80] }, PLAIN_TO_TLS],
    ['TLS', [TLS_HELLO.client + NONE], { acceptsTls: true }, `${TLS_HELLO.server}${EMPTY}|`],
    ['plain text if TLS is optional', [NONE], { acceptsTls: true }, `${EMPTY}|`],
    [
      'TLS on a plain port',
      [TLS_HELLO.client],
      { acceptsTls: true, plainPorts: [80] },
      `${BAD} 16|Connection: close||400 Bad Request\n`,
    ],
  ])('answers %s', (_, parts, server, responses) => {
    expect(serve(parts, server)).toBe(responses);
  });
});

test.each<[Headers, number, string?, string?]>([
  [[], 200, '0123'],
  [[['Range', 'bytes=1-2']], 206, '12', 'bytes 1-2/4'],
  [[['Range', 'bytes=3-9']], 206, '3', 'bytes 3-3/4'],
  [[['Range', 'bytes=2-']], 206, '23', 'bytes 2-3/4'],
  [[['Range', 'bytes=-1']], 206, '3', 'bytes 3-3/4'],
  [[['Range', 'bytes=-9']], 206, '0123', 'bytes 0-3/4'],
  [[['Range', 'bytes=4-']], 416, '', 'bytes */4'],
  [[['If-None-Match', '"10-4"']], 304, ''],
  [[['If-Modified-Since', 'Thu, 01 Jan 1970 00:00:16 GMT']], 304, ''],
])('a file that is requested with %j has the status %d', (headers, status, body, range = undefined) => {
  const files = filesOf(new Volume(), { nowS: 16.5 });
  files.writeFile('/a', '0123');
  const found = fileResponse(files, '/a', {
    method: 'GET',
    target: '',
    path: '',
    query: '',
    headers,
    body: '',
    client: '',
    port: 80,
  });
  const response = valueOf(found);
  expect([response.status, response.body ?? '', new Map(response.headers).get('Content-Range')]).toEqual([
    status,
    body,
    range,
  ]);
});

describe('a probe', () => {
  function probe(answers: readonly string[], options: Partial<HttpProbe> = {}) {
    const connections = answers.map((answer) => scripted(...answer.split('|')));
    const left = [...connections];
    const connect: Parameters<typeof probeHttp>[0] = function* () {
      const value = left.shift();
      return value === undefined ? { ok: false, error: 'ECONNREFUSED' } : { ok: true, value };
    };
    const result = resultOf(
      probeHttp(connect, {
        scheme: 'http',
        host: 'pod',
        port: 80,
        path: 'a',
        userAgent: 'kube-probe/1.34',
        headers: [],
        ...options,
      }),
    );
    expect(connections.filter(({ isClosed }) => !isClosed)).toEqual([]);
    return { ...result, sent: connections.at(-1)?.sent, tcp: resultOf(probeTcp(connect, 'pod', 80)) };
  }
  const status = (code: number, location?: string): string =>
    message(`HTTP/1.1 ${code} X`, ...(location ? [`Location: ${location}`] : []));
  const redirects = (count: number): string[] => Array.from({ length: count }, () => status(302, '/b'));
  const GET = 'Get "http://pod:80/a":';

  test.each<[string, string[], boolean, string]>([
    ['199', [status(199)], false, 'HTTP probe failed with statuscode: 199'],
    ['200', [status(200, '/b')], true, 'HTTP 200'],
    ['399', [status(399, '/b')], true, 'HTTP 399'],
    ['400', [status(400)], false, 'HTTP probe failed with statuscode: 400'],
    ['304 with a location', [status(304, '/b')], true, 'HTTP 304'],
    [
      'redirects to an error',
      [status(301, '/b'), status(308, 'c'), status(500)],
      false,
      'HTTP probe failed with statuscode: 500',
    ],
    ['a redirect to another host', [status(302, '//other')], true, 'Probe terminated redirects, Response body: '],
    ['nine redirects', [...redirects(9), status(200)], true, 'HTTP 200'],
    ['endless redirects', redirects(11), false, 'Get "http://pod/b": stopped after 10 redirects'],
    ['no connection', [], false, `${GET} dial tcp pod:80: connect: connection refused`],
    ['no answer', [''], false, `${GET} EOF`],
    [
      'another protocol',
      ['SSH'],
      false,
      `${GET} net/http: HTTP/1.x transport connection broken: malformed HTTP response "SSH"`,
    ],
  ])('that gets %s', (_, answers, success, output) => {
    expect(probe(answers)).toMatchObject({ success, output });
  });

  test('replaces its own headers with those of the manifest, and leaves out empty ones', () => {
    const headers: Headers = [
      ['host', 'own'],
      ['Accept', ''],
    ];
    const sent = message('GET /a HTTP/1.1', 'User-Agent: kube-probe/1.34', 'Connection: close', 'host: own');
    expect(probe([status(200)], { path: '/a', headers }).sent).toBe(sent);
  });

  test('for HTTPS needs a server with TLS', () => {
    expect(
      [`${TLS_HELLO.server}|${status(200)}`, status(400)].map((answer) => probe([answer], { scheme: 'https' }).output),
    ).toEqual(['HTTP 200', 'Get "https://pod:80/a": http: server gave HTTP response to HTTPS client']);
  });

  test('for TCP needs only a connection, which it closes', () => {
    const connection = scripted();
    const connect: Parameters<typeof probeTcp>[0] = function* () {
      return { ok: true, value: connection };
    };
    expect([resultOf(probeTcp(connect, 'pod', 80)), connection.isClosed]).toEqual([
      { success: true, output: '' },
      true,
    ]);
    expect(probe([]).tcp).toEqual({ success: false, output: 'dial tcp pod:80: connect: connection refused' });
  });
});

test.each<[string, (worker: Process, connection: Connection) => Task<void>]>([
  ['its own port', (_, connection) => serveHealth(connection, healthyServices('a'))],
  [
    'a port for HTTP',
    (worker, connection) =>
      serveHttp(worker, connection, {
        *handle() {
          return undefined;
        },
        grpcHealth: healthyServices('a'),
      }),
  ],
])('a gRPC server on %s tells the health of the services that it knows', (_, serve) => {
  const replies = inProcess(function* (process) {
    const listener = valueOf(process.system.network.listen(80));
    const client = valueOf(yield* process.system.network.connect('127.0.0.1', 80));
    const accepted = (yield* listener.accept()) as Connection;
    process.fork(function* (worker) {
      yield* serve(worker, accepted);
      return 0;
    });
    const all = [yield* startHttp2(client), yield* checkHealth(client, 'a'), yield* checkHealth(client, 'b')];
    accepted.close();
    return [...all, yield* checkHealth(client, 'a'), yield* startHttp2(scripted('HTTP/1.1 400'))];
  });
  expect(replies).toEqual([
    true,
    { code: 'OK', status: 'SERVING' },
    { code: 'NotFound', message: 'unknown service' },
    { code: 'Unavailable', message: 'error reading from server: EOF' },
    false,
  ]);
});
