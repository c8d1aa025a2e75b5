// A short run of `npm run tool -- fuzz`: damaged copies of valid requests must neither crash the server nor corrupt the
// store.
import { expect, test } from 'vitest';
import { fuzzText, runFuzz } from '../../testing/fuzz/fuzz.ts';
import { SAMPLE_SEED } from '../../testing/slice.ts';

test('survives 10,000 damaged requests without a crash or a corrupt store', () => {
  const report = runFuzz(SAMPLE_SEED, 10_000);
  expect(fuzzText(report)).toBe('fuzz: 10000 requests, 0 crashes, 0 unexpected 5xx, 0 broken invariants');
  // The generator is useful only if the server accepts many of its requests, and rejects many others for different
  // reasons.
  for (const code of [200, 201, 400, 404, 405, 409, 415, 422])
    expect(report.codes.get(code) ?? 0, String(code)).toBeGreaterThan(20);
  expect(({} as { polluted?: unknown }).polluted).toBeUndefined();
});
