// Tests which field of a write the card of etcd shows.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { storedValue } from './stored-value.ts';

const object = (kind: string, content: object): KubeObject =>
  ({ apiVersion: 'v1', kind, metadata: { name: 'cups.example.com' }, ...content }) as KubeObject;

test('names the environment variable that changed', () => {
  const pod = (value: string): KubeObject => object('Pod', { env: [{ name: 'COLOR', value }] });
  expect(storedValue(pod('red'), pod('blue'))).toBe('COLOR: red → blue');
});

test('shows the group of a CRD, and no field of its schema', () => {
  expect(storedValue(undefined, object('CustomResourceDefinition', { schema: { type: 'string' } }))).toBe(
    'group: example.com, …',
  );
});

test('shows a role and a taint as one value', () => {
  expect(storedValue(undefined, object('RoleBinding', { roleRef: { kind: 'Role', name: 'reader' } }))).toBe(
    'roleRef: reader, …',
  );
  const tainted = object('Node', { spec: { taints: [{ key: 'a', value: 'b', effect: 'NoSchedule' }] } });
  expect(storedValue(object('Node', { spec: {} }), tainted)).toBe('taint: a=b:NoSchedule');
});

test('skips the empty fields of a new object', () => {
  expect(storedValue(undefined, object('PersistentVolume', { hostPath: { type: '', path: '/data' } }))).toBe(
    'path: /data, …',
  );
});

test.each([
  ['image', 'registry.example/team/shop:1.0', 'registry.example/team/shop:2.0', '…/shop:1.0 → …/shop:2.0'],
  [
    'image',
    'one.example/the-team/shop:1.0',
    'two.example/the-team/shop:1.0',
    'one.example/the-team/… → two.example/the-team/…',
  ],
  [
    'conf',
    'server { root /srv/www; listen 80; }',
    'server { root /srv/www; listen 90; }',
    '…ww; listen 80; } → …ww; listen 90; }',
  ],
  ['port', 80, '80', '80 → "80"'],
  ['args', ['a', 'b'], ['b'], 'a → (removed)'],
])('shows how %s differs between %j and %j', (field, old, value, shown) => {
  expect(storedValue(object('Pod', { [field]: old }), object('Pod', { [field]: value }))).toBe(`${field}: ${shown}`);
});
