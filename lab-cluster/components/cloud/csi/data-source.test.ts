// Tests in a whole cluster what a claim gets from its data source.
import { beforeAll, expect, test } from 'vitest';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { StorageLab } from '../../../testing/fixtures/storage-lab.ts';

const lab = new StorageLab(bootedCluster());
const dataSource = { kind: 'PersistentVolumeClaim', name: 'data' };
const sized = (storage: string): object => ({ resources: { requests: { storage } } });

beforeAll(() => {
  lab.claim('data', sized('2Gi'));
  lab.pod('writer', ['data'], 'mkdir /data/a; echo first > /data/a/file');
  lab.run(15);
});

test('a clone begins with the files of its source, and changes only its own copy', () => {
  lab.claim('clone', { dataSource, ...sized('2Gi') });
  lab.pod('both', ['data', 'clone'], 'cat /clone/a/file; echo second > /clone/a/file; cat /data/a/file /clone/a/file');
  lab.run(20);
  expect(lab.logs('both')).toBe('first\nfirst\nsecond\n');
});

test.each([
  ['small', dataSource, 'requested 1073741824 but source is 2147483648'],
  ['lost', { ...dataSource, name: 'nothing' }, 'persistentvolumeclaim "nothing" not found'],
  [
    'restored',
    { apiGroup: 'snapshot.storage.k8s.io', kind: 'VolumeSnapshot', name: 'old' },
    'error getting snapshot old',
  ],
])('the claim %s stays pending, and an event names the problem of its source', (name, source, problem) => {
  lab.claim(name, { dataSource: source });
  lab.pod(`uses-${name}`, [name], 'true');
  lab.run(5);
  expect(lab.claimNamed(name)?.status.phase).toBe('Pending');
  expect(lab.events(name).find((event) => event.startsWith('ProvisioningFailed'))).toContain(problem);
});
