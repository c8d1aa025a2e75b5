// Tests of the objects that the API server restores while it runs.
import { expect, it } from 'vitest';
import type { Service } from '../../../api/core/service/types.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';

const PATHS = [
  '/api/v1/namespaces/default/services/kubernetes',
  '/api/v1/namespaces/default/endpoints/kubernetes',
  '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes',
];

it('creates the Service kubernetes and its endpoints again within ten seconds of their deletion', () => {
  const lab = createApiLab();
  // Deleting the Service first would also delete its Endpoints.
  for (const path of PATHS.toReversed()) expect(lab.delete(path).code).toBe(200);
  for (const path of PATHS) expect(lab.get(path).code).toBe(404);
  lab.run(10_000);
  lab.settle();
  for (const path of PATHS) expect(lab.get(path).code).toBe(200);
  expect((lab.get(PATHS[0] ?? '').body as unknown as Service).spec.clusterIP).toBe('10.96.0.1');
});

it('owns the fields of the Service kubernetes as kube-apiserver', () => {
  const { metadata } = createApiLab().get(PATHS[0] ?? '').body as unknown as Service;
  expect(metadata.managedFields?.map(({ manager }) => manager)).toEqual(['kube-apiserver']);
});
