// Tests how the proxy of a Gateway answers requests with the routing table that it has received.
import { describe, expect, test } from 'vitest';
import { containerShell } from '../../../testing/transcripts.ts';
import type { Network } from '../../network.ts';
import { NetworkNamespace } from '../../sockets/network-namespace.ts';
import { createTestNetwork } from '../../testing-network.ts';
import {
  CONTROLLER_ADDRESS,
  entryPointsOf,
  type RouteFilter,
  type RouteMatch,
  type TableEntry,
  type TableListener,
} from './table.ts';

/** Connections to 127.0.0.2 come from the controller. */
function network(): Network {
  const namespace = new NetworkNamespace('10.244.1.5');
  return {
    ...createTestNetwork(),
    listen: (...ports) => namespace.listen(ports),
    *connect(address, port) {
      const from = address === '127.0.0.2' ? CONTROLLER_ADDRESS : `127.0.0.1:${namespace.nextPort()}`;
      return namespace.open(port, { from, to: `${address}:${port}`, namespace });
    },
  };
}

/** The backends `a` and `b` describe the request as JSON. `send` gives the proxy a table. */
function run(listeners: readonly TableListener[], requests: string, options = ''): string {
  const script = `HTTP_PORT=1 POD_NAME=a echo-basic > a.log & HTTP_PORT=2 POD_NAME=b echo-basic > b.log & gateway-proxy ${options} > log 2>&1 &
    send() { curl -so /dev/null 127.0.0.2:19000 -d "$1"; sleep 0.1; }; status() { curl -sko /dev/null -w '%{http_code} ' "$@"; }
    sleep 0.1; send @table; ${requests}`;
  return containerShell({ network: network(), files: { '/tmp/table': JSON.stringify({ listeners }) } })(script).trim();
}

const backend = (port: number, weight = 1) => ({ weight, endpoints: [`127.0.0.1:${port}`], filters: [] });
const entry = (more: Partial<TableEntry> = {}): TableEntry => ({
  ...{ name: 'route', hostname: '', match: {}, filters: [], backends: [backend(1)], mirrors: [] },
  ...more,
});
const plain = (...entries: TableEntry[]): TableListener[] => [{ port: 80, hostname: '', entries }];
const filtered = (filter: Omit<RouteFilter, 'type'>) =>
  plain(entry({ match: { path: { value: '/old/' } }, filters: [{ type: '', ...filter }] }));

test.each<[RouteMatch, string[], string[]]>([
  [{ path: { value: '/a/' } }, ['/a', '/a/b?c'], ['/ab', '/']],
  [{ path: { type: 'Exact', value: '/a' } }, ['/a?b'], ['/a/']],
  [{ path: { type: 'RegularExpression', value: '/a\\d' } }, ['/a1'], ['/a12']],
  [{ method: 'POST' }, ['/ -d x'], ['/']],
  [{ headers: [{ name: 'X-A', value: '1,2' }] }, ['/ -H x-a:1 -H X-a:2'], ['/ -H x-a:1', '/']],
  [{ headers: [{ name: 'a', type: 'RegularExpression', value: '\\d*' }] }, ['/ -H a:12'], ['/ -H a:1x', '/']],
  [{ queryParams: [{ name: 'a', value: '1' }] }, ['/?a=1\\&a=2'], ['/?a=2\\&a=1', '/?A=1']],
])('the match %j takes %j, and not %j', (match, taken, others) => {
  const requests = [...taken, ...others].map((each) => `status localhost${each}`).join(';');
  expect(run(plain(entry({ match })), requests)).toBe([...taken.map(() => 200), ...others.map(() => 404)].join(' '));
});

test('only the most specific listener answers, with the routes for the host', () => {
  const listeners = [{ port: 80, hostname: '*.a.test', entries: [entry({ hostname: 'x.a.test' })] }, ...plain(entry())];
  expect(run(listeners, 'for host in X.a.test:80 y.x.a.test a.test; do status localhost -H Host:$host; done')).toBe(
    '200 404 200',
  );
});

