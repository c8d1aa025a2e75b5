// Tests what a try says about a kind that a well-known API group lacks.
import { expect, test } from 'vitest';
import { flowManifest as manifest } from '../../clients/project/needs/testing.ts';
import { triedFiles } from './testing.ts';

test('warns of a kind that resembles a known one, but not of other kinds or versions', async () => {
  const issuer = (type: string): string => manifest(`cert-manager.io/${type}`, 'own', 'spec: { selfSigned: {} }');
  const { causes } = await triedFiles({
    'wrong.yaml': [issuer('v1 ClusterIssuerIssuer')],
    'right.yaml': [issuer('v1 ClusterIssuer'), issuer('v2 Issuer'), manifest('argoproj.io/v1alpha1 EventBus', 'own')],
  });
  expect(causes).toMatchObject([{ type: 'warning', places: [{ file: 'wrong.yaml' }], text: expect.stringContaining('`ClusterIssuer`') }]);
});
