// Tests the thresholds of evictions, and the limits of a pod's files.
import { BASE_RELEASE } from '../../../../api/shared/releases/release.ts';
import { expect, test } from 'vitest';
import { namesOf, plainPod, requesting } from '../../../../testing/fixtures/plain-objects.ts';
import { defaultSettings } from '../settings.ts';
import { crossed, thresholdsOf } from './signals.ts';
import { evictionMessage, type PodUse, storageLimitProblem, victimsOf } from './victims.ts';

const use = (name: string, spec: object, amount: number, volumeBytes = 0): PodUse => ({
  pod: plainPod(name, { spec }),
  containers: [{ name: 'c', amounts: { memory: amount, 'ephemeral-storage': amount, pids: amount } }],
  volumeBytes,
});
const requests = requesting({ memory: '100', 'ephemeral-storage': '100' });

test.each([
  ['memory', ['greedy', 'slight', 'important', 'modest']],
  ['ephemeral-storage', ['modest', 'greedy', 'slight', 'important']],
  ['pids', ['greedy', 'slight', 'modest', 'important']],
] as const)('for %s, pods are evicted in the order %j', (resource, expected) => {
  const pods = [
    use('modest', requests, 100, 500),
    use('important', { priority: 1 }, 900),
    use('slight', requests, 101),
    use('greedy', requests, 200),
  ];
  const critical = use('critical', { priority: 2_000_000_000 }, 9999);
  expect(namesOf(victimsOf(resource, [critical, ...pods]).map(({ pod }) => pod))).toEqual(expected);
});

const thresholds = thresholdsOf({
  ...defaultSettings,
  evictionHard: { 'memory.available': '100', 'pid.available': '10%' },
  evictionMinimumReclaim: { 'memory.available': '5%' },
});
const seen = (available: number) => {
  const observation = { capacity: 1000, available };
  return { memory: observation, pids: observation, 'ephemeral-storage': observation };
};

test.each([
  [99, false, ['memory', 'pids']],
  [100, false, []],
  [149, true, ['memory']],
  [150, true, []],
])(
  'with %d of 1,000 available and reclaiming %s, the crossed thresholds are %j',
  (available, isReclaiming, expected) => {
    expect(crossed(thresholds, seen(available), isReclaiming).map(({ resource }) => resource)).toEqual(expected);
  },
);

test('the message names containers above their request, except for process numbers', () => {
  const messages = [100, 101].flatMap((amount) =>
    thresholds.map((threshold) => evictionMessage(use('p', requests, amount), threshold, seen(5))),
  );
  const low = (resource: string): string =>
    `The node was low on resource: ${resource}. Threshold quantity: 100, available: 5. `;
  const container = 'Container c was using 101, request is 100, has larger consumption of memory. ';
  expect(messages).toEqual([low('memory'), low('pids'), low('memory') + container, low('pids')]);
});

const limited = (name: string) => ({ name, resources: { limits: { 'ephemeral-storage': '100' } } });
const emptyDir = (fields: object) => ({ volumes: [{ name: 'v', emptyDir: fields }] });

test.each<[object, number, number, string | undefined]>([
  [emptyDir({ sizeLimit: '100' }), 999, 100, undefined],
  [emptyDir({ sizeLimit: '100' }), 0, 101, 'Usage of EmptyDir volume "v" exceeds the limit "100". '],
  [emptyDir({ sizeLimit: '100', medium: 'Memory' }), 0, 101, undefined],
  [{ containers: [limited('c'), limited('d')] }, 100, 100, undefined],
  [
    { containers: [limited('c'), limited('d')] },
    100,
    101,
    'Pod ephemeral local storage usage exceeds the total limit of containers 200. ',
  ],
  [
    { containers: [limited('d'), limited('c')] },
    101,
    0,
    'Container c exceeded its local ephemeral storage limit "100". ',
  ],
])(
  'a pod with %j, %d bytes in its container and %d in its volume has the problem: %s',
  (spec, own, inVolume, expected) => {
    expect(storageLimitProblem(use('p', spec, own, inVolume), () => inVolume, BASE_RELEASE)).toBe(expected);
  },
);
