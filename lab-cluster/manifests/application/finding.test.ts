// Tests that the words of a mistake come from its typed cause, and from nowhere else.
import { safe } from '../../base/text/repair-harm.ts';
import { defineWording, mistakeOf } from './finding.ts';
import type { Finding, Repair } from './model-types.ts';
import { expect, expectTypeOf, test } from 'vitest';

test('derives the state, the sentence and the repair from the evidence', () => {
  const causes = defineWording({
    taken: ({ port }: { port: number }) => ({
      state: 'is rejected',
      because: `${port} is taken`,
      repair: safe(`Use ${port + 1}`),
    }),
  });
  const object = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' } } as Finding['object'];
  const facts = { name: 'port-taken', outcome: 'fails', object, path: [] } as const;
  const finding = { ...facts, ...causes.taken({ port: 80 }) };
  expect(finding.because).toMatchObject({ variant: 'taken', evidence: { port: 80 } });
  expect(mistakeOf(finding)).toStrictEqual({
    ...facts,
    state: 'is rejected',
    because: '80 is taken',
    repair: safe('Use 81'),
  });
  expectTypeOf<string>().not.toExtend<Finding['state' | 'because']>();
  expectTypeOf<{ variant: string; evidence: string }>().not.toExtend<Finding['because']>();
  expectTypeOf<Repair>().not.toExtend<Finding['repair']>();
});
