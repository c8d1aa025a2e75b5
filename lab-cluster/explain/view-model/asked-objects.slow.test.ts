// Tests which objects of a large cluster the screens ask about.
import { expect, test } from 'vitest';
import { builtInCatalog } from '../../api/catalog.ts';
import { readObjectLine } from '../../testing/fixtures/object-line.ts';
import { verdictRows } from './verdict-rows.ts';

function rowsOf(count: number, objectOf: (index: number) => string): ReturnType<typeof verdictRows> {
  const { source } = readObjectLine(Array.from({ length: count }, (_, index) => objectOf(index)).join(' | '));
  return verdictRows(source.application(), builtInCatalog, source);
}

test('every node is judged', () => {
  const { problems, assumptions } = rowsOf(
    500,
    (index) => `Node n${index}: status: {conditions: [Ready ${index === 499 ? 'Unknown' : 'True'}]}`,
  );
  expect([problems.map(({ title }) => title), assumptions]).toEqual([['Node n499'], []]);
});

test('each object is either judged, or says that it was not', () => {
  const { problems, assumptions } = rowsOf(500, (index) => `Pod p${index}: spec: {schedulingGates: [{name: g}]}`);
  expect([problems.length, assumptions.length]).toEqual([400, 100]);
  expect(assumptions.at(-1)).toMatchObject({
    title: 'Pod p499',
    texts: [expect.stringContaining('only the manifest')],
  });
});

test('alike pods of a workload share a verdict, and its ready pods have their own', () => {
  const ready = 'spec: {nodeName: n}, status: {phase: Running, conditions: [Ready True]}';
  const { parts } = rowsOf(31, (index) =>
    index === 0
      ? 'ReplicaSet r: spec: {replicas: 30}'
      : `Pod p${index}: owner: ReplicaSet/r, ${index > 12 ? ready : 'spec: {schedulingGates: [{name: g}]}'}`,
  );
  expect(parts?.map(({ state }) => state)).toEqual(Array.from({ length: 12 }, () => 'is pending'));
});
