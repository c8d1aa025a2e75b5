// Tests what an old kubelet makes of a pod that a new API server has accepted.
import { expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import { BASE_RELEASE, NEWEST_RELEASE } from '../../../api/shared/releases/release.ts';
import { withoutIgnoredFields } from './kubelet-features.ts';

test('an old kubelet ignores newer fields, and still knows a sidecar', () => {
  const initContainers = [{ name: 'sidecar', restartPolicy: 'Always' }];
  const main = {
    name: 'main',
    restartPolicy: 'Always',
    restartPolicyRules: [{ action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [42] } }],
    env: [{ name: 'A', valueFrom: { fileKeyRef: { volumeName: 'v', path: 'env', key: 'K' } } }],
  };
  const pod = { spec: { hostnameOverride: 'till', initContainers, containers: [main] }, status: {} } as unknown as Pod;
  expect(withoutIgnoredFields(pod, NEWEST_RELEASE)).toBe(pod);
  expect(withoutIgnoredFields(pod, BASE_RELEASE).spec).toEqual({
    initContainers,
    containers: [{ name: 'main', env: [{ name: 'A' }] }],
  });
});
