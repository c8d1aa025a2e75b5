// Tests the link from a Service to its workloads.
import { expect, test } from 'vitest';
import { brokenLines, editLines, linkLines, linksOf, manifest, service, workload } from './testing.ts';

const cluster = { scope: 'cluster' } as const;
const selecting = (selector: string, name = 'shop'): string => service(name, '{port: 80}', `selector: {${selector}}`);
const NOTHING = 'selector-matches-nothing fails spec.selector:';

test('a Service is linked to its workload and to the port', () => {
  expect(linkLines([service('shop'), workload('shop')])).toEqual(['whole Deployment/shop', 'whole Deployment/shop:80']);
});

test.each([
  ['app: shoop', 'no pod has the label app=shoop, but there is app=shop', 'set spec.selector.app "shop"'],
  ['name: shop', 'no pod has the label name=shop, but there is app=shop', 'rename spec.selector.name app'],
  ['app: shop, chart: shop-1', 'no pod has the label chart=shop-1', 'remove spec.selector.chart'],
])('the selector %s is a mistake with a quick fix', (selector, because, edit) => {
  const files = [selecting(selector), workload('shop')];
  expect(linkLines(files)).toEqual([`${NOTHING} ${because}`]);
  expect(editLines(files)).toEqual([edit]);
});

test.each([
  ['unrelated labels', [selecting('app: cart', 'cart'), workload('shop')]],
  ['a label that a program sets', [selecting('app: shop, role: master'), workload('shop')]],
  ['a label that a controller adds', [selecting('statefulset.kubernetes.io/pod-name: shop-0'), workload('shop')]],
  [
    'a similar workload with its own Service',
    [selecting('app: shop-search', 'search'), workload('shop'), service('shop')],
  ],
])('in files, a selector with %s is no mistake', (_, files) => {
  expect(brokenLines(files)).toEqual([]);
});

test('in the cluster, a selector without pods is a mistake also without a near miss', () => {
  expect(linkLines([service('shop')], cluster)).toEqual([`${NOTHING} the namespace default has no pods`]);
});

test('a Service whose workload is missing is not pointed to pods that have their own Service', () => {
  const files = [selecting('app: backend', 'backend'), workload('shop'), service('shop')];
  expect(brokenLines(files, cluster)).toEqual([`${NOTHING} no pod has the label app=backend`]);
});

test('the pods of another namespace are named', () => {
  expect(linkLines([service('one/shop'), workload('two/shop')])).toEqual([
    `${NOTHING} the pods with its labels are in the namespace two, and a Service reaches only its own namespace`,
  ]);
});

const ROUTE = manifest('Ingress', 'one/shop', 'spec: {defaultBackend: {service: {name: shop, port: {number: 80}}}}');

test.each([
  ['Create the Service in two', []],
  ['Create Deployment shop in the namespace one', [ROUTE, manifest('Secret', 'one/login')]],
  ['Create the Service in two, together with the objects that refer to it', [ROUTE, manifest('Secret', 'two/login')]],
])('the advice for pods in another namespace breaks no other link: %s', (text, others) => {
  const pods = workload('two/shop', 'image: nginx, envFrom: [{secretRef: {name: login}}]');
  expect(linksOf([service('one/shop'), pods, ...others])).toMatchObject([{ mistake: { repair: { text } } }]);
});

test('a workload that is scaled to 0 is a whole link without a check of its ports', () => {
  const idle = workload('shop', 'image: nginx', { spec: 'replicas: 0' });
  expect(linkLines([service('shop', '{port: 81}'), idle], cluster)).toEqual(['whole Deployment/shop']);
});

test('the pods of a custom resource may exist', () => {
  const custom = '{apiVersion: example.com/v1, kind: Database, metadata: {name: shop}, spec: {instances: 2}}';
  expect(linkLines([service('shop'), custom], cluster)).toEqual([
    'unknown: the operator of Database shop may create its pods',
  ]);
});

test('a Service without a selector is a mistake beside a workload with its name, unless it has endpoints', () => {
  const files = [service('shop-svc', '{port: 80}', ''), workload('shop')];
  expect(editLines(files)).toEqual(['set spec.selector {"app":"shop"}']);
  expect(linkLines([...files, manifest('Endpoints', 'shop-svc')])).toEqual(['whole Endpoints/shop-svc']);
});

test('an external name of a Service of the cluster must be complete', () => {
  const alias = (host: string): string[] => [
    service('db', '', `type: ExternalName, externalName: ${host}`),
    service('data/pg'),
  ];
  expect(linkLines(alias('pg.data.svc.cluster.local'))).toEqual(['whole Service/pg']);
  expect(editLines(alias('pg.data'))).toEqual(['set spec.externalName "pg.data.svc.cluster.local"']);
  expect(linkLines(alias('db.example.com'))).toEqual([]);
});
