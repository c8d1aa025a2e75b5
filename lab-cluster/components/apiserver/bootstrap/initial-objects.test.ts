// Tests the objects that the API server creates about itself.
import { expect, it } from 'vitest';
import type { ObjectList } from '../../../api/shared/requests/request.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';

it('the API server creates its own objects when it starts', () => {
  const lab = createApiLab();
  const namesIn = (path: string): readonly string[] =>
    (lab.get(path).body as unknown as ObjectList).items.map(({ metadata }) => metadata.name);
  expect(namesIn('/apis/apiregistration.k8s.io/v1/apiservices')).toContain('v1.apps');
  expect(namesIn('/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas')).toHaveLength(11);
  expect(namesIn('/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations')).toHaveLength(8);
  expect(namesIn('/apis/networking.k8s.io/v1/servicecidrs')).toEqual(['kubernetes']);
});
