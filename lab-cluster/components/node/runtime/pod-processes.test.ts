// Tests pods whose containers share their processes.
import { expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const user = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };
const PODS = '/api/v1/namespaces/default/pods';

test('containers with shareProcessNamespace see and signal each other, and read their files', () => {
  const cluster = bootedCluster();
  const script = `sleep 8; ps -o pid,args | grep -v -e sh -e ps; head -n 1 /proc/$(pidof nginx)/root/etc/hostname
    (sleep 0.1 &); sleep 1; ps -o stat | grep -c Z; kill $(pidof nginx); sleep 5; wget -q -O- localhost 2>/dev/null | grep -c title; true`;
  const shell = { name: 'shell', image: 'busybox', command: ['sh', '-c', script] };
  const spec = {
    shareProcessNamespace: true,
    restartPolicy: 'Never',
    containers: [{ name: 'web', image: 'nginx' }, shell],
  };
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'pair' }, spec };
  cluster.apply({ type: 'api', request: { method: 'POST', path: PODS, body, user } });
  cluster.runUntil(cluster.nowUs + 25_000_000);
  let log = '';
  cluster.apply(
    { type: 'api', request: { method: 'GET', path: `${PODS}/pair/log`, query: { container: 'shell' }, user } },
    (output) => {
      if (output.type === 'api') log = output.response.raw?.text ?? '';
    },
  );
  cluster.runUntil(cluster.nowUs + 1_000_000);
  expect(log.split('\n').map((line) => line.trim())).toEqual([
    'PID   COMMAND',
    '1 /pause',
    '2 nginx',
    'pair',
    '0',
    '0',
    '',
  ]);
  const [web] = (cluster.objectAt('pods/default/pair') as Pod | undefined)?.status.containerStatuses ?? [];
  expect(web?.state?.terminated).toMatchObject({ exitCode: 0 });
});
