// Tests creation and updates of volumes, claims and storage classes, and their warnings.
import { describe, expect, it } from 'vitest';
import { causesOf, refusalOf } from '../../testing/fixtures/admission-lab.ts';
import { createApiLab } from '../../testing/fixtures/api-lab.ts';

const CLAIMS = '/api/v1/namespaces/default/persistentvolumeclaims';
const CLASSES = '/apis/storage.k8s.io/v1/storageclasses';

const lab = createApiLab();

describe('an invalid update of storage', () => {
  it('gives two errors: the same one twice for a volume, those of create and update for a class', () => {
    const volume = { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/a' } };
    lab.post('/api/v1/persistentvolumes', { metadata: { name: 'v' }, spec: volume });
    const mode =
      'spec.accessModes: Unsupported value: "Never": supported values: "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"';
    expect(causesOf(lab.patch('/api/v1/persistentvolumes/v', { spec: { accessModes: ['Never'] } }, 'merge'))).toEqual([
      mode,
      mode,
    ]);
    lab.post(CLASSES, { metadata: { name: 'c' }, provisioner: 'x.y/z' });
    expect(causesOf(lab.patch(`${CLASSES}/c`, { provisioner: '' }, 'merge'))).toEqual([
      'provisioner: Required value',
      'provisioner: Forbidden: updates to provisioner are forbidden.',
    ]);
  });
});

describe('a StorageClass', () => {
  it('can be created with empty parameters, but an update cannot add them', () => {
    const created = lab.post(CLASSES, { metadata: { name: 'plain' }, provisioner: 'x.y/z', parameters: {} });
    expect(created.body).not.toHaveProperty('parameters');
    expect(JSON.stringify(created.body)).not.toContain('f:parameters');
    const update = lab.patch(`${CLASSES}/plain`, { parameters: { a: null } }, 'merge');
    expect(causesOf(update)).toEqual(['parameters: Forbidden: updates to parameters are forbidden.']);
  });

  it('rejects duplicate labels and terms in allowedTopologies', () => {
    const topology = (...keys: string[]): object => ({
      matchLabelExpressions: keys.map((key) => ({ key, values: ['a'] })),
    });
    const allowedTopologies = [
      topology('constructor', 'zone'),
      topology('zone', 'zone'),
      topology('zone', 'constructor'),
    ];
    expect(causesOf(lab.post(CLASSES, { metadata: { name: 'p' }, provisioner: 'x.y/z', allowedTopologies }))).toEqual([
      'allowedTopologies[1].matchLabelExpressions[1].key: Duplicate value: "zone"',
      'allowedTopologies[2].matchLabelExpressions: Duplicate value: ""',
    ]);
  });
});

describe('volumes and claims', () => {
  it('a volume with the deprecated Recycle policy causes a warning', () => {
    const spec = {
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      hostPath: { path: '/a' },
      persistentVolumeReclaimPolicy: 'Recycle',
    };
    expect(lab.post('/api/v1/persistentvolumes', { metadata: { name: 'old' }, spec }).warnings).toEqual([
      'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
    ]);
  });

  it('a claim cannot change its access modes, and a class needs a provisioner', () => {
    lab.post(CLASSES, { metadata: { name: 'fixed' }, provisioner: 'x.y/z' });
    const spec = {
      storageClassName: 'fixed',
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    };
    const created = lab.post(CLAIMS, { metadata: { name: 'data' }, spec });
    expect(created.code).toBe(201);
    const refused = lab.patch(`${CLAIMS}/data`, { spec: { accessModes: ['ReadOnlyMany'] } }, 'merge');
    expect(refusalOf(refused)).toContain('spec is immutable after creation except resources.requests');
    const nameless = lab.post(CLASSES, { metadata: { name: 'none' } });
    expect(refusalOf(nameless)).toBe('StorageClass.storage.k8s.io "none" is invalid: provisioner: Required value');
  });
});

describe('a VolumeAttachment', () => {
  const ATTACHMENTS = '/apis/storage.k8s.io/v1/volumeattachments';
  const spec = { attacher: 'a.b', nodeName: 'n', source: { persistentVolumeName: 'v' } };

  it('gives the errors of an invalid update twice, and that of the changed spec once', () => {
    lab.post(ATTACHMENTS, { metadata: { name: 'a' }, spec });
    expect(causesOf(lab.patch(`${ATTACHMENTS}/a`, { spec: { attacher: '' } }, 'merge'))).toEqual([
      'spec.attacher: Required value',
      'spec.attacher: Required value',
      'spec: Invalid value: {"Attacher":"","Source":{"PersistentVolumeName":"v","InlineVolumeSpec":null},"NodeName":"n"}: field is immutable',
    ]);
  });

  it('always shows in its status whether it is attached, and never an error code', () => {
    lab.post(ATTACHMENTS, { metadata: { name: 'b' }, spec });
    const status = { attached: null, attachError: { message: 'm', errorCode: 8 } };
    expect(lab.patch(`${ATTACHMENTS}/b/status`, { status }, 'merge').body).toMatchObject({
      status: { attached: false, attachError: { time: null, message: 'm' } },
    });
    expect(lab.get(`${ATTACHMENTS}/b`).body).not.toHaveProperty('status.attachError.errorCode');
  });
});

describe('a CSIStorageCapacity', () => {
  it('prints the zero values of changed fields in its errors', () => {
    const path = '/apis/storage.k8s.io/v1/namespaces/default/csistoragecapacities';
    lab.post(path, { metadata: { name: 'c' }, storageClassName: 's' });
    const changes = { storageClassName: null, nodeTopology: { matchExpressions: [{ key: 'a' }] } };
    const causes = causesOf(lab.patch(`${path}/c`, changes, 'merge'));
    expect(causes).toContain('storageClassName: Invalid value: "": field is immutable');
    expect(causes).toContain(
      'nodeTopology: Invalid value: {"matchExpressions":[{"key":"a","operator":""}]}: field is immutable',
    );
  });
});

describe('the status of a PersistentVolume', () => {
  it('keeps its phase Pending and the time of its last change when a client removes them', () => {
    const volume = { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/a' } };
    const { status } = lab.post('/api/v1/persistentvolumes', { metadata: { name: 'timed' }, spec: volume })
      .body as unknown as {
      readonly status: object;
    };
    expect(status).toMatchObject({ phase: 'Pending' });
    expect(status).toHaveProperty('lastPhaseTransitionTime');
    expect(lab.patch('/api/v1/persistentvolumes/timed/status', { status: null }, 'merge').body).toMatchObject({
      status,
    });
  });
});
