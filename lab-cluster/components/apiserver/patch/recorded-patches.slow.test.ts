// Tests patches. Repeats all recorded patches of a real cluster, and applies kubectl's patch between two random
// objects.
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { deployments } from '../../../api/apps/deployment/kind.ts';
import { strategicMergePatch } from './strategic-merge-patch.ts';
import { threeWayPatch } from '../../../clients/kubectl/three-way-patch.ts';
import { replayRecordedPatches } from '../../../testing/oracle/recorded-patches.ts';
import { oracleFolder } from '../../../testing/oracle/recordings.ts';

type Json = Readonly<Record<string, unknown>>;

const folder = join(oracleFolder(), 'traces');

describe('recorded patches', () => {
  it('produce the recorded results, and at least 95 % of them can be repeated', () => {
    const { total, equal, different, skipped } = replayRecordedPatches(folder);
    expect(different).toEqual([]);
    expect(total).toBeGreaterThan(500);
    const notReplayed = [...skipped.values()].reduce((sum, count) => sum + count, 0);
    expect(equal + notReplayed).toBe(total);
    expect(notReplayed / total).toBeLessThan(0.05);
  });
});

describe('the patch that kubectl computes between two objects', () => {
  const container = fc.record(
    {
      name: fc.constantFrom('a', 'b', 'c'),
      image: fc.constantFrom('x', 'y'),
      command: fc.array(fc.constantFrom('p', 'q'), { maxLength: 2 }),
      env: fc.uniqueArray(fc.record({ name: fc.constantFrom('E', 'F'), value: fc.constantFrom('1', '2') }), {
        selector: ({ name }) => name,
      }),
    },
    { requiredKeys: ['name', 'image'] },
  );
  const object = fc.record({
    metadata: fc.record({
      labels: fc.dictionary(fc.constantFrom('l', 'm'), fc.constantFrom('1', '2')),
      finalizers: fc.uniqueArray(fc.constantFrom('f/1', 'f/2')),
    }),
    spec: fc.record({
      replicas: fc.integer({ min: 0, max: 2 }),
      template: fc.record({
        spec: fc.record({ containers: fc.uniqueArray(container, { minLength: 1, selector: ({ name }) => name }) }),
      }),
    }),
  });

  it('turns the first object into the second', async () => {
    await fc.assert(
      fc.property(object, object, (first, second) => {
        const patch = threeWayPatch('Deployment', first, second, first);
        const merged = strategicMergePatch(deployments, first, patch);
        expect(merged.ok && withoutOrderOfSets(merged.value)).toEqual(withoutOrderOfSets(second));
      }),
      { numRuns: 300 },
    );
  });

  it('is empty after it has been applied', async () => {
    await fc.assert(
      fc.property(object, object, (first, second) => {
        const merged = strategicMergePatch(deployments, first, threeWayPatch('Deployment', first, second, first));
        const live = merged.ok ? merged.value : {};
        expect(threeWayPatch('Deployment', second, second, live)).toEqual({});
      }),
      { numRuns: 100 },
    );
  });
});

/** Sorts finalizers, because their order has no meaning. */
function withoutOrderOfSets(value: Json): unknown {
  const metadata = value['metadata'] as { finalizers?: readonly string[] };
  return { ...value, metadata: { ...metadata, finalizers: (metadata.finalizers ?? []).toSorted() } };
}
