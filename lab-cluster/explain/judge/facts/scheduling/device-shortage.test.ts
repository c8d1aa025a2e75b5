// Tests that a search for devices that timed out does not count as a shortage.
import { expect, test } from 'vitest';
import type { ResourceClaim } from '../../../../api/resource/types.ts';
import { wordsOf } from '../../diagnosis.ts';
import type { WhySource } from '../../question.ts';
import { deviceShortage } from './device-shortage.ts';

const metadata = { name: 'a' };
const named = (length: number) => Array.from({ length }, (_, index) => ({ name: `n${index}` }));
const pool = { name: 'a', generation: 1, resourceSliceCount: 1 };
const slice = { metadata, spec: { driver: 'd', nodeName: 'a', pool, devices: named(20) } };
const objects: Record<string, unknown> = {
  nodes: [{ metadata }],
  deviceclasses: [{ metadata, spec: {} }],
  resourceslices: [slice],
};
const source = { list: (plural: string) => objects[plural] ?? [] } as unknown as WhySource;

test.each([
  [2, 'no node has enough free devices with the same d/numa'],
  [9, 'the search for devices timed out before it had tried all combinations'],
])('with a constraint on the last of %i requests, %s', (count, because) => {
  const requests = named(count).map(({ name }) => ({
    name,
    exactly: { deviceClassName: 'a', allocationMode: 'ExactCount', count: 1 },
  }));
  const constraints = [{ requests: [`n${count - 1}`], matchAttribute: 'd/numa' }];
  const claim = { metadata, spec: { devices: { requests, constraints } }, status: {} } as unknown as ResourceClaim;
  expect(wordsOf(deviceShortage([claim], source))?.because).toBe(because);
});
