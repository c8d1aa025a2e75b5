// Tests which volumes a pod uses, and the names of their claims.
import { expect, test } from 'vitest';
import { fromYaml } from '../../../testing/fixtures/from-yaml.ts';
import { claimNameOf } from './claim-name.ts';
import type { Pod } from './types.ts';
import { usedVolumes } from './used-volumes.ts';

test('uses the volumes that any container mounts or opens as a device', () => {
  const pod = fromYaml<Pod>(`metadata: {name: web}, spec: {
    volumes: [{name: a, ephemeral: {}}, {name: unused}, {name: b, persistentVolumeClaim: {claimName: data}}, {name: c}],
    containers: [{}, {volumeMounts: [{name: x}, {name: a}]}], initContainers: [{}, {volumeDevices: [{name: x}, {name: b}]}],
    ephemeralContainers: [{}, {volumeMounts: [{name: c}]}]}`);
  expect(usedVolumes(pod).map((volume) => [volume.name, claimNameOf(pod, volume)])).toEqual([
    ['a', 'web-a'],
    ['b', 'data'],
    ['c', undefined],
  ]);
});