test('backends get requests by their weights, and the pods of one backend take turns', () => {
  const pods = 'for n in 1 2 3 4 5 6; do curl -s localhost | jq -j .pod; done';
  expect(run(plain(entry({ backends: [backend(9, 0), backend(1, 2), backend(2)] })), pods)).toBe('abaaba');
  expect(run(plain(entry({ backends: [backend(1), backend(2)] })), pods)).toBe('ababab');
  expect(run(plain(entry({ backends: [{ ...backend(1), endpoints: ['127.0.0.1:2', '127.0.0.1:1'] }] })), pods)).toBe(
    'bababa',
  );
});

test('a mirror gets a copy of its share of the requests', () => {
  const mirrors = [0, 1].flatMap((share) => [[], ['127.0.0.1:2']].map((endpoints) => ({ share, endpoints })));
  expect(run(plain(entry({ mirrors })), 'status localhost; status localhost; sleep 1; wc -l < b.log')).toBe(
    '200 200 2',
  );
});

test.each([
  ['', '404 Not Found: no route matches this request', '500 500 500 503 502 504'],
  ['envoy', '', '500 500 500 503 503 504'],
  ['istio', 'server: istio-envoy', '500 500 500 503 503 504'],
  ['nginx', 'Server: nginx <html>', '500 500 500 503 502 504'],
  ['traefik', '404 page not found', '500 500 500 503 502 504'],
])('the flavour "%s" has its own answers for failures', (flavour, notFound, statuses) => {
  const failures: Partial<TableEntry>[] = [
    { backends: [] },
    { backends: [{ weight: 1, filters: [] }] },
    { backends: [{ ...backend(1), filters: [{ type: 'ExtensionRef' }] }] },
    { backends: [{ ...backend(1), endpoints: [] }] },
    { backends: [backend(9)] },
    { timeoutMs: 1000 },
  ];
  const listeners = plain(
    ...failures.map((failure, at) => entry({ ...failure, match: { path: { value: `/${at}` } } })),
  );
  const requests = `curl -si localhost | tr -d '\\r' | grep -i '^server\\|^404\\|^<html' | xargs
    for n in 0 1 2 3 4 5; do status localhost/$n?delay=2s; done`;
  expect(run(listeners, requests, `--flavour=${flavour}`)).toBe(`${notFound}\n${statuses}`.trim());
});

describe('a filter', () => {
  test.each<[NonNullable<RouteFilter['urlRewrite']>, string]>([
    [{ hostname: 'other' }, 'other /old/a%20b?q'],
    [{ path: { replacePrefixMatch: '/new/' } }, 'localhost /new/a%20b?q'],
    [{ path: { replacePrefixMatch: '/' } }, 'localhost /a%20b?q'],
    [{ path: { replaceFullPath: 'x y' } }, 'localhost /x%20y?q'],
  ])('rewrites the URL with %j', (urlRewrite, seen) => {
    expect(run(filtered({ urlRewrite }), `curl -s localhost/old/a%20b?q | jq -r '.host + " " + .path'`)).toBe(seen);
  });

  test.each<[NonNullable<RouteFilter['requestRedirect']>, string]>([
    [{}, '302 http://localhost/old/a?q'],
    [{ scheme: 'https', statusCode: 301 }, '301 https://localhost/old/a?q'],
    [{ hostname: 'other', port: 443, path: { replacePrefixMatch: '/new' } }, '302 http://other:443/new/a?q'],
  ])('redirects with %j', (requestRedirect, answer) => {
    expect(run(filtered({ requestRedirect }), `curl -s -w '%{http_code} %{redirect_url}' localhost/old/a?q`)).toBe(
      answer,
    );
  });

  const changes = {
    set: [{ name: 'x-set', value: 'new' }],
    add: [{ name: 'X-Add', value: 'a\nb' }],
    remove: ['X-GONE'],
  };

  test('changes the headers of the request, which also name the client', () => {
    const request = `curl -s localhost/old -A b -H X-Set:1 -H X-Add:1 -H X-Gone:1 -H X-Forwarded-For:192.0.2.1 -H X-Forwarded-Proto:x | jq -c .headers`;
    expect(JSON.parse(run(filtered({ requestHeaderModifier: changes }), request))).toEqual({
      ...{ Accept: ['*/*'], Connection: ['close'], 'User-Agent': ['b'], 'X-Set': ['new'], 'X-Add': ['1', 'a b'] },
      ...{ 'X-Forwarded-For': ['192.0.2.1,127.0.0.1'], 'X-Forwarded-Proto': ['http'] },
    });
  });

  test('changes the headers of the response', () => {
    const request = 'curl -si localhost/old -H X-Echo-Set-Header:X-Set:1,X-Gone:1 | grep -i ^x-';
    expect(run(filtered({ responseHeaderModifier: changes }), request)).toBe('x-set: new\r\nX-Add: a b');
  });

  const PREFLIGHT = '-X OPTIONS -H Access-Control-Request-Method:PUT -H Access-Control-Request-Headers:x-b';
  const allowed = 'Allow-Origin: https://x.a.test';

  test.each<[NonNullable<RouteFilter['cors']>, string, string]>([
    [{ allowOrigins: ['https://a.test', 'http://*', 'https://*.b.test'] }, '', '1'],
    [
      { allowOrigins: ['https://*.a.test'], exposeHeaders: ['a', 'b'], maxAge: 9 },
      '-X OPTIONS',
      `${allowed} Expose-Headers: a, b 1`,
    ],
    [
      { allowOrigins: ['https://x.a.test'], allowCredentials: true, allowMethods: ['*'], allowHeaders: ['x-a'] },
      PREFLIGHT,
      `${allowed} Allow-Credentials: true Allow-Methods: PUT Allow-Headers: x-a Max-Age: 5 0`,
    ],
  ])('for CORS with %j answers "%s"', (cors, options, headersAndForwarded) => {
    const request = `curl -si localhost/old -H Origin:https://x.a.test ${options} | tr -d '\\r' | sed -n 's/^Access-Control-//p'; wc -l < a.log`;
    expect(run(filtered({ cors }), `(${request}) | xargs`)).toBe(headersAndForwarded);
  });
});

