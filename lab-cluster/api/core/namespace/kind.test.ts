// Tests a Namespace's phase, label and finalizers.
import { describe, expect, it } from 'vitest';
import { refusalOf } from '../../../testing/fixtures/admission-lab.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import type { KubeObject } from '../../shared/object/object.ts';

const lab = createApiLab();

describe('a Namespace', () => {
  it('rejects the phase Terminating while it is not being deleted', () => {
    lab.post('/api/v1/namespaces', { metadata: { name: 'n' } });
    expect(refusalOf(lab.patch('/api/v1/namespaces/n/status', { status: { phase: 'Terminating' } }, 'merge'))).toBe(
      'Namespace "n" is invalid: status.Phase: Invalid value: "Terminating": may only be \'Active\' if `deletionTimestamp` is empty',
    );
  });

  it('has its name as a label, also when the server generated the name', () => {
    const { body } = lab.post('/api/v1/namespaces', { metadata: { generateName: 'g-' } });
    const { name, labels } = (body as KubeObject).metadata;
    expect(name).toMatch(/^g-[a-z0-9]{5}$/);
    expect(labels).toEqual({ 'kubernetes.io/metadata.name': name });
  });

  it('rejects a finalizer without a domain, and names its index', () => {
    lab.post('/api/v1/namespaces', { metadata: { name: 'f' } });
    const finalized = lab.put('/api/v1/namespaces/f/finalize', {
      metadata: { name: 'f' },
      spec: { finalizers: ['kubernetes', 'mine'] },
    });
    expect(refusalOf(finalized)).toBe(
      'Namespace "f" is invalid: spec.finalizers[1]: Invalid value: "mine": name is neither a standard finalizer name nor is it fully qualified',
    );
  });
});
