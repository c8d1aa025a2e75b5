// Tests a claim whose StorageClass an operator would create.
import { expect, test } from 'vitest';
import { applicationOf } from '../testing.ts';

const MANAGER =
  '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: longhornio/longhorn-manager}]}}';
const MANIFEST = 'kind: StorageClass\nmetadata:\n  name: fast\nprovisioner: driver.longhorn.io\n';
const SETTINGS = `{apiVersion: v1, kind: ConfigMap, metadata: {name: classes}, data: {class.yaml: ${JSON.stringify(MANIFEST)}}}`;

function verdictOf(name: string, ...others: readonly string[]): readonly string[] {
  const spec = `{storageClassName: ${name}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`;
  const claim = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: ${spec}}`;
  const application = applicationOf([claim, ...others].join('\n---\n'), { scope: 'cluster' });
  return application.around
    .ofKind('PersistentVolumeClaim')
    .flatMap((each) => [
      ...application.linksOf(each).map(({ state }) => state),
      ...application.assumptionsOf(each).map(({ text }) => text),
    ]);
}

test('does not blame the claim if the operator that would create its class is only a placeholder', () => {
  expect(verdictOf('fast', SETTINGS, MANAGER)).toEqual([
    'unknown',
    'kubelab does not simulate the operator that creates the StorageClass fast: Pod p has the image longhornio/longhorn-manager, which kubelab cannot run',
  ]);
});

test('still blames a claim with another class, or without the operator', () => {
  expect([verdictOf('slow', SETTINGS, MANAGER), verdictOf('fast', SETTINGS)]).toEqual([['broken'], ['broken']]);
});
