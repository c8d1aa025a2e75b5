// Tests the question before a deletion: it names the objects that the cluster deletes too.
import { expect, test } from 'vitest';
import type { ObjectRef } from '../../../lab-cluster/clients/kubectl/resources.ts';
import { deletionQuestion } from './confirm-deletion.ts';

const of = (plural: string, name: string): ObjectRef => ({ plural, namespace: 'default', name });
const web = of('deployments', 'web');

test('names the object, its dependents and the action', () => {
  expect(deletionQuestion([web], [of('replicasets', 'web-1'), of('pods', 'web-1-a')])).toEqual({
    message: 'Delete Deployment web?',
    detail: 'It will be removed from namespace default.\nDeleted along with it:\nReplicaSet web-1\nPod web-1-a',
    action: 'Delete Deployment',
  });
});

test('counts the objects of a file, and the dependents that do not fit', () => {
  const pods = Array.from({ length: 20 }, (_, index) => of('pods', `web-${index}`));
  const { message, detail, action } = deletionQuestion([web, of('services', 'web')], pods, 'app.yaml');
  expect([message, action]).toEqual(['Delete 2 objects of app.yaml?', 'Delete 2 Objects']);
  expect(detail.split('\n')).toHaveLength(10);
  expect(detail).toMatch(/and 12 more$/);
});
