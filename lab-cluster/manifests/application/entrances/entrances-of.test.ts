// Tests that each port and rule is listed with a request that it matches.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { entrancesOf } from './entrances-of.ts';
import { exampleOf } from './pattern-example.ts';

const listed = (apiVersion: string, kind: string, spec: object, annotations = {}) =>
  entrancesOf({
    apiVersion,
    kind,
    metadata: { name: 'shop', namespace: 'a', annotations },
    spec,
  } as unknown as KubeObject);
const backend = { service: { name: 'web' } };
const rule = (host: string | undefined, path: string) => ({ host, http: { paths: [{ path, backend }] } });
const ofIngress = (spec: object, annotations = {}) =>
  listed('networking.k8s.io/v1', 'Ingress', spec, annotations).map(
    ({ label, request: { scheme, host = '', path } }) => `${label} ${scheme}://${host}${path}`,
  );

test('a Service has an entrance for each port, and a browser opens only TCP', () => {
  expect(
    listed('v1', 'Service', {
      ports: [
        { port: 80, name: 'http' },
        { port: 53, protocol: 'UDP' },
      ],
    }),
  ).toMatchObject([
    { object: 'services/a/shop', label: 'port 80', detail: 'http', canOpen: true, request: { port: 80 } },
    { label: 'port 53/UDP', canOpen: false },
  ]);
  expect(listed('serving.example/v1', 'Service', {})).toEqual([]);
});

test('a wildcard gets a host without a rule of its own, and a host with a certificate gets HTTPS', () => {
  const rules = [rule('*.a.test', '/'), rule('www.a.test', '/x'), rule('*.b.test', ''), rule(undefined, '/c++')];
  expect(ofIngress({ rules, tls: [{ hosts: ['*.b.test'] }] })).toEqual([
    '*.a.test/ http://any-name.a.test/',
    'www.a.test/x http://www.a.test/x',
    '*.b.test/ https://www.b.test/',
    '/c++ http:///c++',
  ]);
});

test.each(['use-regex', 'rewrite-target'])('with %s, the path of an Ingress is a pattern', (name) => {
  const annotations = { [`nginx.ingress.kubernetes.io/${name}`]: 'true' };
  expect(ofIngress({ rules: [rule('a.test', '/api(/|$)(.*)')] }, annotations)).toEqual([
    'a.test/api(/|$)(.*) http://a.test/api/',
  ]);
});

test('a default backend is listed unless the rules leave it no request', () => {
  const lastOf = (...rules: object[]) => ofIngress({ defaultBackend: backend, rules }).at(-1);
  expect(lastOf()).toBe('default backend http:///');
  expect(lastOf(rule('a.test', '/api'))).toBe('default backend http://a.test/');
  expect(lastOf(rule('a.test', '/'))).toBe('a.test/ http://a.test/');
});

test('the request for a match of a route has its method, headers and query', () => {
  const path = { type: 'RegularExpression', value: '/v[0-9]+' };
  const match = {
    path,
    method: 'POST',
    headers: [{ name: 'env', value: 'canary' }],
    queryParams: [{ name: 'q', value: 'a b' }],
  };
  expect(
    listed('gateway.networking.k8s.io/v1', 'HTTPRoute', { hostnames: ['a.test'], rules: [{ matches: [match] }, {}] }),
  ).toMatchObject([
    {
      label: 'POST a.test/v[0-9]+?q=a b [env: canary]',
      request: { path: '/v1?q=a%20b', method: 'POST', headers: [['env', 'canary']] },
    },
    { label: 'a.test/', request: { host: 'a.test', path: '/' } },
  ]);
});

test.each(
  String.raw`/?(.*) ^/a/[A-Z0-9]{3}$ /(?:x|y(z))/\d+ /.+\.(png|jpg) /(?!api)[^/]+?/b /(?<id>\w{2,})`.split(' '),
)('the example of %s matches it', (pattern) => expect(exampleOf(pattern)).toMatch(new RegExp(`^(?:${pattern})$`)));

test.each(['((a{999}){999}){999}', '/a[', '/a)(b', '*[z-a]'])(
  'the huge or invalid pattern %s has a short example',
  (pattern) => {
    expect(exampleOf(pattern).length).toBeLessThanOrEqual(200);
  },
);
