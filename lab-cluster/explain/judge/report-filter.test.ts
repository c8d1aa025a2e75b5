// Tests which texts of a report lose the value of a Secret, and which must stay whole.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { withoutSecrets } from './report-filter.ts';

const objectOf = (kind: string, name: string, fields: object): KubeObject =>
  ({ apiVersion: 'v1', kind, metadata: { name }, ...fields }) as KubeObject;
const secret = (value: string): KubeObject => objectOf('Secret', 'login', { stringData: { key: value } });

test.each([
  ['/plum-orchard-93', 'error SubPath `/plum-orchard-93` is absolute', 'error SubPath `***` is absolute'],
  ['postgres://shop:plum-93@db/shop', 'no login with plum-93', 'no login with ***'],
  ['plum-orchard-93', 'it printed “key plum-orch…”', 'it printed “key ***…”'],
  ['ready', 'It is not ready: its probe asks for /ready', 'It is not ready: its probe asks for /ready'],
  ['http://backend/api', 'see k8s/api.yaml', 'see k8s/api.yaml'],
  ['1', 'it ended with exit code 1', 'it ended with exit code 1'],
])('with the value %s, “%s” becomes “%s” at any depth', (value, text, shown) => {
  expect(withoutSecrets({ causes: [{ text }], count: 1 }, [secret(value)])).toEqual({
    causes: [{ text: shown }],
    count: 1,
  });
});

test('a value that is also the name of an object stays, but not one that a container has as a plain variable', () => {
  const pod = objectOf('Pod', 'shop-db', { spec: { containers: [{ env: [{ name: 'KEY', value: 'plum-93' }] }] } });
  expect(withoutSecrets('shop-db refuses plum-93', [secret('shop-db'), secret('plum-93'), pod])).toBe(
    'shop-db refuses ***',
  );
});

test('the key of a need is dropped if it has a value, because a gap would end up in the config', () => {
  expect(withoutSecrets({ need: 'Service/default/pg-prod-7' }, [secret('pg-prod-7')])).toEqual({ need: undefined });
});

test("an address stays if it is that of the application's own Ingress", () => {
  const ingress = objectOf('Ingress', 'shop', { spec: { rules: [{ host: 'shop.example' }] } });
  expect(withoutSecrets('http://shop.example/ answers', [secret('http://shop.example'), ingress])).toBe(
    'http://shop.example/ answers',
  );
});

test('the edits of a repair stay whole, because they are written into files', () => {
  const report = { text: 'nothing private', edits: [{ value: 'plum-93' }] };
  expect(withoutSecrets(report, [secret('plum-93')])).toBe(report);
});
