// Tests the order in which clients prefer the versions of a group.
import { expect, test } from 'vitest';
import { byVersion } from './version-order.ts';

test('prefers stable to beta to alpha, then higher numbers, and puts other names last by alphabet', () => {
  const order = ['v10', 'v9', 'v3beta1', 'v2beta10', 'v2beta9', 'v4alpha1', 'next', 'v1x'];
  for (const [at, left] of order.entries())
    expect(order.map((right) => Math.sign(byVersion(left, right)))).toEqual(
      order.map((_, other) => Math.sign(at - other)),
    );
});
