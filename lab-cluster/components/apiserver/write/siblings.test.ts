// Tests that similar objects share their equal parts, and keep their own.
import { expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import { Siblings } from './siblings.ts';

function pod(name: string, image: string, status: object = {}): Pod {
  const metadata = { name, generateName: 'web-', labels: { app: 'web' } };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { containers: [{ name: 'c', image }] },
    status,
  } as unknown as Pod;
}

test('a new object shares the equal parts of the last one with its prefix', () => {
  const siblings = new Siblings();
  const first = pod('web-a', 'nginx:1');
  const second = pod('web-b', 'nginx:2');
  siblings.shareParts(first);
  siblings.shareParts(second);
  expect(second.metadata.labels).toBe(first.metadata.labels);
  expect([first, second]).toEqual([pod('web-a', 'nginx:1'), pod('web-b', 'nginx:2')]);
});

test('changed objects share their conditions only if these are equal', () => {
  const siblings = new Siblings();
  const changed = (status: string): Pod => {
    const next = pod('web-a', 'nginx', { conditions: [{ type: 'Ready', status }] });
    siblings.shareConditions(next, pod('web-a', 'nginx'));
    return next;
  };
  const ready = changed('True');
  expect(changed('False').status.conditions).toEqual([{ type: 'Ready', status: 'False' }]);
  expect(changed('True').status.conditions).toBe(ready.status.conditions);
});
