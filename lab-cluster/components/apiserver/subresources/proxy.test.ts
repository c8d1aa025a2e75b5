// Tests the proxy to pods, Services and nodes: where a request goes, and what it and its answer lose on the way.
import { describe, expect, test } from 'vitest';
import { finished } from '../../../base/sim/task.ts';
import { CONTEXT, type KubeletLab, kubeletLab, outcomeOf, PODS } from '../../../testing/fixtures/kubelet-lab.ts';
import type { OutboundAnswer, OutboundRequest } from './outbound.ts';

const NAMESPACE = '/api/v1/namespaces/default';
const WEB = `${PODS}/web/proxy`;

function answering(answer: (request: OutboundRequest) => Partial<OutboundAnswer>): KubeletLab {
  return kubeletLab({
    outbound: (request) =>
      finished({ ok: true, code: 200, headers: [], body: '', ...answer(request) } as OutboundAnswer),
  });
}

describe('the target', () => {
  const lab = answering(({ scheme, address, port, target }) => ({ body: `${scheme}://${address}:${port}${target}` }));
  const address = (ip: string, name: string) => ({ ip, targetRef: { kind: 'Pod', namespace: 'default', name } });
  lab.post(`${NAMESPACE}/services`, {
    metadata: { name: 'shop' },
    spec: {
      ports: [
        { name: 'http', port: 80 },
        { name: 'stale', port: 81 },
      ],
    },
  });
  const subsets = [
    {
      addresses: [{ ip: '192.0.2.4' }, address('192.0.2.5', 'web')],
      ports: [
        { name: 'other', port: 1 },
        { name: 'http', port: 9000 },
      ],
    },
    { addresses: [address('192.0.2.6', 'web')], ports: [{ name: 'stale', port: 9001 }] },
  ];
  lab.post(`${NAMESPACE}/endpoints`, { metadata: { name: 'shop' }, subsets });
  lab.post(`${NAMESPACE}/endpoints`, { metadata: { name: 'empty' } });
  const UNREACHABLE = '503 error trying to reach service: dial tcp';

  test.each([
    ['pods/web', '200 http://192.0.2.5:8080/a'],
    ['pods/web:1', '200 http://192.0.2.5:1/a'],
    ['pods/https:web:65535', '200 https://192.0.2.5:65535/a'],
    ['pods/web:65536', `${UNREACHABLE}: address 65536: invalid port`],
    ['pods/web:named', `${UNREACHABLE}: lookup tcp/named: unknown port`],
    ['pods/ftp:web:1', '400 invalid pod request "ftp:web:1"'],
    ['pods/http:web:1:2', '400 invalid pod request "http:web:1:2"'],
    ['pods/:1', '400 invalid pod request ":1"'],
    ['pods/none', '404 pods "none" not found'],
    ['pods/pending', '400 address not allowed'],
    ['services/shop:http', '200 http://192.0.2.5:9000/a'],
    ['services/shop:80', '200 http://192.0.2.5:9000/a'],
    ['services/shop:82', '503 no service port 82 found for service "shop"'],
    ['services/shop:stale', '503 no endpoints available for service "shop:stale"'],
    ['services/shop', '503 no endpoints available for service "shop"'],
    ['services/empty:http', '503 no endpoints available for service "empty"'],
    ['services/none:80', '404 services "none" not found'],
    ['services/none', '404 endpoints "none" not found'],
    ['nodes/elm:9100', '200 http://192.0.2.11:9100/a'],
    ['nodes/none', '404 nodes "none" not found'],
  ])('of %s is %s', (name, expected) => {
    expect(outcomeOf(lab.get(`${name.startsWith('nodes') ? '/api/v1' : NAMESPACE}/${name}/proxy/a`))).toBe(expected);
  });

  test.each([
    ['a%2Fb', 'a/b'],
    ['a%20b%3Fc%25', 'a%20b%3Fc%25'],
    ['%41%3a%40%2b%21%c3%a4', 'A:@+%21%C3%A4'],
    ['a%252Fb', 'a%252Fb'],
  ])('gets the path %s as %s, as from a real API server', (sent, received) => {
    expect(outcomeOf(lab.get(`${WEB}/${sent}`))).toBe(`200 http://192.0.2.5:8080/${received}`);
  });

  test('gets the root for a write without a path, while a read is redirected', () => {
    expect(outcomeOf(lab.post(WEB, ''))).toBe('200 http://192.0.2.5:8080/');
    const { code, headers } = lab.get(WEB, { a: 'b/c' });
    expect([code, headers?.['location']]).toEqual([301, `${WEB}/?a=b%2Fc`]);
  });
});

