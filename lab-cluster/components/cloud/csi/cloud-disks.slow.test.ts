// Tests in a whole cluster that claims get disks of the cloud provider, and that their data outlives pods and moves
// between nodes.
import { beforeEach, describe, expect, test } from 'vitest';
import type { VolumeAttachment } from '../../../api/storage/volume-attachment/kind.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { StorageLab } from '../../../testing/fixtures/storage-lab.ts';

let lab: StorageLab;
beforeEach(() => {
  lab = new StorageLab(bootedCluster());
});

const on = (node: string): object => ({ nodeSelector: { 'kubernetes.io/hostname': node } });
const phaseOf = (pod: string): string | undefined => lab.podNamed(pod)?.status.phase;
const attachments = (): readonly string[] =>
  lab.list<VolumeAttachment>('/apis/storage.k8s.io/v1/volumeattachments').map(({ spec }) => spec.nodeName);

describe('the default storage class', () => {
  test('creates a disk when a pod needs it, and the next pod reads its data on another node', () => {
    lab.claim('data');
    lab.run(1);
    expect(lab.claimNamed('data')).toMatchObject({
      spec: { storageClassName: 'standard' },
      status: { phase: 'Pending' },
    });
    lab.pod('writer', ['data'], 'echo kept > /data/file', on('node-1'));
    lab.run(12);
    expect([phaseOf('writer'), lab.claimNamed('data')?.status.phase]).toEqual(['Succeeded', 'Bound']);
    expect(lab.events('data').map((event) => event.split(':')[0])).toEqual([
      'WaitForFirstConsumer',
      'ExternalProvisioning',
      'Provisioning',
      'ProvisioningSucceeded',
    ]);
    lab.pod('reader', ['data'], 'ls /data; cat /data/file; sleep 1000', on('node-2'));
    lab.run(12);
    expect(lab.logs('reader')).toBe('file\nlost+found\nkept\n');
    expect(attachments()).toEqual(['node-2']);

    // A pod on a second node waits until the first pod is gone.
    lab.pod('third', ['data'], 'cat /data/file; sleep 1000', on('node-3'));
    lab.run(10);
    const name = lab.claimNamed('data')?.spec.volumeName ?? '';
    expect(lab.events('third')).toContain(
      `FailedAttachVolume: Multi-Attach error for volume "${name}" Volume is already used by pod(s) reader`,
    );
    lab.delete('pods', 'reader');
    lab.run(15);
    expect(lab.logs('third')).toBe('kept\n');
    expect(lab.events('third')).toContain(
      `SuccessfulAttachVolume: AttachVolume.Attach succeeded for volume "${name}" `,
    );

    // A larger request expands the disk, then the file system.
    lab.send('PATCH', '/api/v1/namespaces/default/persistentvolumeclaims/data', {
      spec: { resources: { requests: { storage: '3Gi' } } },
    });
    lab.run(3);
    expect(lab.claimNamed('data')?.status).toMatchObject({
      capacity: { storage: '1Gi' },
      conditions: [{ type: 'FileSystemResizePending' }],
    });
    expect(lab.volumeNamed(lab.claimNamed('data')?.spec.volumeName ?? '')?.spec.capacity).toEqual({ storage: '3Gi' });
    lab.run(95);
    expect(lab.claimNamed('data')?.status.capacity).toEqual({ storage: '3Gi' });
    expect(lab.claimNamed('data')?.status.conditions).toBeUndefined();
    expect(lab.events('data').map((event) => event.split(':')[0])).toEqual(
      expect.arrayContaining([
        'ExternalExpanding',
        'Resizing',
        'FileSystemResizeRequired',
        'FileSystemResizeSuccessful',
      ]),
    );

    // The volume gets the attributes class that its claim names later.
    lab.create('storage.k8s.io/v1', 'VolumeAttributesClass', 'fast', {
      driverName: 'disk.csi.cloud.lab',
      parameters: { speed: 'high' },
    });
    lab.send('PATCH', '/api/v1/namespaces/default/persistentvolumeclaims/data', {
      spec: { volumeAttributesClassName: 'fast' },
    });
    lab.run(2);
    expect(lab.claimNamed('data')?.status.currentVolumeAttributesClassName).toBe('fast');
    expect(lab.volumeNamed(lab.claimNamed('data')?.spec.volumeName ?? '')?.spec.volumeAttributesClassName).toBe('fast');
    expect(lab.events('data')).toContain(
      'VolumeModifySuccessful: external resizer modified volume data with vac fast successfully',
    );

    // The disk is deleted with the claim, after the last pod.
    lab.delete('persistentvolumeclaims', 'data');
    lab.run(2);
    expect(lab.claimNamed('data')?.metadata.deletionTimestamp).toBeDefined();
    for (const pod of ['writer', 'third']) lab.delete('pods', pod);
    lab.run(40);
    expect([lab.claimNamed('data'), lab.volumeNamed(name)]).toEqual([undefined, undefined]);
    expect(attachments()).toEqual([]);
  });

  test('a disk cannot be used by pods on several nodes, and the event says so', () => {
    lab.storageClass('now', 'disk.csi.cloud.lab');
    lab.claim('shared', { accessModes: ['ReadWriteMany'], storageClassName: 'now' });
    lab.run(2);
    expect(lab.events('shared').at(-1)).toBe(
      'ProvisioningFailed: failed to provision volume with StorageClass "now": rpc error: code = InvalidArgument desc = access mode ReadWriteMany is not supported',
    );
    lab.delete('persistentvolumeclaims', 'shared');
  });
});

