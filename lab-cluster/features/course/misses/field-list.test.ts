// Tests that a missed `where` goal lists its fields briefly.
import { expect, test } from 'vitest';
import type { ObjectCheck } from '../object-match.ts';
import { fieldsRead } from './expression-words.ts';
import { flawOf } from './object-flaw.ts';

const POD = 'object.spec.template.spec';
const volumeMounts = [
  { name: 'data', mountPath: '/date' },
  { name: 'kube-api-access-x7k2p', mountPath: '/var/run/secrets', readOnly: true },
];
const deployment = { spec: { replicas: 1, template: { spec: { containers: [{ volumeMounts }] } } } };

test.each([
  ['keeps a short list whole', 'object.spec.paused || object.spec.replicas == 0', 'no spec.paused and spec.replicas 1'],
  [
    'drops the path to the container',
    `has(${POD}.containers[0].env) || has(${POD}.containers[0].envFrom)`,
    'no env and no envFrom',
  ],
  [
    'drops absent and injected fields, and keeps the wrong value',
    `${POD}.containers[0].volumeMounts.exists(m, m.name == 'data' && m.mountPath == '/data' && !has(m.readOnly) && !has(m.subPath))`,
    'volumeMounts (name data, mountPath /date)',
  ],
])('%s', (_, expression, text) => expect(fieldsRead(expression, deployment)).toBe(text));

test('writes the rules of an Ingress as routes', () => {
  const paths = [{ path: '/', backend: { service: { name: 'shop', port: { number: 80 } } } }];
  const spec = { rules: [{ host: 'shop.example', http: { paths } }] };
  const metadata = { name: 'site', uid: 'a', resourceVersion: '1', creationTimestamp: '2026-01-01T00:00:00Z' };
  const ingress = { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata, spec };
  const where = "object.spec.rules[0].http.paths.exists(p, p.path == '/cart')";
  const check = { selection: { kind: 'Ingress', plural: 'ingresses' }, where } as ObjectCheck;
  expect(flawOf(ingress, check, {}).miss.actual).toBe('the route shop.example/ to shop:80');
});
