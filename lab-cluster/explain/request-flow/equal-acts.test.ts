// Tests that acts with one topic stay together only if they read alike, or if their step rule sums them up.
import { expect, test } from 'vitest';
import type { SpanRow } from '../view-model/picture-types.ts';
import type { Act, Acts } from './step-rule.ts';
import { equalActs } from './equal-acts.ts';
import type { FlowSource } from './flow-source.ts';
import { SpanTree } from './span-tree.ts';

const exit = (name: string, code: number): Act => ({
  span: { object: `pods/default/${name}`, code } as SpanRow,
  topic: '',
  writes: [],
});

function codesInGroups(tell: (acts: Acts) => string): readonly (readonly number[])[] {
  const stepRule = { describe: (acts: Acts) => ({ sentence: [tell(acts)], evidence: { cells: [] }, messages: [] }) };
  const groups = equalActs(new SpanTree({} as FlowSource), stepRule, [exit('web', 1), exit('db', 2), exit('shop', 1)]);
  return groups.map((acts) => acts.map(({ span }) => span.code));
}

test('acts may differ in names, but not in numbers', () => {
  expect(codesInGroups(([{ span }]) => `${span.object} ended with ${span.code}`)).toEqual([[1, 1], [2]]);
});

test('a sum keeps all its acts', () => {
  expect(codesInGroups((acts) => `${acts.length} ended, the first with ${acts[0].span.code}`)).toEqual([[1, 2, 1]]);
});