test('the disks of pods that end at the same time are all detached', () => {
  const names = ['a', 'b', 'c'];
  for (const name of names) {
    lab.claim(name);
    lab.pod(name, [name], 'trap exit TERM; sleep 1000 & wait', on('node-1'));
  }
  lab.run(15);
  expect(lab.list('/apis/storage.k8s.io/v1/volumeattachments')).toHaveLength(3);
  for (const name of names) lab.delete('pods', name);
  lab.run(15);
  expect(lab.list('/apis/storage.k8s.io/v1/volumeattachments')).toEqual([]);
});

test('a class with the provisioner of another cluster, such as minikube, gets disks of this provider', () => {
  lab.storageClass('fast', 'k8s.io/minikube-hostpath', { parameters: { type: 'pd-ssd' } });
  lab.claim('elsewhere', { storageClassName: 'fast' });
  lab.pod('elsewhere', ['elsewhere'], 'echo ok > /elsewhere/x; cat /elsewhere/x');
  lab.run(15);
  expect(lab.logs('elsewhere')).toBe('ok\n');
  const volume = lab.claimNamed('elsewhere')?.spec.volumeName ?? '';
  expect(lab.volumeNamed(volume)?.spec.csi?.driver).toBe('disk.csi.cloud.lab');
  for (const plural of ['pods', 'persistentvolumeclaims']) lab.delete(plural, 'elsewhere');
  lab.run(40);
  expect(lab.volumeNamed(volume)).toBeUndefined();
});

test('a class with zonal disks keeps the next pod in the zone of the first', () => {
  expect(lab.list('/api/v1/nodes').map(({ metadata }) => metadata.labels?.['topology.kubernetes.io/zone'])).toEqual([
    'lab-1a',
    'lab-1b',
    'lab-1c',
  ]);
  lab.claim('near', { storageClassName: 'zonal' });
  lab.pod('near', ['near'], 'true', on('node-2'));
  lab.run(12);
  expect(phaseOf('near')).toBe('Succeeded');
  lab.pod('far', ['near'], 'true', on('node-3'));
  lab.pod('free', ['near'], 'true');
  lab.run(12);
  expect(lab.podNamed('free')).toMatchObject({ spec: { nodeName: 'node-2' }, status: { phase: 'Succeeded' } });
  expect(lab.events('far')[0]).toContain("1 node(s) didn't match PersistentVolume's node affinity");
  for (const pod of ['near', 'far', 'free']) lab.delete('pods', pod);
  lab.delete('persistentvolumeclaims', 'near');
});

