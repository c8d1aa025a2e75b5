// Tests the defaults, scaling and deletion of a ReplicationController.
import { describe, expect, it } from 'vitest';
import { causesOf, container } from '../../../testing/fixtures/admission-lab.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import type { KubeObject } from '../../shared/object/object.ts';

const CORE = '/api/v1/namespaces/default';

type Controller = KubeObject & { readonly spec: Readonly<Record<string, unknown>> };

const template = { metadata: { labels: { a: 'b' } }, spec: container() };

describe('a ReplicationController', () => {
  it('gets selector and labels from its template, and has a scale subresource', () => {
    const lab = createApiLab();
    const made = lab.post(`${CORE}/replicationcontrollers`, { metadata: { name: 'r' }, spec: { template } })
      .body as Controller;
    expect(made.spec['selector']).toEqual({ a: 'b' });
    expect(made.metadata.labels).toEqual({ a: 'b' });
    const path = `${CORE}/replicationcontrollers/r/scale`;
    const scaled = lab.patch(path, { spec: { replicas: 0 } }, 'merge').body as Controller;
    expect(scaled).toMatchObject({
      apiVersion: 'autoscaling/v1',
      kind: 'Scale',
      spec: {},
      status: { replicas: 0, selector: 'a=b' },
    });
    expect(scaled.spec['replicas']).toBeUndefined();
  });

  it('keeps its pods when it is deleted without a propagation policy', () => {
    const lab = createApiLab();
    lab.post(`${CORE}/replicationcontrollers`, { metadata: { name: 'r' }, spec: { template } });
    lab.delete(`${CORE}/replicationcontrollers/r`);
    expect((lab.get(`${CORE}/replicationcontrollers/r`).body as Controller).metadata.finalizers).toEqual(['orphan']);
  });

  it('gives each error of an invalid update twice', () => {
    const lab = createApiLab();
    lab.post(`${CORE}/replicationcontrollers`, { metadata: { name: 'r' }, spec: { template } });
    const error = 'spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0';
    const answer = lab.patch(`${CORE}/replicationcontrollers/r`, { spec: { minReadySeconds: -1 } }, 'merge');
    expect(causesOf(answer)).toEqual([error, error]);
  });
});
