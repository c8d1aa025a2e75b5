// Tests that a cluster keeps the release it was installed with.
import { expect, test } from 'vitest';
import { NEWEST_RELEASE } from '../../api/shared/releases/release.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { createCluster } from '../create-cluster.ts';
import { presentRelease } from '../observe/versions.ts';
import { readSession, writeSession } from '../time/session-format.ts';
import { INSTALLED_RELEASE, savedRelease, withExactRelease } from './saved-release.ts';

test.each([
  [{ seed: 2, kubernetes: '1.34', featureGates: {} }, { seed: 2 }],
  [{ kubernetes: 'v1.34.2' }, { kubernetes: '1.34.2' }],
  [{ kubernetes: 'latest' }, { kubernetes: NEWEST_RELEASE.version.slice(1) }],
  [{ kubernetes: 'latest', featureGates: { EnvFiles: false }, resume: { files: {} } }, { resume: { files: {} } }],
])('the options %j are saved as %j', (options, saved) => expect(withExactRelease(options)).toEqual(saved));

test.each([
  ['{"kubernetes":"1.99.0"}', 'Kubernetes 1.99.0'],
  ['{"kubernetes":1.36}', 'Kubernetes 1.36'],
  ['{"kubernetes":"latest"}', 'the saved version of Kubernetes'],
  ['{', 'the saved version of Kubernetes'],
  ['{"featureGates":[]}', 'these feature gates'],
  ['{"featureGates":{"Later":true}}', 'the feature gate Later of Kubernetes 1.34'],
])('the saved text %s is rejected', (text, unknown) =>
  expect(savedRelease({ files: { [INSTALLED_RELEASE]: text } })).toBe(unknown),
);

test('a session has the exact release, which wins over the options of the next start', () => {
  const options = { kubernetes: '1.35', featureGates: { ImageVolume: false }, workers: 0, addons: false };
  const { text } = writeSession(bootedCluster(options), options, []);
  expect(JSON.parse(text)).toMatchObject({
    format: 4,
    options: { kubernetes: '1.35.6', featureGates: { ImageVolume: false } },
  });
  const release = presentRelease(createCluster({ kubernetes: 'latest', resume: readSession(text).state }).parts);
  expect([release.version, release.has('ImageVolume')]).toEqual(['v1.35.6', false]);
  expect(() => readSession(text.replaceAll('1.35.6', '1.99.0'))).toThrow(
    'does not simulate Kubernetes 1.99.0: install a newer one',
  );
});
