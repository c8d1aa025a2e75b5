// Tests the comparison of an object with a part that it must contain.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { containsPart, differenceOf } from './subset.ts';

const containers = [
  { name: 'side', image: 'busybox' },
  { name: 'web', image: 'nginx:1.27', resources: { limits: { cpu: '1', memory: '1Gi' } } },
];
const object = { metadata: { labels: { version: '1.10' } }, spec: { replicas: 2, containers } };

test.each([
  [{ spec: { replicas: 2 } }, undefined],
  [{ spec: { replicas: 3 } }, 'spec.replicas 2, not 3'],
  [{ status: { readyReplicas: 0 }, spec: { paused: false, nodeName: null } }, undefined],
  [{ status: { readyReplicas: 1 } }, 'status.readyReplicas 0, not 1'],
  [{ spec: { replicas: null } }, 'spec.replicas 2, which must be absent'],
  [{ spec: { containers: [{ image: 'nginx:1.27' }, { name: 'side' }] } }, undefined],
  [
    { spec: { containers: [{ name: 'web', image: 'nginx:1.28' }] } },
    'spec.containers[1].image nginx:1.27, not nginx:1.28',
  ],
  [
    { spec: { containers: [{ image: 'redis' }] } },
    'no item with image redis in spec.containers, only image busybox; image nginx:1.27',
  ],
  [{ spec: { containers: [{ resources: { limits: { cpu: '1000m', memory: '1024Mi' } } }] } }, undefined],
  [{ metadata: { labels: { version: '1.1' } } }, 'metadata.labels.version 1.10, not 1.1'],
  [{ spec: { affinity: {} } }, 'no spec.affinity'],
  [{ spec: { constructor: 'x' } }, 'no spec.constructor, which must be x'],
])('compares with %j', (wanted, difference) => {
  expect(differenceOf(object, wanted)?.text).toBe(difference);
});

const rule = (path: string, name: string) => ({ path, backend: { service: { name } } });

test.each([
  [[rule('/', 'shop')], rule('/cart', 'cart'), 'no item with path /cart in list, only path /'],
  [[rule('/', 'shop'), rule('/cart', 'carts')], rule('/cart', 'cart'), 'list[1].backend.service.name carts, not cart'],
  [
    [
      { a: 1, b: 1 },
      { a: 2, b: 2 },
    ],
    { a: 2, b: 3 },
    'list[1].b 2, not 3',
  ],
  [
    [{ configMapRef: { name: 'a' } }],
    { secretRef: { name: 'b' } },
    'no item with secretRef.name b in list, only configMapRef.name a',
  ],
  [['get'], 'watch', 'no watch in list, only get'],
])('compares with the nearest of %j, or says that %j is missing', (list, item, text) => {
  expect(differenceOf({ list }, { list: [item] })?.text).toBe(text);
});

test.each([
  ['local: {path: /mnt//pink/}', 'local: {path: /mnt/pink}', true],
  ['local: {path: mnt/pink}', 'local: {path: /mnt/pink}', false],
  ['paths: [{path: /a/, pathType: Prefix}]', 'paths: [{path: /a}]', true],
  ['paths: [{path: /a/, pathType: Exact}]', 'paths: [{path: /a}]', false],
  ['httpGet: {path: /ready/}', 'httpGet: {path: /ready}', false],
  ['containers: [{image: docker.io/library/nginx:latest}]', 'containers: [{image: nginx}]', true],
  ['containers: [{image: quay.io/nginx}]', 'containers: [{image: nginx}]', false],
  ['tolerations: [{key: a}]', 'tolerations: [{operator: Equal}]', true],
  ['schedule: "05  3 * * *"', 'schedule: "5 3 * * *"', true],
  ['matchExpressions: [{key: a, operator: In, values: [b]}]', 'matchLabels: {a: b}', true],
  ['matchExpressions: [{key: a, operator: In, values: [b, c]}]', 'matchLabels: {a: b}', false],
  ['runAsUser: 1', 'allowPrivilegeEscalation: false', false],
])('{%s} counts as {%s}: %s', (actual, wanted, isSame) => {
  expect(containsPart(parse(`spec: {${actual}}`), parse(`spec: {${wanted}}`))).toBe(isSame);
});
