// Tests what the cluster view says about the isolation of a pod's containers.
import { expect, test } from 'vitest';
import type { Pod } from '../../api/core/pod/types.ts';
import { containerd } from '../../components/node/runtime/products/containerd.ts';
import { podIsolation } from './pod-isolation.ts';

const metadata = { name: 'web', namespace: 'default', uid: 'a1-b2' };

test('containers with the same settings share a table, others have their own', () => {
  const containers = [
    { name: 'web', resources: {} },
    { name: 'log', resources: {} },
    {
      name: 'agent',
      resources: { limits: { cpu: '500m', memory: '128Mi' } },
      securityContext: {
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] },
        seccompProfile: { type: 'RuntimeDefault' },
      },
    },
  ];
  const pod = { metadata, spec: { hostNetwork: true, containers }, status: {} } as unknown as Pod;
  const tables = podIsolation(pod, containerd).map((table) => ({
    containers: table.containers,
    ...Object.fromEntries(table.rows.map(({ name, text }) => [name, text])),
  }));
  expect(tables).toEqual([
    {
      containers: ['web', 'log'],
      Namespaces: 'cgroup, mnt, pid',
      '… of the pod': 'ipc',
      '… of the node': 'net, time, user, uts',
      Memory: 'no limit',
      CPU: 'no limit, weight 1',
      Capabilities: 'the usual 14',
      'System calls': 'all are allowed (no seccomp profile)',
      AppArmor: 'cri-containerd.apparmor.d (enforce)',
      'Can gain rights': 'yes',
    },
    expect.objectContaining({
      containers: ['agent'],
      Memory: 'at most 128 MiB',
      CPU: 'at most 0.5, weight 20',
      Capabilities: 'only NET_BIND_SERVICE',
      'System calls': 'filtered by the runtime’s seccomp profile',
      'Can gain rights': 'no',
    }),
  ]);
});
