// Tests which Secrets the custom resources of operators make.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { madeSecretNames } from './made-secrets.ts';

test.each([
  [
    'InfisicalSecret',
    { managedSecretReference: { secretName: 'a' }, managedKubeSecretReferences: [{ secretName: 'b' }] },
    ['a', 'b'],
  ],
  ['DopplerSecret', { tokenSecret: { name: 'token' }, managedSecret: { name: 'a' } }, ['a']],
  ['AzureKeyVaultSecret', { vault: { name: 'safe' }, output: { secret: { name: 'a' } } }, ['a']],
  ['SopsSecret', { secretTemplates: [{ name: 'a' }, { name: 'b' }] }, ['a', 'b']],
  ['SecretProviderClass', { secretObjects: [{ secretName: 'a' }, { secretName: 'b' }] }, ['a', 'b']],
  ['ClusterExternalSecret', { externalSecretSpec: { target: { name: 'a' } } }, ['a']],
  ['ExternalSecret', { secretStoreRef: { name: 'safe' }, target: null }, []],
])('names only the Secrets that %s writes', (kind, spec, names) => {
  expect(madeSecretNames({ kind, spec } as unknown as KubeObject)).toEqual(names);
});
