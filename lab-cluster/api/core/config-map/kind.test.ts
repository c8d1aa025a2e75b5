// Tests a ConfigMap's size limits, and the repeated errors when its metadata is invalid.
import { describe, expect, it } from 'vitest';
import { causesOf, refusalOf } from '../../../testing/fixtures/admission-lab.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';

const CORE = '/api/v1/namespaces/default';

const lab = createApiLab();
const refusal = (path: string, object: object): string => refusalOf(lab.post(path, object));

describe('a ConfigMap', () => {
  const map = (letter: string, count: number): object => ({
    metadata: { name: 'm' },
    data: { a: letter.repeat(count) },
  });
  const MIB = 1024 * 1024;

  it('has a size limit in bytes, not characters', () => {
    expect(lab.post(`${CORE}/configmaps`, map('a', MIB), { dryRun: 'All' }).code).toBe(201);
    for (const [letter, bytes] of [
      ['é', 2],
      ['語', 3],
      ['😀', 4],
    ] as const) {
      expect(lab.post(`${CORE}/configmaps`, map(letter, Math.floor(MIB / bytes)), { dryRun: 'All' }).code).toBe(201);
      const over = map(letter, Math.floor(MIB / bytes) + 1);
      expect(refusal(`${CORE}/configmaps`, over)).toContain('Too long: may not be more than 1048576 bytes');
    }
  });

  it('has a limit in bytes for its annotations too', () => {
    const annotated = (count: number): object => ({ metadata: { name: 'm', annotations: { a: '語'.repeat(count) } } });
    expect(lab.post(`${CORE}/configmaps`, annotated(87_381), { dryRun: 'All' }).code).toBe(201);
    expect(refusal(`${CORE}/configmaps`, annotated(87_382))).toContain(
      'metadata.annotations: Too long: may not be more than 262144 bytes',
    );
  });

  it('reports an invalid label four times on update, because upstream checks four times', () => {
    lab.post(`${CORE}/configmaps`, { metadata: { name: 'l' } });
    const answer = lab.patch(`${CORE}/configmaps/l`, { metadata: { labels: { a: '-' } } }, 'merge');
    const [first, ...others] = causesOf(answer);
    expect(first).toMatch(/^metadata\.labels: Invalid value: "-": a valid label must be/);
    // Upstream checks any object, any changed object, a changed ConfigMap, and a ConfigMap.
    expect(others).toEqual([first, first, first]);
  });
});