test("passes on method, query and body, but not the client's credentials", () => {
  const seen: OutboundRequest[] = [];
  const lab = answering((request) => (seen.push(request), {}));
  const headers = { authorization: 'Basic x', 'x-remote-user': 'x', upgrade: 'websocket', 'x-own': ['1', '2'] };
  lab.ask({ method: 'PUT', path: `${WEB}/a`, query: { b: ['1', '2'] }, headers, body: 'é' });
  for (const body of [Uint8Array.of(0, 255), { a: 1 }, undefined]) lab.post(`${WEB}/a`, body);
  expect(seen[0]).toMatchObject({
    method: 'PUT',
    target: '/a?b=1&b=2',
    canStream: false,
    headers: [
      ['x-own', '1'],
      ['x-own', '2'],
      ['X-Forwarded-Uri', `${WEB}/a`],
    ],
  });
  expect(seen.map(({ body }) => body)).toEqual(['\xc3\xa9', '\x00\xff', '{"a":1}', '']);
});

test('passes back code, headers and bytes, and leads links and redirects through itself', () => {
  const link = '<a href="/b">';
  const answers: Readonly<Record<string, Partial<OutboundAnswer>>> = {
    '/page': { headers: [['Content-Type', 'text/html; charset=utf-8']], body: link },
    '/moved': {
      code: 302,
      headers: [
        ['Content-Type', 'text/html'],
        ['Location', '/b'],
        ['Vary', 'a'],
        ['vary', 'b'],
        ['Connection', 'close'],
      ],
      body: link,
    },
    '/bytes': { body: `${link}\xc3\xa9` },
    '/down': { ok: false, problem: 'EOF' },
  };
  const lab = answering(({ target }) => answers[target] ?? {});
  expect(Object.keys(answers).map((path) => outcomeOf(lab.get(WEB + path)))).toEqual([
    `200 <a href="${WEB}/b">`,
    `302 ${link}`,
    `200 ${link}é`,
    '503 error trying to reach service: EOF',
  ]);
  const { location, vary, connection } = lab.get(`${WEB}/moved`).headers ?? {};
  expect([location, vary, connection]).toEqual([`${WEB}/b`, 'a, b', undefined]);
  expect(lab.get(`${WEB}/bytes`).raw).toEqual({
    contentType: 'text/plain; charset=utf-8',
    text: `${link}é`,
    bytes: new TextEncoder().encode(`${link}é`),
  });
});

test('upgrades the connection if the pod does', () => {
  const lab = answering(({ headers }) => ({
    code: 101,
    headers: [['Date', 'x'], ...headers.filter(([name]) => name === 'upgrade')],
    rest: {
      type: 'session',
      start: (client) => ({ send: (message, ctx) => client.send(message as never, ctx), end: () => {} }),
    },
  }));
  const { response, stream, received } = lab.open({
    path: `${WEB}/echo`,
    headers: { upgrade: 'websocket' },
    canUpgrade: true,
  });
  stream?.write({ type: 'data', stream: 1, bytes: 'a' }, CONTEXT);
  lab.run(100);
  expect(response).toMatchObject({ code: 101, headers: { connection: 'Upgrade', upgrade: 'websocket' } });
  expect(received).toEqual([{ type: 'data', stream: 1, bytes: 'a' }]);
});

test("reaches a node's kubelet, and streams its page only to a client that can take a stream", () => {
  const lab = kubeletLab();
  expect(outcomeOf(lab.get('/api/v1/nodes/elm/proxy/logs'))).toBe(
    '503 error trying to reach service: dial tcp elm:10250: connect: connection refused',
  );
  lab.startKubelet({ code: 200, contentType: 'text/x', text: 'é', follows: true });
  expect(outcomeOf(lab.get('/api/v1/nodes/elm:10250/proxy/logs', { a: '1' }))).toBe('200 é');
  const { response, received, stream } = lab.open({ path: '/api/v1/nodes/elm/proxy/logs', canStream: true });
  lab.exchanges[1]?.send({ text: 'more' }, CONTEXT);
  lab.run(100);
  expect([response?.headers?.['content-type'], received]).toEqual(['text/x', [{ text: 'é' }, { text: 'more' }]]);
  stream?.cancel();
  lab.run(100);
  expect(lab.exchanges.map(({ request, open }) => [request, open])).toEqual(
    ['/logs?a=1', '/logs'].map((target) => [{ path: 'page', method: 'GET', target }, false]),
  );
});
