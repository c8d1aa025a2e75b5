// Sends every kind with each of its fields empty in turn. The server must accept or reject each object without an
// internal error.
import { expect, it } from 'vitest';
import { pathOf } from '../../api/kind.ts';
import { createApiLab } from '../../testing/fixtures/api-lab.ts';
import { sparseObjects } from '../../testing/fuzz/sparse-objects.ts';
import { NEWEST_RELEASE } from '../../api/shared/releases/release.ts';

const DRY = { dryRun: 'All' };

it('accepts or rejects every object that has one empty field', () => {
  const lab = createApiLab({ release: NEWEST_RELEASE });
  lab.post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  const failures: string[] = [];
  let count = 0;
  for (const { kind, what, body } of sparseObjects()) {
    count++;
    try {
      const { code } = lab.ask({
        method: 'POST',
        path: pathOf(kind, kind.namespaced ? 'default' : undefined),
        body,
        query: DRY,
      });
      if (code >= 500) failures.push(`${what}: ${code}`);
    } catch (error) {
      failures.push(`${what}: ${String(error)}`);
    }
  }
  expect(failures).toEqual([]);
  expect(count).toBeGreaterThan(4000);
});
