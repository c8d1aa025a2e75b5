// Tests that the trace returns the spans as they were recorded, and that its hash covers only effects.
import { expect, test } from 'vitest';
import { TraceStore } from './trace-store.ts';
import { Lane } from './lane.ts';

const CAUSE = { span: 0, background: false };
const LANE = new Lane('kubelet/node-1', 'node-1');

test('returns spans as recorded after the ring has grown and dropped the oldest', () => {
  const trace = new TraceStore(10_000, 4096);
  const begun = Array.from({ length: 12_000 }, (_, number) => {
    const span = trace.start(number, LANE, 'sync', CAUSE, {
      verb: 'sync',
      object: `pods/default/web-${number % 5000}`,
    });
    if (number % 3 === 0) trace.end(number + 1, span, { code: 200, revision: number });
    else if (number % 3 === 1) trace.end(number + 1, span, { detail: `pass ${number}`, code: 7 });
    return span.span;
  });
  expect(trace.get(begun[0] as number)).toBeUndefined();
  for (const number of [2_001, 9_999, 11_997]) {
    const figures = trace.get(begun[number] as number);
    expect(figures).toMatchObject({
      component: 'kubelet/node-1',
      host: 'node-1',
      kind: 'sync',
      object: `pods/default/web-${number % 5000}`,
      startUs: number,
      endUs: number + 1,
    });
    expect(figures?.end).toEqual({ code: 200, revision: number });
    expect(trace.get(begun[number + 1] as number)?.end).toEqual({ detail: `pass ${number + 1}`, code: 7 });
    expect(trace.get(begun[number + 2] as number)).toMatchObject({ endUs: -1, end: {} });
  }
});

test('the hash covers spans that were dropped', () => {
  const run = (object: string): string => {
    const trace = new TraceStore(4096, 4096);
    trace.start(0, LANE, 'commit', CAUSE, { verb: 'put', object });
    for (let number = 1; number < 9000; number++)
      trace.start(number, LANE, 'sync', CAUSE, { verb: 'sync', object: 'same' });
    return trace.hash;
  };
  expect(run('one')).toBe(run('one'));
  expect(run('one')).not.toBe(run('other'));
});

function hashOfPull({ explanations = 0, atUs = 5, verb = 'pull', code = 0, facts = {}, input = 'apply' }): string {
  const trace = new TraceStore(4096, 4096);
  let cause = trace.start(0, LANE, 'input', CAUSE, { verb: input });
  const explain = (): void => {
    for (let count = 0; count < explanations; count++)
      trace.end(1, (cause = trace.start(1, LANE, 'decide', cause, { verb: 'probe' })), {});
  };
  explain();
  const pull = trace.start(atUs, LANE, 'runtime', cause, { verb, object: 'nginx' });
  explain();
  trace.end(9, pull, { code, facts });
  return trace.hash;
}

test.each([{ explanations: 1 }, { explanations: 9000 }, { facts: { bytes: 1 } }, { input: 'send' }])(
  'the hash ignores %o',
  (change) => {
    expect(hashOfPull(change)).toBe(hashOfPull({}));
  },
);

test.each([{ atUs: 6 }, { verb: 'stop' }, { code: 1 }])('the hash notices an effect with %o', (change) => {
  expect(hashOfPull(change)).not.toBe(hashOfPull({}));
});
