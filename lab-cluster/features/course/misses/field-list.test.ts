// Tests that a missed `where` goal lists its fields briefly.
import { expect, test } from 'vitest';
import { fieldsRead } from './expression-words.ts';

const POD = 'object.spec.template.spec';
const volumeMounts = [
  { name: 'data', mountPath: '/date' },
  { name: 'kube-api-access-x7k2p', mountPath: '/var/run/secrets', readOnly: true },
];
const deployment = { spec: { replicas: 1, template: { spec: { containers: [{ volumeMounts }] } } } };

test.each([
  ['keeps a short list whole', 'object.spec.paused || object.spec.replicas == 0', 'no spec.paused and spec.replicas 1'],
  ['drops the path to the container', `has(${POD}.containers[0].env) || has(${POD}.containers[0].envFrom)`, 'no env and no envFrom'],
  [
    'drops absent and injected fields, and keeps the wrong value',
    `${POD}.containers[0].volumeMounts.exists(m, m.name == 'data' && m.mountPath == '/data' && !has(m.readOnly) && !has(m.subPath))`,
    'volumeMounts (name data, mountPath /date)',
  ],
])('%s', (_, expression, text) => expect(fieldsRead(expression, deployment)).toBe(text));
