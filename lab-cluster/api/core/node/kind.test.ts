// Tests which fields of a Node the server drops or protects, and the repeated errors of an update.
import { describe, expect, it } from 'vitest';
import { causesOf, refusalOf } from '../../../testing/fixtures/admission-lab.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';

const lab = createApiLab();

describe('a Node', () => {
  it('cannot change its externalID, and loses the removed field configSource', () => {
    const configSource = { configMap: { namespace: 'a', name: 'b', kubeletConfigKey: 'c' } };
    const created = lab.post('/api/v1/nodes', { metadata: { name: 'n' }, spec: { configSource } });
    expect([created.code, (created.body as { spec?: object }).spec]).toEqual([
      201,
      expect.not.objectContaining({ configSource }) as object,
    ]);
    expect(refusalOf(lab.patch('/api/v1/nodes/n', { spec: { externalID: 'x' } }, 'merge'))).toBe(
      'Node "n" is invalid: spec.externalID: Forbidden: may not be updated',
    );
  });

  it('has the empty fields of its status from its creation on, so that a later patch changes no stored version', () => {
    const { body } = lab.post('/api/v1/nodes', { metadata: { name: 's' }, status: { images: [{ sizeBytes: 1 }] } });
    expect(body).toMatchObject({ status: { images: [{ names: null, sizeBytes: 1 }] } });
  });

  it('reports an invalid taint twice on update, because upstream validates twice', () => {
    lab.post('/api/v1/nodes', { metadata: { name: 't' } });
    const taints = [{ key: 'k', effect: 'Never' }];
    const rule =
      'metadata.taints[0].effect: Unsupported value: "Never": supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"';
    expect(causesOf(lab.patch('/api/v1/nodes/t', { spec: { taints } }, 'merge'))).toEqual([rule, rule]);
  });
});
