// Stories of the controllers that bind, reclaim, attach and protect volumes.
import { type ControlPlaneStory, controllerStories } from '../../../testing/stories/control-plane-story.ts';
import { webPod } from '../../../testing/stories/workloads.ts';
import type { Controller } from '../define-controller.ts';
import { attachDetachController } from './attach-detach.ts';
import { ephemeralVolumeController } from './ephemeral-volume.ts';
import { expandController } from './expand.ts';
import { persistentVolumeBinder } from './persistentvolume-binder.ts';
import { pvProtectionController } from './pv-protection.ts';
import { pvcProtectionController } from './pvc-protection.ts';

const storyOf = (...controllers: Controller[]) => controllerStories(import.meta.dirname, ...controllers);
const story = storyOf(persistentVolumeBinder);
const accessModes = ['ReadWriteOnce'];
const claim = (spec: object = {}) => ({ spec: { accessModes, resources: { requests: { storage: '1Gi' } }, ...spec } });
const volume = (spec: object = {}) => ({
  spec: { accessModes, capacity: { storage: '2Gi' }, hostPath: { path: '/tmp/v' }, ...spec },
});
const csi = { hostPath: undefined, csi: { driver: 'disks.example.com', volumeHandle: 'h' } };
const reference = (name: string, uid?: string) => ({ claimRef: { namespace: 'default', name, uid } });
const using = (claimName: string, spec: object = {}) =>
  webPod({}, { volumes: [{ name: 'v', persistentVolumeClaim: { claimName } }], ...spec });

function remove(s: ControlPlaneStory, object: string): void {
  s.step(`${object} is removed`, () => {
    s.patch(object, { metadata: { finalizers: null } });
    s.delete(object);
  });
}

story('binding', 'a claim is bound at a resync when a volume appears, and is lost without it', (s) => {
  s.create('pvc/c', claim());
  s.create('pv/v', volume());
  s.reject(/PUT .*claims\/c$/);
  s.wait(30);
  s.create('pvc/rival', claim({ volumeName: 'v' }));
  remove(s, 'pvc/rival');
  remove(s, 'pv/v');
  s.create('pv/v', volume(reference('rival')));
});

story('named-volume', 'a claim that names a volume waits until that exists and fits', (s) => {
  s.create('pvc/c', claim({ volumeName: 'v' }));
  s.create('pv/v', volume({ capacity: { storage: '1Mi' } }));
  s.wait(15);
  s.patch('pv/v', { spec: { capacity: { storage: '1Gi' } } });
  s.wait(30);
  remove(s, 'pvc/c');
});

story(
  'reserved',
  'a volume that is reserved for a claim with another volume is freed, and one of another mode is not bound',
  (s) => {
    s.given('a bound claim c, and a claim for a block device', () => {
      s.create('pv/first', volume());
      s.create('pvc/c', claim());
      s.create('pvc/block', claim({ volumeMode: 'Block' }));
    });
    const uidOf = (name: string): string => s.get(`pvc/${name}`).metadata.uid;
    s.create('pv/second', volume(reference('c', uidOf('c'))));
    const metadata = { annotations: { 'pv.kubernetes.io/provisioned-by': 'disks.example.com' } };
    s.create('pv/surplus', {
      metadata,
      ...volume({ ...reference('c', uidOf('c')), persistentVolumeReclaimPolicy: 'Delete' }),
    });
    s.create('pv/files', volume(reference('block', uidOf('block'))));
  },
);

story(
  'provisioning',
  'the in-tree provisioner creates a volume for the default class, and deletes it after its claim',
  (s) => {
    s.create('pvc/c', claim());
    const metadata = { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } };
    s.create('storageclasses/local', { metadata, provisioner: 'kubernetes.io/host-path' });
    s.reject(/POST .*persistentvolumes/);
    s.wait(45);
    s.reject(/GET .*claims\/c/);
    s.reject(/DELETE .*persistentvolumes/);
    remove(s, 'pvc/c');
    s.wait(15);
  },
);

story('no-provisioning', 'a claim says why its class creates no volume', (s) => {
  const provisioner = 'kubernetes.io/host-path';
  s.given('four classes', () => {
    s.create('storageclasses/plugin', { provisioner: 'kubernetes.io/unknown' });
    s.create('storageclasses/options', { provisioner, mountOptions: ['ro', 'soft'] });
    s.create('storageclasses/block', { provisioner });
    s.create('storageclasses/external', { provisioner: 'disks.example.com' });
  });
  for (const name of ['missing', 'plugin', 'options']) s.create(`pvc/${name}`, claim({ storageClassName: name }));
  s.create('pvc/block', claim({ storageClassName: 'block', volumeMode: 'Block' }));
  s.reject(/PUT .*claims/);
  s.create('pvc/external', claim({ storageClassName: 'external' }));
});

story('delayed', 'a claim with delayed binding names the pods that it waits for, until a node is selected', (s) => {
  s.create('storageclasses/late', { provisioner: 'disks.example.com', volumeBindingMode: 'WaitForFirstConsumer' });
  s.create('pvc/c', claim({ storageClassName: 'late' }));
  for (const name of ['a', 'b']) {
    s.create(`pods/${name}`, using('c'));
    s.wait(14);
  }
  s.patch('pvc/c', { metadata: { annotations: { 'volume.kubernetes.io/selected-node': 'node-1' } } });
});

