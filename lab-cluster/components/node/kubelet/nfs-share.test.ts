// Tests PersistentVolumes on an NFS server, which is a node of the cluster.
import { expect, test } from 'vitest';
import { PodLab } from '../../../testing/fixtures/pod-lab.ts';

const lab = new PodLab({ addons: false, seed: 3, workers: 3 });

/** Creates a volume and its claim, and a pod with the claim on each of the nodes. */
function share(name: string, nfs: object, nodes: readonly string[]): void {
  const common = { accessModes: ['ReadWriteMany'], storageClassName: name };
  lab.ask('POST', '/api/v1/persistentvolumes', {
    metadata: { name },
    spec: { ...common, capacity: { storage: '1Gi' }, nfs },
  });
  const spec = { ...common, resources: { requests: { storage: '1Gi' } } };
  lab.ask('POST', '/api/v1/namespaces/default/persistentvolumeclaims', { metadata: { name }, spec });
  lab.wait(5);
  const container = { command: ['sleep', '9999'], volumeMounts: [{ name: 'v', mountPath: '/data' }] };
  const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: name } }];
  for (const nodeName of nodes) lab.createPod(`${name}-${nodeName}`, container, { nodeName, volumes });
  lab.wait(15);
}

test('pods on several nodes share the files of an NFS volume', () => {
  share('files', { server: '10.0.1.3', path: '/srv' }, ['node-1', 'node-2', 'node-3']);
  lab.exec('files-node-1', ['sh', '-c', 'echo shared > /data/note']);
  expect(['files-node-2', 'files-node-3'].map((pod) => lab.exec(pod, ['cat', '/data/note']))).toEqual([
    'shared\n',
    'shared\n',
  ]);
  share('reader', { server: 'node-3', path: '/srv', readOnly: true }, ['node-1']);
  expect(lab.exec('reader-node-1', ['sh', '-c', 'cat /data/note; touch /data/x 2>&1'])).toMatch(
    /^shared\n.*Read-only file system/,
  );
});

test.each([
  ['server', { server: '10.0.9.9', path: '/srv' }, 'no node with this name or address answers'],
  ['folder', { server: 'node-3', path: '/exports' }, 'reason given by server: No such file or directory'],
])('a pod waits if the %s of its NFS volume does not exist', (name, nfs, problem) => {
  share(name, nfs, ['node-1']);
  expect(lab.cluster.why(`pods/default/${name}-node-1`)?.text).toContain(problem);
});
