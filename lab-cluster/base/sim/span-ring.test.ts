// Tests how the trace finds spans by time and number, and that spans which share their texts stay distinct.
import { expect, test } from 'vitest';
import { defineDecision } from './decision.ts';
import { Lane } from './lane.ts';
import type { SpanEnd } from './sim.ts';
import { TraceStore } from './trace-store.ts';

const lane = (): Lane => new Lane('component', 'host');
const start = (trace: TraceStore, atUs: number, background = false, of = lane()) =>
  trace.start(atUs, of, 'sync', { span: 0, background }, { verb: 'do' });
const ids = (spans: Iterable<{ readonly id: number }>): readonly number[] => Array.from(spans, ({ id }) => id);

test('foreground spans have even numbers, background spans odd ones, and a range of time includes both ends', () => {
  const trace = new TraceStore(1, 1);
  for (const atUs of [1, 2, 2, 3, 4]) for (const background of [false, true]) start(trace, atUs, background);
  expect([ids(trace.between(2, 3, false)), ids(trace.between(4, 9, true))]).toEqual([[4, 6, 8], [11]]);
  expect([ids(trace.newestFirst()), ids(trace.newestFirst(true))]).toEqual([
    [10, 8, 6, 4, 2],
    [11, 9, 7, 5, 3],
  ]);
  expect([trace.count, trace.oldest, trace.nextForeground, trace.get(3)?.endUs]).toEqual([10, 2, 12, -1]);
  expect([0, 1, 12].map((id) => trace.get(id))).toEqual([undefined, undefined, undefined]);
});

test('a range of time has the spans of one ring only', () => {
  const trace = new TraceStore(1, 1);
  start(trace, 1, true);
  expect([ids(trace.between(0, 9, true)), ids(trace.between(0, 9, false))]).toEqual([[3], []]);
});

test('spans of one activity keep ends that differ in a single field', () => {
  const trace = new TraceStore(1, 1);
  const shared = lane();
  const typeOf = (name: string) => defineDecision<object>({ name, outcome: () => 'acted', words: () => ({}) });
  const scaled = typeOf('scaled');
  const base = { ...scaled({ to: 1 }), revision: 1 };
  const fields = [
    scaled({ to: 2 }),
    scaled({ to: 1, from: 0 }),
    typeOf('kept')({ to: 1 }),
    { uid: 'u' },
    { reads: [1] },
    { causes: [2] },
    { retryReason: 'Conflict' },
    { detail: 1 },
  ];
  const changes = [{ revision: 2 }, { code: 3 }, ...fields];
  const ends: readonly SpanEnd[] = [
    ...changes.flatMap((change) => [base, { ...base, ...change }]),
    scaled({ to: 1 }),
    {},
    { code: 0, revision: 5 },
    ...fields,
  ];
  const spans = ends.map((end) => {
    const span = start(trace, 0, false, shared);
    trace.end(1, span, end);
    return span;
  });
  expect(spans.map(({ span }) => trace.get(span)?.end)).toEqual(ends);
});

test('ending a span twice is a bug, unless the trace has dropped it', () => {
  const trace = new TraceStore(1, 1);
  const span = start(trace, 0);
  trace.end(0, span, {});
  expect(() => trace.end(0, span, {})).toThrow('span 2 ended twice');
  for (let count = 0; count < 4096; count++) start(trace, 1);
  trace.end(2, span, {});
  expect([trace.oldest, trace.get(2), trace.get(4)?.id, trace.get(8194)?.endUs]).toEqual([4, undefined, 4, -1]);
});

test('the hash depends on each fact of an effect', () => {
  const usual = { atUs: 1, component: 'c', verb: 'v', object: 'o', endUs: 2, code: 0, revision: 0 };
  const changes = [
    {},
    { atUs: 2 },
    { atUs: 2 ** 32 + 1 },
    { component: 'd' },
    { verb: 'w' },
    { object: 'p' },
    { endUs: 3 },
    { code: 1 },
    { revision: 1 },
  ];
  const hashes = changes.map((change) => {
    const { atUs, component, verb, object, endUs, code, revision } = { ...usual, ...change };
    const trace = new TraceStore(1, 1);
    trace.end(
      endUs,
      trace.start(atUs, new Lane(component, ''), 'serve', { span: 0, background: false }, { verb, object }),
      {
        code,
        revision,
      },
    );
    return trace.hash;
  });
  expect(new Set(hashes).size).toBe(changes.length);
});

test('the trace stops growing for old spans, and grows again for a burst of new ones', () => {
  const trace = new TraceStore(262_144, 1);
  const shared = lane();
  const add = (number: number, atUs: number): void => {
    const span = trace.start(
      atUs,
      shared,
      'sync',
      { span: number, background: false },
      { verb: 'do', object: `${number}` },
    );
    trace.end(atUs + 1, span, { code: number, revision: number, uid: `${number}` });
  };
  for (let number = 0; number < 100_000; number++) add(number, number * 10_000_000);
  expect([...trace.newestFirst()]).toHaveLength(65_536);
  for (let number = 100_000; number < 200_000; number++) add(number, 1e12 + number);
  const kept = [...trace.newestFirst()];
  expect(kept.length).toBeGreaterThan(100_000);
  const misplaced = kept.filter(({ id, cause, object, startUs, endUs, end }) =>
    [cause, object, end.code, end.revision, end.uid].some(
      (field) => Number(field) !== id / 2 - 1 || endUs !== startUs + 1,
    ),
  );
  expect(misplaced.slice(0, 3)).toEqual([]);
});

test('an open span does not show the end of the span that it has overwritten', () => {
  const trace = new TraceStore(1, 1);
  trace.end(1, start(trace, 0), { code: 500, revision: 7 });
  const spans = Array.from({ length: 4096 }, () => start(trace, 2));
  expect(trace.get(spans.at(-1)?.span ?? 0)?.end).toEqual({});
});
