// Tests which field of a workload a failing pod points to.
import { expect, test } from 'vitest';
import type { Pod } from '../kube/shapes.ts';
import { causeOf, podFields } from './pod-fields.ts';

const pod = (status: object): Pod => ({ spec: { containers: [{ name: 'web' }, { name: 'agent' }] }, status }) as unknown as Pod;
const waits = (reason: string): Pod => pod({ containerStatuses: [{ name: 'agent', state: { waiting: { reason } } }, { name: 'web' }] });
const pending = (message: string): Pod => pod({ conditions: [{ type: 'PodScheduled', status: 'False', message }] });

test.each([
  [waits('ImagePullBackOff'), 'containers.1.image'],
  [waits('CrashLoopBackOff'), 'containers.1.command'],
  [waits('ContainerCreating'), undefined],
  [pending('0/1 nodes are available: 1 Insufficient memory.'), 'containers.0.resources.requests.memory'],
  [pending("1 node(s) didn't match Pod's node affinity/selector."), 'nodeSelector'],
  [pending('pod has unbound immediate PersistentVolumeClaims'), undefined],
])('finds the field of failure %#', (failing, field) => {
  const cause = causeOf(failing);
  expect(cause && podFields('Pod', failing)?.[cause][0]?.slice(1).join('.')).toBe(field);
});
