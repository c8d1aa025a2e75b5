// Tests the summaries of claims and volumes.
import { expect, test } from 'vitest';
import { claimSummary, volumeSummary } from './claim-summary.ts';

const objectWith = (fields: object, metadata: object = {}): never =>
  ({ metadata: { name: 'data', ...metadata }, ...fields }) as never;
const bound = { phase: 'Bound', capacity: { storage: '1Gi' } };
const provisioner = { annotations: { 'volume.kubernetes.io/storage-provisioner': 'disks.example.com' } };

test.each<[object, object, string, string, string]>([
  [{ status: bound }, {}, 'Bound, 1Gi', 'ok', ''],
  [{ status: { phase: 'Bound' } }, {}, 'Bound', 'ok', ''],
  [{ status: bound }, { deletionTimestamp: 'now' }, 'stopping', 'busy', 'It will be deleted once no pod uses it.'],
  [{ status: { phase: 'Lost' } }, {}, 'failing: Lost', 'bad', 'Its volume no longer exists, and the data is lost.'],
  [
    { status: { ...bound, conditions: [{ type: 'Resizing', status: 'True' }] } },
    {},
    'Bound, 1Gi, Resizing',
    'busy',
    '',
  ],
  [
    {
      status: { ...bound, conditions: [{ type: 'FileSystemResizePending', status: 'True', message: 'Start a pod.' }] },
    },
    {},
    'Bound, 1Gi, FileSystemResizePending',
    'busy',
    'Start a pod.',
  ],
  [
    {
      status: {
        ...bound,
        conditions: [
          { type: 'Resizing', status: 'False' },
          { type: 'ModifyingVolume', status: 'True' },
        ],
      },
    },
    {},
    'Bound, 1Gi',
    'ok',
    '',
  ],
  [{}, {}, 'waiting: Pending', 'busy', 'No free volume fits, and it has no storage class that could create one.'],
  [{ spec: { volumeName: 'disk' } }, provisioner, 'waiting: Pending', 'busy', 'Waiting for volume disk.'],
  [
    { spec: { storageClassName: 'fast' } },
    provisioner,
    'waiting: Pending',
    'busy',
    'Waiting for disks.example.com to create a volume.',
  ],
  [
    { spec: { storageClassName: 'fast' } },
    {},
    'waiting: Pending',
    'busy',
    'Waiting for a pod that uses it, or for a volume of class fast.',
  ],
])('a claim with %j and %j is "%s"', (fields, metadata, text, health, reason) => {
  expect(claimSummary(objectWith(fields, metadata))).toMatchObject({ text, health, reason });
});

const spec = { capacity: { storage: '1Gi' }, claimRef: { name: 'data' } };

test.each<[object, string, string, string]>([
  [{}, '', 'plain', ''],
  [{ spec: { capacity: spec.capacity }, status: { phase: 'Available' } }, 'Available, 1Gi', 'ok', ''],
  [{ spec, status: { phase: 'Bound' } }, 'Bound, 1Gi, claim data', 'ok', ''],
  [
    { spec, status: { phase: 'Released' } },
    'Released, 1Gi, claim data',
    'plain',
    'Its claim is gone. Remove spec.claimRef to make it available again.',
  ],
  [{ spec, status: { phase: 'Failed', message: 'No deleter.' } }, 'Failed, 1Gi, claim data', 'bad', 'No deleter.'],
])('a volume with %j is "%s"', (fields, text, health, reason) => {
  expect(volumeSummary(objectWith(fields))).toEqual({ text, health, reason });
});
