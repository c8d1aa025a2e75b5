// Tests that the editor's check survives the incomplete manifests that exist while a user types.
import { expect, test } from 'vitest';
import { sparseObjects } from '../testing/fuzz/sparse-objects.ts';
import { checkManifest } from './check-manifest.ts';
import { kinds } from './registry.ts';

test('checks every kind with only a name, and with one empty field, without an exception', () => {
  const bare = kinds.map((kind) => ({ kind, what: `${kind.kind} with only a name`, body: {} }));
  const failures = [...bare, ...sparseObjects()].flatMap(({ kind, what, body }) => {
    try {
      checkManifest({ apiVersion: kind.apiVersion, kind: kind.kind, metadata: { name: 'a' }, ...body });
      return [];
    } catch (error) {
      return [`${what}: ${String(error)}`];
    }
  });
  expect(failures).toEqual([]);
});
