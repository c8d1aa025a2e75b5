// Tests that the short way of a renewed Lease gives the same answers as the way of all other writes.
import { expect, test } from 'vitest';
import type { Lease } from '../../../api/coordination/lease/kind.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';

const LEASES = '/apis/coordination.k8s.io/v1/namespaces/default/leases';
const LATER = '2026-01-01T00:00:10.000000Z';

const withSpec =
  (spec: object) =>
  (lease: Lease): object => ({ ...lease, spec: { ...lease.spec, ...spec } });

test.each<[string, (lease: Lease) => object]>([
  ['a later time', withSpec({ renewTime: LATER })],
  ['the same time', withSpec({})],
  ['a time in another zone', withSpec({ renewTime: '2026-01-01T01:00:10.000000+01:00' })],
  ['a text that is no time', withSpec({ renewTime: 'soon' })],
  ['no time', withSpec({ renewTime: undefined })],
  ['a duration that is not allowed', withSpec({ renewTime: LATER, leaseDurationSeconds: -1 })],
  ['no holder', (lease) => ({ ...lease, spec: { renewTime: LATER } })],
])('answers a Lease with %s as it answers a copy, also when it is sent again', (_, change) => {
  const answers = (send: (body: object) => object): unknown => {
    const lab = createApiLab();
    const spec = { holderIdentity: 'me', renewTime: '2026-01-01T00:00:00.000000Z' };
    const body = change(lab.post(LEASES, { metadata: { name: 'a' }, spec }).body as unknown as Lease);
    return [lab.put(`${LEASES}/a`, send(body)), lab.put(`${LEASES}/a`, send(body)), lab.get(`${LEASES}/a`)];
  };
  expect(JSON.stringify(answers((body) => body))).toBe(JSON.stringify(answers((body) => structuredClone(body))));
});
