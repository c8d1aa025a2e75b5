// Tests the defaults of a pod's own resources.
import { expect, test } from 'vitest';
import { releaseNamed } from '../../../shared/releases/release.ts';
import { pods } from '../kind.ts';
import type { Pod } from '../types.ts';

const releaseOf = (minor: string) => releaseNamed(minor) ?? expect.unreachable();

function created(minor: string, resources: object, limits: readonly object[]): Pod {
  const containers = limits.map((each) => ({ resources: { limits: each } }));
  const pod = structuredClone({ metadata: {}, spec: { resources, containers } }) as unknown as Pod;
  pods.setDefaults?.(pod, releaseOf(minor));
  pods.prepareForCreate?.(pod, releaseOf(minor));
  return pod;
}

const BOTH = { cpu: '1', memory: '1Gi' };

test.each([
  ['1.36', { requests: { cpu: '3' } }, [BOTH, BOTH], { requests: { cpu: '3' } }, 'Burstable'],
  [
    '1.37',
    { requests: { cpu: '3' } },
    [BOTH, BOTH],
    { requests: { cpu: '3', memory: '2Gi' }, limits: { cpu: '3', memory: '2Gi' } },
    'Guaranteed',
  ],
  ['1.37', { requests: { cpu: '3' } }, [BOTH, {}], { requests: { cpu: '3', memory: '1Gi' } }, 'Burstable'],
  ['1.37', { limits: BOTH }, [{}], { requests: BOTH, limits: BOTH }, 'Guaranteed'],
  ['1.37', {}, [BOTH], {}, 'Guaranteed'],
])('%s completes %j for containers with the limits %j', (minor, given, limits, resources, qosClass) => {
  const { spec, status } = created(minor, given, limits);
  expect([spec.resources, status.qosClass]).toEqual([resources, qosClass]);
});

test('1.37 keeps the resources when an update omits them', () => {
  const stored = created('1.37', { limits: BOTH }, [{}]);
  const { resources: _, ...spec } = stored.spec;
  const next = { ...stored, spec };
  pods.prepareForUpdate?.(next, stored, releaseOf('1.37'));
  expect(next).toEqual(stored);
});

test.each([
  ['keeps resources that it omits', {}, { cpu: '1' }],
  ['gives a new limit its request', { resources: Object.freeze({ limits: BOTH, requests: { cpu: '1' } }) }, BOTH],
])('a resize in 1.37 %s', (_title, change, amounts) => {
  const stored = created('1.37', { limits: { cpu: '1' } }, [{}]);
  const { resources: _, ...spec } = stored.spec;
  const next: Pod = { ...stored, spec: { ...spec, ...change } };
  pods.subresourceRules?.['resize']?.prepare(next, stored, '', releaseOf('1.37'));
  expect(next.spec.resources).toEqual({ limits: amounts, requests: amounts });
});
