// Tests that an encrypted value keeps its key on the way through bytes, as in a snapshot.
import { expect, test } from 'vitest';
import { sealed, sealOf } from '../etcd/seals.ts';
import { decodeStored, valueBytes } from './stored-values.ts';

const KEY = '/registry/configmaps/default/jam';
const seal = { prefix: 'k8s:enc:aesgcm:v1:first:', keyId: '00ff00ff00ff00ff' };
const bytes = valueBytes(
  sealed(
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'jam', namespace: 'default' }, data: { fruit: 'quince' } },
    seal,
  ),
);

test('the bytes have the prefix and not the content, and give the object with its seal back', () => {
  const object = decodeStored(KEY, bytes)?.object;
  expect([bytes.startsWith(seal.prefix), bytes.includes('quince'), sealOf(object)]).toEqual([true, false, seal]);
  expect(object).toMatchObject({ data: { fruit: 'quince' } });
});

test('damaged bytes are no object', () => {
  expect(decodeStored(KEY, bytes.slice(0, -1))).toBeUndefined();
});
