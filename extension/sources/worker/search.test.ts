// Tests which folders the search for overlays visits.
import { expect, test } from 'vitest';
import { filesInMemory } from '../../../lab-cluster/clients/rendering/files-in-memory.ts';
import { membershipOf } from './search.ts';

test('the search for the overlays of a base stays inside the workspace folder', () => {
  const files = filesInMemory({
    '/home/shop/base/kustomization.yaml': 'resources: []',
    '/home/shop/prod/kustomization.yaml': 'resources: [../base]',
    '/home/other/kustomization.yaml': 'resources: [../shop/base]',
  });
  const optionsIn = (project: string): unknown => membershipOf('/home/shop/base', files, project)?.options;
  expect(['/home/shop', '/home'].map(optionsIn)).toEqual([
    ['/home/shop/base', '/home/shop/prod'],
    ['/home/shop/base', '/home/other', '/home/shop/prod'],
  ]);
});
