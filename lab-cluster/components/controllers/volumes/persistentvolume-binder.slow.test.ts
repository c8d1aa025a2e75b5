// Tests in a whole cluster how claims and volumes are bound, released and reclaimed.
import { beforeEach, describe, expect, test } from 'vitest';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { StorageLab } from '../../../testing/fixtures/storage-lab.ts';

let lab: StorageLab;
beforeEach(() => {
  lab = new StorageLab(bootedCluster());
});

const phaseOf = (name: string): string | undefined => lab.claimNamed(name)?.status.phase;
const volumePhase = (name: string): string | undefined => lab.volumeNamed(name)?.status.phase;

describe('static volumes', () => {
  test('a claim gets the smallest free volume that fits, and one that fits nowhere gets the next volume at a resync', () => {
    lab.volume('big', '5Gi');
    lab.volume('mid', '2Gi');
    lab.volume('small', '1Gi');
    lab.claim('fits', { storageClassName: 'manual', resources: { requests: { storage: '1500Mi' } } });
    lab.claim('huge', { storageClassName: 'manual', resources: { requests: { storage: '9Gi' } } });
    lab.run(1);
    expect(lab.claimNamed('fits')).toMatchObject({
      spec: { volumeName: 'mid' },
      status: { phase: 'Bound', capacity: { storage: '2Gi' } },
    });
    expect(lab.events('huge')).toEqual(['ProvisioningFailed: storageclass.storage.k8s.io "manual" not found']);
    lab.volume('huge', '10Gi');
    lab.run(1);
    expect(phaseOf('huge')).toBe('Pending');
    lab.run(15);
    expect(phaseOf('huge')).toBe('Bound');
  });

  test('a claim that names its volume is bound at the next resync, while the volume is Bound at once', () => {
    lab.volume('big', '5Gi');
    lab.run(1);
    lab.claim('named', { storageClassName: 'manual', volumeName: 'big' });
    lab.run(0.5);
    expect([phaseOf('named'), volumePhase('big')]).toEqual(['Pending', 'Bound']);
    lab.run(16);
    expect(phaseOf('named')).toBe('Bound');
  });

  test('a volume that does not fit the claim that names it is not bound', () => {
    lab.volume('small', '1Gi');
    lab.run(1);
    lab.claim('greedy', {
      storageClassName: 'manual',
      volumeName: 'small',
      resources: { requests: { storage: '3Gi' } },
    });
    lab.run(1);
    expect(lab.events('greedy')).toEqual([
      'VolumeMismatch: Cannot bind to requested volume "small": requested PV is too small',
    ]);
  });

  test('a selector restricts the volumes, and a reserved volume waits for its claim', () => {
    lab.volume('small', '1Gi');
    const claimRef = { namespace: 'default', name: 'later' };
    lab.volume('reserved', '1Gi', { storageClassName: 'other', claimRef });
    lab.claim('other', { storageClassName: 'other' });
    lab.claim('picky', { storageClassName: 'manual', selector: { matchLabels: { disk: 'ssd' } } });
    lab.run(1);
    expect([phaseOf('other'), phaseOf('picky')]).toEqual(['Pending', 'Pending']);
    lab.claim('later', { storageClassName: 'other' });
    lab.run(1);
    expect(lab.claimNamed('later')?.spec.volumeName).toBe('reserved');
  });

  test('a retained volume is Released after its claim, and available again without its reference', () => {
    lab.volume('mid', '2Gi');
    lab.claim('fits', { storageClassName: 'manual' });
    lab.run(1);
    lab.delete('persistentvolumeclaims', 'fits');
    lab.run(1);
    expect(volumePhase('mid')).toBe('Released');
    lab.send('PATCH', '/api/v1/persistentvolumes/mid', { spec: { claimRef: null } });
    lab.run(1);
    expect(volumePhase('mid')).toBe('Available');
  });

  test('a claim is Lost when its volume is deleted', () => {
    lab.volume('huge', '10Gi');
    lab.claim('huge', { storageClassName: 'manual' });
    lab.run(1);
    lab.send('PATCH', '/api/v1/persistentvolumes/huge', { metadata: { finalizers: null } });
    lab.send('DELETE', '/api/v1/persistentvolumes/huge');
    lab.send('PATCH', '/api/v1/persistentvolumes/huge', { metadata: { finalizers: null } });
    lab.run(1);
    expect(phaseOf('huge')).toBe('Lost');
    expect(lab.events('huge')).toContain(
      'ClaimLost: Bound claim has lost its PersistentVolume. Data on the volume is lost!',
    );
  });
});

