// Tests which init containers can write the file that another one reads.
import { expect, test } from 'vitest';
import { NEWEST_RELEASE } from '../../../../api/shared/releases/release.ts';
import { createApplication } from '../../application.ts';
import { objectOfManifest } from '../../manifest-object.ts';

const image = 'ghcr.io/acme/setup:1';
const writer = { name: 'writer', image, volumeMounts: [{ name: 'v', mountPath: '/v' }] };
const reader = {
  name: 'reader',
  image,
  env: [{ name: 'A', valueFrom: { fileKeyRef: { volumeName: 'v', path: 'env', key: 'K' } } }],
};

test('warns about an init container that reads a file before its writer runs', () => {
  const warnings = (...initContainers: object[]): readonly string[] => {
    const spec = { initContainers, containers: [{ name: 'main', image }], volumes: [{ name: 'v', emptyDir: {} }] };
    const pod = objectOfManifest(
      { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' }, spec },
      undefined,
      NEWEST_RELEASE,
    );
    const objects = pod === undefined ? [] : [pod];
    return objects.flatMap(createApplication({ objects, scope: 'files' }).mistakesOf).map(({ name }) => name);
  };
  expect([warnings(writer, reader), warnings(reader, writer)]).toEqual([[], ['env-file-not-written']]);
});