describe('mounts', () => {
  test('subPath, read-only mounts and fsGroup apply to a claim', () => {
    lab.claim('parts');
    const mounts = [
      { name: 'parts', mountPath: '/one', subPath: 'one' },
      { name: 'parts', mountPath: '/all', readOnly: true },
    ];
    const script = 'echo 1 > /one/file; cat /all/one/file; touch /all/x; stat -c %g /all/one/file';
    const container = { name: 'c', image: 'busybox', command: ['sh', '-c', script], volumeMounts: mounts };
    lab.pod('parts', ['parts'], '', { containers: [container], securityContext: { fsGroup: 2000 } });
    lab.run(15);
    expect(lab.logs('parts')).toBe('1\ntouch: /all/x: Read-only file system\n2000\n');
  });

  test('an ephemeral volume gets its own claim, which is deleted with the pod', () => {
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    const volumes = [{ name: 'scratch', ephemeral: { volumeClaimTemplate: { spec } } }];
    const volumeMounts = [{ name: 'scratch', mountPath: '/scratch' }];
    const container = {
      name: 'c',
      image: 'busybox',
      command: ['sh', '-c', 'echo ok > /scratch/x; cat /scratch/x'],
      volumeMounts,
    };
    lab.pod('own', [], '', { containers: [container], volumes });
    lab.run(15);
    expect(lab.logs('own')).toBe('ok\n');
    expect(lab.claimNamed('own-scratch')?.status.phase).toBe('Bound');
    lab.delete('pods', 'own');
    lab.run(10);
    expect(lab.claimNamed('own-scratch')).toBeUndefined();
  });

  test('a pod whose claim has no volume waits, and says which claim', () => {
    lab.claim('none', { storageClassName: '' });
    lab.run(2);
    lab.pod('eager', ['none'], 'true', { nodeName: 'node-1' });
    lab.run(3);
    expect(lab.events('eager')).toContain(
      'FailedMount: Unable to attach or mount volumes: unmounted volumes=[none], unattached volumes=[], failed to process volumes=[none]: ' +
        'error processing PVC default/none: PVC is not bound',
    );
  });

  test('a local volume belongs to its node, and its pods go there', () => {
    const required = {
      nodeSelectorTerms: [
        { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-3'] }] },
      ],
    };
    lab.storageClass('local', 'kubernetes.io/no-provisioner', { volumeBindingMode: 'WaitForFirstConsumer' });
    lab.volume('ssd', '5Gi', {
      storageClassName: 'local',
      hostPath: undefined,
      local: { path: '/mnt' },
      nodeAffinity: { required },
    });
    lab.claim('local', { storageClassName: 'local' });
    lab.pod('local', ['local'], 'echo here > /local/file');
    lab.run(8);
    expect(lab.podNamed('local')).toMatchObject({ spec: { nodeName: 'node-3' }, status: { phase: 'Succeeded' } });
    lab.pod('again', ['local'], 'cat /local/file');
    lab.run(8);
    expect(lab.logs('again')).toBe('here\n');
  });
});

describe('a disk in use', () => {
  test('is taken from a node that stopped answering after six minutes', () => {
    lab.claim('stuck');
    lab.pod('lost', ['stuck'], 'echo kept > /stuck/file; sleep 100000', on('node-1'));
    lab.run(15);
    lab.cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
    lab.run(60);
    lab.send('DELETE', '/api/v1/namespaces/default/pods/lost', {
      apiVersion: 'v1',
      kind: 'DeleteOptions',
      gracePeriodSeconds: 0,
    });
    lab.pod('heir', ['stuck'], 'cat /stuck/file; sleep 100000', on('node-2'));
    lab.run(340);
    const why = "Volume is already exclusively attached to one node and can't be attached to another";
    expect(lab.events('heir').join()).toContain(why);
    expect(phaseOf('heir')).toBe('Pending');
    lab.run(60);
    expect(lab.logs('heir')).toBe('kept\n');
    lab.cluster.apply({ type: 'restart', process: 'kubelet/node-1' });
    lab.run(30);
  });

  test('with the mode ReadWriteOncePod keeps a second pod from being scheduled', () => {
    lab.claim('solo', { accessModes: ['ReadWriteOncePod'] });
    lab.pod('first', ['solo'], 'sleep 100000');
    lab.run(12);
    lab.pod('second', ['solo'], 'sleep 100000');
    lab.run(3);
    expect(lab.events('second')[0]).toContain(
      '3 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
    );
    lab.delete('pods', 'first');
    lab.run(15);
    expect(phaseOf('second')).toBe('Running');
  });
});

test('claims get their disks even if the controller manager, the driver and the scheduler are killed at any time', () => {
  const names = Array.from({ length: 6 }, (_, index) => `hard-${index}`);
  for (const name of names) {
    lab.claim(name);
    lab.pod(name, [name], `echo ${name} > /${name}/file; sleep 1000`);
  }
  for (let round = 0; round < 9; round++) {
    const process = ['kube-controller-manager', 'csi-controller', 'kube-scheduler'][round % 3] ?? '';
    lab.cluster.apply({ type: 'kill', process });
    lab.run(0.3);
    lab.cluster.apply({ type: 'restart', process });
    lab.run(0.7 + round * 0.13);
  }
  lab.run(60);
  expect(names.map(phaseOf)).toEqual(names.map(() => 'Running'));
  expect(new Set(names.map((name) => lab.claimNamed(name)?.spec.volumeName)).size).toBe(names.length);
});