describe('reclaiming', () => {
  test('a volume outside /tmp cannot be deleted, and is Failed', () => {
    lab.volume('fixed', '1Gi', { storageClassName: 'doomed', persistentVolumeReclaimPolicy: 'Delete' });
    lab.claim('doomed', { storageClassName: 'doomed' });
    lab.run(1);
    lab.delete('persistentvolumeclaims', 'doomed');
    lab.run(1);
    expect(volumePhase('fixed')).toBe('Failed');
    expect(lab.events('fixed')).toEqual([
      'VolumeFailedDelete: host_path deleter only supports /tmp/.+ but received provided /mnt/fixed',
    ]);
  });

  test('a recycled volume is emptied by a pod and available again', () => {
    lab.volume('cycle', '1Gi', { storageClassName: 'cycle', persistentVolumeReclaimPolicy: 'Recycle' });
    lab.claim('cycle', { storageClassName: 'cycle' });
    lab.run(1);
    lab.delete('persistentvolumeclaims', 'cycle');
    lab.run(30);
    expect(volumePhase('cycle')).toBe('Available');
    expect(lab.events('cycle')).toContain('VolumeRecycled: Volume recycled');
  });
});

describe('provisioning', () => {
  test('the provisioner of the controller manager creates a volume at once, and deletes it with the claim', () => {
    lab.storageClass('host', 'kubernetes.io/host-path');
    lab.claim('dynamic', { storageClassName: 'host' });
    lab.run(1);
    const name = lab.claimNamed('dynamic')?.spec.volumeName ?? '';
    expect(name).toBe(`pvc-${lab.claimNamed('dynamic')?.metadata.uid}`);
    expect(lab.events('dynamic')).toEqual([
      `ProvisioningSucceeded: Successfully provisioned volume ${name} using kubernetes.io/host-path`,
    ]);
    lab.delete('persistentvolumeclaims', 'dynamic');
    lab.run(2);
    expect(lab.volumeNamed(name)).toBeUndefined();
  });

  test('a claim of a class with an external provisioner waits for it', () => {
    lab.storageClass('far', 'example.com/disk');
    lab.claim('far', { storageClassName: 'far' });
    lab.run(1);
    expect(lab.claimNamed('far')?.metadata.annotations).toMatchObject({
      'volume.kubernetes.io/storage-provisioner': 'example.com/disk',
    });
    expect(lab.events('far').join()).toContain(
      "ExternalProvisioning: Waiting for a volume to be created either by the external provisioner 'example.com/disk'",
    );
  });

  test('a claim waits for its first pod if its class says so', () => {
    lab.storageClass('late', 'example.com/disk', { volumeBindingMode: 'WaitForFirstConsumer' });
    lab.claim('late', { storageClassName: 'late' });
    lab.run(1);
    expect(lab.events('late')).toEqual([
      'WaitForFirstConsumer: waiting for first consumer to be created before binding',
    ]);
  });

  test('no claim stays unbound and none gets two volumes when the controller manager is killed while it binds', () => {
    const names = Array.from({ length: 12 }, (_, index) => `many-${index}`);
    for (const name of names) lab.volume(name, '1Gi', { storageClassName: 'many' });
    for (const name of names) {
      lab.claim(name, { storageClassName: 'many' });
      lab.cluster.apply({ type: 'kill', process: 'kube-controller-manager' });
      lab.run(0.1);
      lab.cluster.apply({ type: 'restart', process: 'kube-controller-manager' });
      lab.run(0.62);
    }
    lab.run(40);
    const bound = names.map((name) => lab.claimNamed(name)?.spec.volumeName);
    expect(new Set(bound).size).toBe(names.length);
    expect(names.map(phaseOf)).toEqual(names.map(() => 'Bound'));
    expect(names.map(volumePhase)).toEqual(names.map(() => 'Bound'));
  });
});