story('reclaiming', 'a released volume fails if no plugin can delete or recycle it', (s) => {
  const released = (persistentVolumeReclaimPolicy: string, spec: object) =>
    volume({ ...reference('gone', 'u'), persistentVolumeReclaimPolicy, ...spec });
  s.create('pv/driver', released('Delete', csi));
  s.create('pv/share', released('Delete', { hostPath: undefined, nfs: { server: 'nfs', path: '/' } }));
  s.create('pv/plugin', {
    metadata: { annotations: { 'pv.kubernetes.io/provisioned-by': 'kubernetes.io/unknown' } },
    ...released('Delete', {}),
  });
  s.create('pv/no-recycler', released('Recycle', csi));
  s.create('pv/scrubbed', released('Recycle', {}));
  s.endPod('pods/recycler-for-scrubbed', 0);
  s.wait(2);
  s.create('pods/user', using('gone'));
  s.create('pv/in-use', released('Recycle', {}));
});

const attachStory = storyOf(attachDetachController);
const UNIQUE = 'kubernetes.io/csi/disks.example.com^h';

function givenDisk(s: ControlPlaneStory, spec: object = {}): void {
  s.given('two nodes and a claim with a disk', () => {
    for (const name of ['node-1', 'node-2']) s.addNode(name);
    s.create('pv/v', volume({ ...csi, ...reference('c'), ...spec }));
    s.create('pvc/c', claim({ volumeName: 'v' }));
  });
}

attachStory('attach', 'a disk moves to the next node only after the first one has unmounted it', (s) => {
  givenDisk(s);
  s.reject(/POST .*volumeattachments/);
  s.create('pods/a', using('c', { nodeName: 'node-1' }));
  const [attachment = ''] = s.names('volumeattachments');
  s.setStatus(attachment, { attachError: { message: 'busy' } });
  s.reject(/PATCH .*nodes/);
  s.setStatus(attachment, { attached: true, attachError: null });
  s.setStatus('nodes/node-1', { volumesInUse: [UNIQUE] });
  s.create('pods/b', using('c', { nodeName: 'node-2' }));
  s.endPod('pods/a', 0);
  s.wait(400);
  s.reject(/DELETE/);
  s.setStatus('nodes/node-1', { volumesInUse: null });
});

attachStory(
  'force-detach',
  'a disk in use leaves a failed node after six minutes, or at once if that is out of service',
  (s) => {
    givenDisk(s, { accessModes: ['ReadWriteMany'] });
    for (const nodeName of ['node-1', 'node-2']) {
      s.create(`pods/on-${nodeName}`, using('c', { nodeName }));
      s.setStatus(`nodes/${nodeName}`, { volumesInUse: [UNIQUE], conditions: [{ type: 'Ready', status: 'Unknown' }] });
    }
    s.patch('nodes/node-2', { spec: { taints: [{ key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' }] } });
    for (const pod of s.names('pods')) s.delete(pod, { gracePeriodSeconds: 0 });
    s.wait(400);
    s.create('csidrivers/disks.example.com', { spec: { attachRequired: false } });
    s.create('pods/direct', using('c', { nodeName: 'node-1' }));
  },
);

storyOf(ephemeralVolumeController, pvcProtectionController)(
  'ephemeral',
  'a pod gets the claim of its ephemeral volume, but not that of another owner',
  (s) => {
    const ephemeral = { volumeClaimTemplate: { metadata: { labels: { a: 'b' } }, ...claim() } };
    const pod = webPod(
      { finalizers: ['example.com/keep'] },
      { nodeName: 'node-1', volumes: [{ name: 'v', ephemeral }] },
    );
    s.create('pvc/p-v', claim());
    s.create('pods/p', pod);
    s.reject(/GET .*pods$/);
    s.reject(/PUT/);
    s.reject(/POST .*claims/);
    s.delete('pvc/p-v');
    s.wait(4);
    s.delete('pvc/p-v');
    s.endPod('pods/p', 0);
    s.delete('pods/p');
  },
);

storyOf(pvProtectionController, expandController)(
  'protection',
  'a bound volume stays after its deletion, and a larger request waits for the driver',
  (s) => {
    s.given('a bound claim', () => {
      s.create('storageclasses/big', { provisioner: 'disks.example.com', allowVolumeExpansion: true });
      s.create('pv/v', volume());
      s.setStatus('pv/v', { phase: 'Bound' });
      s.create('pvc/c', claim({ storageClassName: 'big', volumeName: 'v' }));
      s.setStatus('pvc/c', { phase: 'Bound', capacity: { storage: '2Gi' } });
    });
    for (const storage of ['2Gi', '3Gi']) s.patch('pvc/c', { spec: { resources: { requests: { storage } } } });
    s.reject(/PUT/);
    s.patch('pv/v', { metadata: { finalizers: null } });
    s.delete('pv/v');
    s.setStatus('pv/v', { phase: 'Released' });
  },
);
