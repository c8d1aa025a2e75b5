// Tests what a try says about a kind that a well-known API group lacks.
import { flowManifest as manifest } from '../../manifests/project/needs/testing.ts';
import { triedFiles } from './testing.ts';
import { expect, test } from 'vitest';

test('warns of a kind that resembles a known one, but not of other kinds or versions', async () => {
  const issuer = (type: string): string => manifest(`cert-manager.io/${type}`, 'own', 'spec: { selfSigned: {} }');
  const { causes } = await triedFiles({
    'wrong.yaml': [issuer('v1 ClusterIssuerIssuer')],
    'right.yaml': [issuer('v1 ClusterIssuer'), issuer('v2 Issuer'), manifest('argoproj.io/v1alpha1 EventBus', 'own')],
  });
  expect(causes).toMatchObject([
    { type: 'warning', places: [{ file: 'wrong.yaml' }], text: expect.stringContaining('`ClusterIssuer`') },
  ]);
});

test('shows copies of one error as one cause, and keeps other errors apart', async () => {
  const service = (name: string, port: number): string =>
    manifest('v1 Service', name, `spec: { ports: [{ port: ${port}, targetPort: 80 }] }`);
  const { causes } = await triedFiles({
    'a.yaml': [service('a', 70_000)],
    'b.yaml': [service('b', 70_000)],
    'c.yaml': [service('c', 80_000)],
  });
  expect(causes.map(({ places }) => places.map(({ file }) => file))).toEqual([['a.yaml', 'b.yaml'], ['c.yaml']]);
});

test("keeps a Secret's value out of the parser's error", async () => {
  const report = await triedFiles({
    'login.yaml': ['apiVersion: v1\nkind: Secret\nmetadata: { name: a }\nstringData:\n  password: *Hunter2Secret'],
  });
  expect(report.outcome).toBe('failed');
  expect(JSON.stringify(report)).not.toContain('Hunter2Secret');
});