test('a listener with TLS shows the certificate for the name, and answers no other listener’s host', () => {
  const certificate = (name: string) => ({
    subject: `CN=${name}`,
    issuer: 'CN=ca',
    start: '',
    expire: '',
    names: [name],
  });
  const listeners = ['*.a.test', 'b.test'].map((hostname) => ({
    ...{ port: 443, hostname, entries: [entry()] },
    certificates: ['first', 'x.a.test'].map(certificate),
  }));
  const requests = `to() { host=$1; shift; "$@" -k --resolve $host:443:127.0.0.1 https://$host; }
    for host in x.a.test b.test; do to $host curl -sv 2>&1 | sed -n 's/.*subject: //p'; done
    to b.test curl -s | jq -r '.headers["X-Forwarded-Proto"][0]'; to b.test status -H Host:x.a.test; to c.test status`;
  expect(run(listeners, requests)).toBe('CN=x.a.test\nCN=first\nhttps\n421 000');
});

test('only the controller changes the table, and ports follow the table', () => {
  const requests = `curl -s localhost:19000 -d '{"listeners":[]}'; send @table; status localhost/a; status localhost:8000/ping; status localhost:8000
    send '{"listeners":[]}'; status localhost; status localhost:8000/metrics; echo; sed 's/ \\[.*\\]//; s/200 [0-9]*/200/' log`;
  expect(run(plain(entry()), requests, '--entryPoints.web.address=:8000 --flavour=envoy').split('\n')).toEqual([
    'ready',
    '200 200 404 000 200 ',
    'loaded a new routing table: listeners=1 matches=1',
    '127.0.0.1 "GET /a HTTP/1.1" 200 "localhost" route 127.0.0.1:1',
    '127.0.0.1 "GET / HTTP/1.1" 404 0 "localhost" - -',
    'loaded a new routing table: listeners=0 matches=0',
  ]);
});

test('a proxy without a table is not ready', () => {
  expect(containerShell()('gateway-proxy & sleep 0.1; curl -s -w %{http_code} localhost:19000')).toBe(
    'waiting for the controller\n503',
  );
});

test('entry points need a valid port that the proxy does not use itself', () => {
  const options = ['0', '1/tcp', '53/udp', '19000', '65535', '65536'].map((port) => `--entrypoints.a.address=:${port}`);
  expect(entryPointsOf(options)).toEqual([1, 65_535]);
});
