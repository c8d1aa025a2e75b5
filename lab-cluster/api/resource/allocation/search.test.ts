// In testdata/search.txt, each line has the devices or slices of a node, then `=>`, then claims that are allocated one
// after another.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { expectCaseFile } from '../../../testing/fixtures/case-file.ts';
import type { Pod } from '../../core/pod/types.ts';
import type { ResourceClaim, ResourceSlice } from '../types.ts';
import { extendedClaimOf } from './extended-resources.ts';
import { Occupancy, shareOf } from './occupancy.ts';
import { searchDevices } from './search.ts';
import { Supply } from './supply.ts';

/** `3*{name: a#}` stands for three objects. */
function read(text: string): readonly object[] {
  const repeat = (_: string, count: string, item: string): string =>
    Array.from({ length: Number(count) }, (__, index) => item.replaceAll('#', String(index))).join();
  return parse(`[${text.replace(/(\d+)\*(\{(?:[^{}]|\{\})*\})/g, repeat)}]`) as readonly object[];
}

function allocateAll(line: string): readonly string[] {
  const [offered = [], asked = []] = line.split('=>').map(read);
  const specs = offered.some((each) => 'name' in each) ? [{ devices: offered }] : offered;
  const pool = { name: 'p', generation: 1, resourceSliceCount: specs.length };
  const slices = specs.map(
    (spec, index) => ({ metadata: { name: String(index) }, spec: { driver: 'd', pool, ...spec } }) as ResourceSlice,
  );
  const offers = new Supply(slices, []).offersFor({ name: 'node-1', labels: { rack: 'a' } });
  const occupancy = new Occupancy([]);
  return asked.map((wanted) => {
    const devices = 'requests' in wanted ? wanted : { requests: [{ name: 'r', exactly: wanted }] };
    const claim = { metadata: { name: 'c' }, spec: { devices }, status: {} } as ResourceClaim;
    const result = searchDevices({ classes: new Map(), occupancy }, [claim], offers);
    if (result.type !== 'found') return result.type === 'error' ? result.message : result.type;
    const texts = result.choices.map(({ wish, offer }) => {
      const share = offer.device.allowMultipleAllocations === true ? shareOf(offer, wish.request) : undefined;
      occupancy.take(offer.key, { claim, share });
      return [`${wish.name}:`, offer.id.device, ...Object.values(share ?? {})].join(' ');
    });
    return texts.join(', ');
  });
}

test('claims get the devices that the cases list', () =>
  expectCaseFile(join(import.meta.dirname, 'testdata/search.txt'), allocateAll));

test('an init container borrows the extended resources of later containers', () => {
  const container = (name: string, count: string): object => ({
    name,
    resources: { requests: { cpu: '1', 'example.com/gpu': count } },
  });
  const spec = {
    initContainers: [container('small', '1'), container('large', '3')],
    containers: [container('main', '2')],
  };
  const { claim, requestMappings } = extendedClaimOf(
    { metadata: { name: 'a' }, spec } as unknown as Pod,
    new Map([['example.com/gpu', 'gpu']]),
  );
  expect(claim.spec.devices.requests?.map(({ name, exactly }) => `${name} ${exactly?.count}`)).toEqual([
    'container-1-request-1 1',
    'container-2-request-1 2',
  ]);
  expect(
    requestMappings.map(({ containerName, requestName }) => `${containerName} ${requestName.split('-')[1]}`).join(),
  ).toBe('main 2,small 2,large 2,large 1');
});
