// Tests which field of a write the card of etcd shows.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { storedValue } from './stored-value.ts';

const object = (kind: string, content: object): KubeObject =>
  ({ apiVersion: 'v1', kind, metadata: { name: 'cups.example.com' }, ...content }) as KubeObject;

test('names the environment variable that changed', () => {
  const pod = (value: string): KubeObject => object('Pod', { env: [{ name: 'COLOR', value }] });
  expect(storedValue(pod('red'), pod('blue'))).toBe('COLOR: red → blue');
});

test('shows the group of a CRD, and no field of its schema', () => {
  expect(storedValue(undefined, object('CustomResourceDefinition', { schema: { type: 'string' } }))).toBe('group: example.com, …');
});

test('skips the empty fields of a new object', () => {
  expect(storedValue(undefined, object('PersistentVolume', { hostPath: { type: '', path: '/data' } }))).toBe('path: /data, …');
});
