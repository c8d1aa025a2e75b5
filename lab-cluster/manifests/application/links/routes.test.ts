// Tests the links of Ingresses, of the Gateway API and of webhooks.
import { expect, test } from 'vitest';
import { brokenLines, editLines, linkLines, manifest, service, workload } from './testing.ts';

const cluster = { scope: 'cluster' } as const;
const ingress = (backend: string, spec = 'ingressClassName: other', name = 'web', metadata = ''): string =>
  manifest('Ingress', name, `spec: {defaultBackend: {service: {${backend}}}, ${spec}}`, metadata);
const SHOP = 'name: shop, port: {number: 80}';
const shop = service('shop', '{name: web, port: 80, targetPort: 8080}');
const nginxClass = (metadata = ''): string =>
  manifest('IngressClass', 'nginx', 'spec: {controller: k8s.io/ingress-nginx}', metadata);

test('an Ingress is linked to its class and its Service', () => {
  expect(linkLines([ingress(SHOP, 'ingressClassName: nginx'), shop, nginxClass()], cluster)).toEqual([
    'whole IngressClass/nginx',
    'whole Service/shop:80',
  ]);
});

test.each([
  [
    'name: shoop, port: {number: 80}',
    'missing-service fails spec.defaultBackend.service.name: Service shoop does not exist; shop exists',
  ],
  [
    'name: shop, port: {number: 81}',
    'missing-service-port fails spec.defaultBackend.service.port.number: Service shop has no port 81; it has 80',
  ],
  [
    'name: shop, port: {name: http}',
    'missing-service-port fails spec.defaultBackend.service.port.name: Service shop has no port http; it has web (80)',
  ],
])('the backend %s is a mistake', (backend, line) => {
  expect(brokenLines([ingress(backend), shop])).toEqual([line]);
});

test('only ingress-nginx accepts the targetPort of the Service', () => {
  const backend = 'name: shop, port: {number: 8080}';
  expect(brokenLines([ingress(backend, 'ingressClassName: nginx'), shop])).toEqual([]);
  expect(editLines([ingress(backend), shop])).toEqual(['set spec.defaultBackend.service.port.number 80']);
});

test('an Ingress without a class needs a default class for ingress-nginx', () => {
  const isDefault = 'annotations: {ingressclass.kubernetes.io/is-default-class: "true"}';
  expect(editLines([ingress(SHOP, ''), shop, nginxClass()], cluster)).toEqual(['set spec.ingressClassName "nginx"']);
  expect(brokenLines([ingress(SHOP, ''), shop, nginxClass(isDefault)])).toEqual([]);
  expect(brokenLines([ingress(SHOP, ''), shop])).toEqual([]);
});

test('a certificate in another namespace is a mistake, unless cert-manager issues it', () => {
  const tls = 'tls: [{secretName: tls}]';
  const secret = manifest('Secret', 'certs/tls');
  expect(brokenLines([ingress(SHOP, tls, 'shop/web'), secret])).toEqual([
    'missing-secret fails spec.tls[0].secretName: Secret tls does not exist; the namespace certs has one with this name',
  ]);
  expect(brokenLines([ingress(SHOP, tls, 'shop/web', 'annotations: {cert-manager.io/issuer: ca}'), secret])).toEqual(
    [],
  );
});

test('an Ingress that alone names a namespace probably misses its Service', () => {
  const files = [ingress(SHOP, '', 'edge/web'), shop, workload('shop'), manifest('ConfigMap', 'shop')];
  expect(brokenLines(files)).toEqual([]);
  expect(brokenLines([...files, manifest('Namespace', 'edge')])).toEqual([
    'namespace-left-out may-fail spec.defaultBackend.service.name: Ingress web is in the namespace edge, but Service shop names none, and both must be in one namespace',
  ]);
});

const route = (spec: string): string => manifest('HTTPRoute', 'shop/web', `spec: {${spec}}`);
const gateway = (name: string, listener = ''): string =>
  manifest(
    'Gateway',
    name,
    `spec: {gatewayClassName: eg, listeners: [{name: http, port: 80, protocol: HTTP, ${listener}}]}`,
  );

