// Tests that our API server returns the recorded responses of a real one. Also tests mutated requests whose response
// can be computed.
import { describe, expect, test } from 'vitest';
import { typescriptSources } from '../../../scripts/tidy/sources.ts';
import { mutationsOf } from '../../testing/oracle/golden-mutations.ts';
import { type GoldenCase, type GoldenResult, readRecording, runRecording } from '../../testing/oracle/oracle-golden.ts';

const recording = readRecording();

/** Recorded cases that differ, each with its reason. */
const DIFFERENT: readonly { readonly test: (one: GoldenCase) => boolean; readonly why: string }[] = [
  {
    test: ({ response }) =>
      / is invalid: patch: Invalid value: "\{/.test(JSON.stringify(response).replaceAll('\\', '')),
    why: 'the error for an invalid patched object quotes its fields in another order than Go',
  },
];

function isServed(one: GoldenCase): boolean {
  return !DIFFERENT.some(({ test }) => test(one));
}

function describeResult({ id, differences }: GoldenResult): string {
  return `${id}\n  ${differences.slice(0, 2).join('\n  ').slice(0, 1500)}`;
}

describe('recorded requests', () => {
  test('exist', () => {
    expect(recording.cases.length).toBeGreaterThan(150);
  });

  test('get the recorded responses', () => {
    const served = recording.cases.filter(isServed);
    const results = runRecording({ ...recording, cases: served });
    expect(results.length).toBe(served.length);
    expect(results.filter((result) => !result.exact).map(describeResult)).toEqual([]);
  });

  const bad = recording.cases.filter(({ id }) => id.startsWith('bad-')).filter(isServed);

  test('have at least three mutations for each invalid request', () => {
    expect(bad.length).toBeGreaterThan(100);
    expect(bad.filter((one) => mutationsOf(one).length < 3).map(({ id }) => id)).toEqual([]);
  });

  test('get the computed responses in their mutated form', () => {
    const mutated = bad.flatMap((one) =>
      mutationsOf(one).map((mutation) => ({ ...mutation.mutated, id: `${one.id}, ${mutation.name}` })),
    );
    const results = runRecording({ ...recording, cases: mutated });
    expect(results.length).toBeGreaterThan(3 * bad.length);
    expect(results.filter((result) => !result.exact).map(describeResult)).toEqual([]);
  });

  test('are not hard-coded: no source file contains a case id', () => {
    const ids = recording.cases.map(({ id }) => id).filter((id) => /^(bad|ok|real|ex)-/.test(id));
    const product = typescriptSources().filter(
      ({ file, isTest }) => !isTest && !file.startsWith('lab-cluster/testing/'),
    );
    const named = product.flatMap(({ file, text }) =>
      ids.filter((id) => text.includes(id)).map((id) => `${file}: ${id}`),
    );
    expect(named).toEqual([]);
    expect(product.length).toBeGreaterThan(200);
    expect(ids.length).toBeGreaterThan(150);
  });
});
