// Tests in a whole cluster that a provisioner in a pod can create volumes: the image local-path-provisioner is a script
// that asks the API server.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { readImageText } from '../../node/images/image-file.ts';
import { invariant } from '../../../base/sim/invariant.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { StorageLab } from '../../../testing/fixtures/storage-lab.ts';

const nodePathMap = [{ node: 'DEFAULT_PATH_FOR_NON_LISTED_NODES', paths: ['/opt/local-path-provisioner'] }];
const files = {
  'config.json': JSON.stringify({ nodePathMap }),
  setup: '#!/bin/sh\nset -eu\nmkdir -m 0777 -p "$VOL_DIR"',
  teardown: '#!/bin/sh\nset -eu\nrm -rf "$VOL_DIR"',
  'helperPod.yaml': 'spec:\n  containers:\n  - name: helper-pod\n    image: docker.io/library/busybox',
};

function installed(): StorageLab {
  const read = readImageText(readFileSync('container-images/local-path-provisioner.yaml', 'utf8'));
  invariant(read.ok, () => 'the image file has a mistake');
  const lab = new StorageLab(bootedCluster({ images: [read.image], addons: true }));
  lab.storageClass('local-path', 'rancher.io/local-path', { volumeBindingMode: 'WaitForFirstConsumer' });
  lab.create('rbac.authorization.k8s.io/v1', 'ClusterRoleBinding', 'provisioner', {
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'default' }],
  });
  lab.create('v1', 'ConfigMap', 'local-path-config', { data: files });
  const container = {
    name: 'provisioner',
    image: 'rancher/local-path-provisioner:v0.0.37',
    command: ['local-path-provisioner', '--debug', 'start', '--config', '/etc/config/config.json'],
    env: [{ name: 'POD_NAMESPACE', value: 'default' }],
    readinessProbe: { httpGet: { path: '/ready', port: 8080 } },
    volumeMounts: [{ name: 'config', mountPath: '/etc/config' }],
  };
  const volumes = [{ name: 'config', configMap: { name: 'local-path-config' } }];
  lab.create('v1', 'Pod', 'provisioner', { spec: { containers: [container], volumes } });
  lab.run(20);
  return lab;
}

test('a claim gets a folder of the node where its pod runs, and the folder is deleted with it', () => {
  const lab = installed();
  const isReady = (pod: Pod | undefined): boolean => pod?.status.containerStatuses?.[0]?.ready === true;
  expect(isReady(lab.podNamed('provisioner'))).toBe(true);
  lab.claim('data', { storageClassName: 'local-path' });
  lab.pod('writer', ['data'], 'echo kept > /data/file');
  lab.run(40);
  const volume = lab.volumeNamed(lab.claimNamed('data')?.spec.volumeName ?? '');
  expect(volume?.spec.hostPath?.path).toBe(`/opt/local-path-provisioner/${volume?.metadata.name ?? ''}_default_data`);
  lab.pod('reader', ['data'], 'cat /data/file');
  lab.run(10);
  expect(lab.podNamed('reader')?.spec.nodeName).toBe(lab.podNamed('writer')?.spec.nodeName);
  expect(lab.logs('reader')).toBe('kept\n');
  for (const pod of ['writer', 'reader']) lab.delete('pods', pod);
  lab.delete('persistentvolumeclaims', 'data');
  lab.run(40);
  expect(lab.list<PersistentVolume>('/api/v1/persistentvolumes')).toEqual([]);
});