test.each([
  [
    '{name: public, sectionName: web}]',
    gateway('shop/public'),
    'route-not-accepted fails spec.parentRefs[0].sectionName: Gateway public has no listener named web; it has http',
  ],
  [
    '{name: public}]',
    gateway('edge/public'),
    'missing-gateway fails spec.parentRefs[0].name: there is no Gateway shop/public; edge/public exists',
  ],
  [
    '{name: public, namespace: edge}]',
    gateway('edge/public'),
    'route-not-accepted fails spec.parentRefs[0].name: no listener of Gateway public allows HTTPRoutes of the namespace shop',
  ],
  [
    '{name: public}], hostnames: [a.org]',
    gateway('shop/public', 'hostname: "*.b.org"'),
    'route-not-accepted fails spec.hostnames: Gateway public serves only *.b.org, and the route has other hostnames',
  ],
  [
    '{name: public, namespace: edge}]',
    gateway('edge/public', 'allowedRoutes: {namespaces: {from: All}}'),
    'whole Gateway/public',
  ],
])('a route with the parents [%s has its link', (parents, parent, line) => {
  expect(linkLines([route(`parentRefs: [${parents}`), parent])).toEqual([line]);
});

test('a route without a namespace probably misses a Gateway that allows only its own', () => {
  const unplaced = manifest('HTTPRoute', 'web', 'spec: {parentRefs: [{name: public, namespace: edge}]}');
  expect(brokenLines([unplaced, gateway('edge/public')])).toEqual([
    'route-not-accepted may-fail spec.parentRefs[0].name: Gateway public allows only routes of its own namespace edge, and the route names no namespace',
  ]);
  expect(brokenLines([unplaced, gateway('public')])).toEqual([]);
  expect(brokenLines([unplaced, gateway('edge/public', 'allowedRoutes: {namespaces: {from: All}}')])).toEqual([]);
});

test('a Service of the same name in another namespace does not hide the near miss', () => {
  expect(brokenLines([ingress(SHOP, '', 'a/web'), service('a/shop-web'), service('b/shop')], cluster)).toContain(
    'missing-service fails spec.defaultBackend.service.name: Service shop does not exist; the namespace b has one with this name, and shop-web exists here',
  );
});

test('a route needs the port of the Service, and a grant for another namespace', () => {
  const to = (port: number): string => route(`rules: [{backendRefs: [{name: api, namespace: data, port: ${port}}]}]`);
  const api = service('data/api', '{port: 80, targetPort: 8080}');
  const spec =
    'spec: {from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: shop}], to: [{group: "", kind: Service}]}';
  const grant = manifest('ReferenceGrant', 'data/routes', spec);
  expect(linkLines([to(80), api, grant], cluster)).toEqual(['whole Service/api:80', 'whole ReferenceGrant/routes']);
  expect(linkLines([to(8080), api], cluster)).toEqual([
    'missing-service-port fails spec.rules[0].backendRefs[0].port: Service api has no port 8080; it has 80',
    'missing-reference-grant fails spec.rules[0].backendRefs[0].namespace: no ReferenceGrant in the namespace data lets HTTPRoutes of shop use the Service api',
  ]);
});

test('a Gateway needs its class and its certificate', () => {
  expect(linkLines([gateway('public', 'tls: {certificateRefs: [{name: tls}]}')], cluster)).toEqual([
    'missing-class fails spec.gatewayClassName: there is no GatewayClass eg',
    'missing-secret fails spec.listeners[0].tls.certificateRefs[0].name: Secret tls does not exist',
  ]);
});

test('a webhook calls port 443 of its Service unless it names another', () => {
  const webhook =
    '{name: a.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: hook, namespace: hooks}}}';
  const files = [
    manifest('ValidatingWebhookConfiguration', 'a', `webhooks: [${webhook}]`),
    service('hooks/hook', '{port: 8443}'),
  ];
  expect(editLines(files)).toEqual(['set webhooks[0].clientConfig.service.port 8443']);
});
