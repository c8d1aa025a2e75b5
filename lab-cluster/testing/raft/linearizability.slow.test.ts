// Shows that the checker finds planted violations, accepts correct histories, and agrees with a search of all orders.
import { describe, expect, test } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { findViolation, type Operation, type Request, type Value } from './linearizability.ts';

const key = 'k';
const get = (start: number, end: number, found: Value): Operation => ({
  request: { type: 'get', key },
  start,
  end,
  reply: { found },
});
const put = (start: number, end: number, value: Value): Operation => ({
  request: { type: 'put', key, value },
  start,
  end,
  reply: {},
});
const swap = (start: number, end: number, expected: Value, value: Value, swapped: boolean): Operation => ({
  request: { type: 'swap', key, expected, value },
  start,
  end,
  reply: { swapped },
});
const unanswered = ({ request, start }: Operation): Operation => ({ request, start });

describe('the linearizability checker', () => {
  test.each<[string, Operation[]]>([
    ['a stale read', [put(1, 2, 'a'), put(3, 4, 'b'), get(5, 6, 'a')]],
    ['a lost write', [put(1, 2, 'a'), get(3, 4, null)]],
    ['a read from the future', [get(1, 2, 'a'), put(3, 4, 'a')]],
    ['a value that no client wrote', [put(1, 2, 'a'), get(1, 4, 'x')]],
    ['a read that goes back in time', [put(1, 2, 'a'), put(3, 20, 'b'), get(4, 5, 'b'), get(6, 7, 'a')]],
    ['a deleted key that returns', [put(1, 2, 'a'), put(3, 4, null), get(5, 6, 'a')]],
    ['two winners of one swap', [put(1, 2, 'a'), swap(3, 6, 'a', 'b', true), swap(4, 5, 'a', 'c', true)]],
    ['a swap that fails without a reason', [put(1, 2, 'a'), swap(3, 4, 'a', 'b', false)]],
    ['a failed swap that writes', [put(1, 2, 'a'), swap(3, 4, 'x', 'b', false), get(5, 6, 'b')]],
    [
      'an unanswered write that happens twice',
      [unanswered(put(1, 0, 'a')), get(2, 3, 'a'), put(4, 5, 'b'), get(6, 7, 'a')],
    ],
    [
      'an unanswered write that is undone',
      [put(1, 2, 'a'), unanswered(put(3, 0, 'b')), get(4, 5, 'b'), get(6, 7, 'a')],
    ],
    ['an unanswered write that happens before its start', [get(1, 2, 'a'), unanswered(put(3, 0, 'a'))]],
    ['an unanswered swap that ignores its condition', [unanswered(swap(1, 0, 'x', 'a', true)), get(2, 3, 'a')]],
  ])('finds %s', (_, history) => {
    expect(findViolation(history)).toContain('key k:');
  });

  test.each<[string, Operation[]]>([
    ['an empty history', []],
    ['concurrent writes in either order', [put(1, 4, 'a'), put(2, 3, 'b'), get(5, 6, 'a')]],
    ['a read of a write that is not answered yet', [put(1, 9, 'a'), get(2, 3, null), get(4, 5, 'a')]],
    ['an unanswered write that never happens', [unanswered(put(1, 0, 'a')), get(2, 3, null)]],
    [
      'an unanswered write that happens much later',
      [unanswered(put(1, 0, 'a')), put(2, 3, 'b'), get(4, 5, 'b'), get(6, 7, 'a')],
    ],
    [
      'a chain of unanswered writes',
      [unanswered(swap(1, 0, 'a', 'b', true)), unanswered(put(2, 0, 'a')), get(3, 4, 'b')],
    ],
    ['a swap that fails because of an unanswered write', [unanswered(put(1, 0, 'a')), swap(2, 3, null, 'b', false)]],
  ])('accepts %s', (_, history) => {
    expect(findViolation(history)).toBeUndefined();
  });

  test('agrees with a search of all orders on 5,000 random histories', () => {
    const rng = createRng(1, 'histories');
    let violations = 0;
    for (let count = 0; count < 5000; count++) {
      const history = Array.from({ length: 2 + rng.below(6) }, () => randomOperation(rng));
      const valid = hasOrder(history, null);
      if (!valid) violations++;
      if (valid !== (findViolation(history) === undefined))
        expect.fail(`valid is ${valid} for ${JSON.stringify(history)}`);
    }
    expect(violations).toBeGreaterThan(1000);
    expect(violations).toBeLessThan(4000);
  });

  test('finds one stale read among 6,000 operations of which 200 are unanswered', () => {
    const history: Operation[] = [];
    for (let at = 0; at < 2900; at++) {
      history.push(put(at * 10, at * 10 + 14, `v${at}`), get(at * 10 + 5, at * 10 + 18, `v${at}`));
      if (at < 200) history.push(unanswered(put(at * 10, 0, at % 10 === 0 ? null : `lost${at}`)));
    }
    expect(findViolation(history)).toBeUndefined();
    expect(findViolation([...history, get(20_000, 20_001, 'v1990')])).toContain('"found":"v1990"');
  });
});

function randomOperation(rng: Rng): Operation {
  const value = (): Value => [null, 'a', 'b'][rng.below(3)] as Value;
  const start = rng.below(12);
  const end = start + rng.below(6);
  const kind = rng.below(3);
  const operation =
    kind === 0
      ? get(start, end, value())
      : kind === 1
        ? put(start, end, value())
        : swap(start, end, value(), value(), rng.below(2) === 0);
  return rng.below(3) === 0 ? unanswered(operation) : operation;
}

/** The definition of linearizability, without any shortcut. */
function hasOrder(rest: readonly Operation[], value: Value): boolean {
  if (rest.every(({ reply }) => reply === undefined)) return true;
  const writes = (request: Request): boolean =>
    request.type === 'put' || (request.type === 'swap' && request.expected === value);
  return rest.some((operation) => {
    const { request, reply, start } = operation;
    if (rest.some(({ end }) => end !== undefined && end < start)) return false;
    if (reply !== undefined && request.type === 'get' && reply.found !== value) return false;
    if (reply !== undefined && request.type === 'swap' && reply.swapped !== writes(request)) return false;
    const others = rest.filter((other) => other !== operation);
    return hasOrder(others, request.type !== 'get' && writes(request) ? request.value : value);
  });
}
