// Tests when a change of a pod frees quota.
import { describe, expect, test } from 'vitest';
import { Calendar } from '../../../../base/sim/calendar.ts';
import type { Pod } from '../../pod/types.ts';
import { podEvaluator } from './pods.ts';

const pod = (cpu: string, phase = 'Running', more: object = {}): Pod =>
  ({
    metadata: { name: 'p' },
    spec: { containers: [{ name: 'c', image: 'i', resources: { requests: { cpu } } }], ...more },
    status: { phase },
  }) as unknown as Pod;
const now = { nowUs: 0, calendar: new Calendar() };
const releases = (next: Pod, previous: Pod): boolean | undefined => podEvaluator.releases?.(next, previous, now);

describe('a pod frees quota', () => {
  test('when it finishes', () => {
    expect(releases(pod('1', 'Succeeded'), pod('1'))).toBe(true);
    expect(releases(pod('1', 'Running'), pod('1', 'Pending'))).toBe(false);
  });

  test('when a deadline moves it to another scope', () => {
    expect(releases(pod('1', 'Running', { activeDeadlineSeconds: 9 }), pod('1'))).toBe(true);
  });

  test('when its containers or the pod as a whole are resized', () => {
    expect(releases(pod('500m'), pod('1'))).toBe(true);
    expect(releases(pod('1', 'Running', { resources: { requests: { cpu: '2' } } }), pod('1'))).toBe(true);
    expect(releases(pod('1', 'Running', { nodeName: 'n' }), pod('1'))).toBe(false);
  });
});
