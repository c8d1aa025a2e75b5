// Tests which backend ingress-nginx chooses for a host and a path.
import { expect, test } from 'vitest';
import type { IngressObject, IngressPath } from './objects.ts';
import { findRoute, isRedirected } from './routes.ts';

type Place = readonly [path: string, type: IngressPath['pathType'], service: string];

function ingress(
  host: string,
  places: readonly Place[],
  more: Partial<IngressObject['spec']> = {},
  annotations: Readonly<Record<string, string>> = {},
): IngressObject {
  const paths = places.map(
    ([path, pathType, name]): IngressPath => ({ path, ...(pathType && { pathType }), backend: { service: { name } } }),
  );
  const named = Object.fromEntries(
    Object.entries(annotations).map(([name, value]) => [`nginx.ingress.kubernetes.io/${name}`, value]),
  );
  const rules = places.length === 0 ? [] : [{ ...(host === '' ? {} : { host }), http: { paths } }];
  return { metadata: { name: host, namespace: 'default', annotations: named }, spec: { rules, ...more } };
}

const shop = ingress('shop.example', [
  ['/', 'Prefix', 'web'],
  ['/api', 'Prefix', 'api'],
  ['/api/v2/', 'Prefix', 'new-api'],
  ['/api/health', 'Exact', 'health'],
  ['/raw', 'ImplementationSpecific', 'raw'],
]);
const wildcard = ingress('*.dev.example', [['/', 'Prefix', 'dev']]);
const everywhere = ingress('', [['/any', 'Prefix', 'any']]);
const rewriting = ingress(
  'rewrite.example',
  [['/app(/|$)(.*)', 'ImplementationSpecific', 'app']],
  {},
  { 'rewrite-target': '/$2' },
);
const fallback = ingress('', [], { defaultBackend: { service: { name: 'fallback' } } });

const cases: readonly (readonly [host: string, path: string, expected: string])[] = [
  ['shop.example', '/', 'web /'],
  ['shop.example', '/apis', 'web /apis'],
  ['shop.example', '/api', 'api /api'],
  ['shop.example', '/api/users', 'api /api/users'],
  ['shop.example', '/api/v2', 'new-api /api/v2'],
  ['shop.example', '/api/v2/x', 'new-api /api/v2/x'],
  ['shop.example', '/api/health', 'health /api/health'],
  ['shop.example', '/api/health/x', 'api /api/health/x'],
  ['shop.example', '/rawest', 'raw /rawest'],
  ['a.dev.example', '/', 'dev /'],
  ['a.b.dev.example', '/', 'none'],
  ['unknown.example', '/any/thing', 'any /any/thing'],
  ['unknown.example', '/', 'none'],
  ['rewrite.example', '/app/users', 'app /users'],
  ['rewrite.example', '/app', 'app /'],
  ['rewrite.example', '/apple', 'none'],
];

test.each(cases)('%s%s goes to %s', (host, path, expected) => {
  const route = findRoute([shop, wildcard, everywhere, rewriting], host, path);
  expect(route === undefined ? 'none' : `${route.backend.service?.name} ${route.path}`).toBe(expected);
});

test('a target that equals the path of the rule rewrites nothing', () => {
  expect(
    findRoute([ingress('a', [['/', 'Prefix', 'web']], {}, { 'rewrite-target': '/' })], 'a', '/app.css')?.path,
  ).toBe('/app.css');
});

test('the default backend gets requests for unknown hosts', () => {
  expect(findRoute([shop, fallback], 'unknown.example', '/x')?.backend.service?.name).toBe('fallback');
});

test('hosts with a certificate redirect to https, unless an annotation forbids it', () => {
  const tls = { tls: [{ hosts: ['a.example'], secretName: 'a' }] };
  expect(isRedirected(ingress('a.example', [], tls), 'a.example')).toBe(true);
  expect(isRedirected(ingress('a.example', [], tls), 'b.example')).toBe(false);
  expect(isRedirected(ingress('a.example', [], tls, { 'ssl-redirect': 'false' }), 'a.example')).toBe(false);
});
