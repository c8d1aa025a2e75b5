// Compares the internal Go types, which error messages quote, with the types of manifests.
import { expect, it } from 'vitest';
import { structOf } from '../schema/schema-types.ts';
import { internalFields } from './internal-form.ts';
import { INTERNAL_TYPES } from './internal-types.ts';

it('every field of the internal types has the name of a field in manifests', () => {
  const both = Object.keys(INTERNAL_TYPES).filter((type) => structOf(type) !== undefined);
  expect(both.length).toBeGreaterThan(120);
  const fields = both.flatMap((type) => internalFields(type).map(({ json }) => ({ type, json })));
  const unknown = fields
    .filter(({ type, json }) => structOf(type)?.fields[json] === undefined)
    .map(({ type, json }) => `${type}.${json}`);
  // In a manifest, these fields are in the pod's spec.
  const moved = ['hostNetwork', 'hostPID', 'hostIPC', 'shareProcessNamespace', 'hostUsers'].map(
    (name) => `PodSecurityContext.${name}`,
  );
  expect(unknown).toEqual(moved);
});
