// Tests which configurations the scheduler refuses, with the words of a real one, and what the others change.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { invariant } from '../../../base/sim/invariant.ts';
import type { Profile } from '../profile.ts';
import { readConfiguration, type Settings } from './read-configuration.ts';

const refused = parse(readFileSync(new URL('testdata/refused.yaml', import.meta.url), 'utf8')) as readonly {
  readonly it: string;
  readonly file: string;
  readonly refused: string;
}[];

test.each(refused.map(({ it, file, refused: words }) => [it, file, words]))('refuses %s', (_, file, words) => {
  expect(readConfiguration(file)).toBe(words);
});

function settingsOf(rest: string): Settings {
  const settings = readConfiguration(
    `apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n${rest}`,
  );
  invariant(typeof settings !== 'string', () => `refused: ${JSON.stringify(settings)}`);
  return settings;
}

const weightsOf = (profile: Profile | undefined): object =>
  Object.fromEntries(
    (profile?.plugins ?? []).filter(({ score }) => score !== undefined).map(({ name, weight }) => [name, weight]),
  );
const filtersOf = (profile: Profile | undefined): readonly string[] =>
  (profile?.plugins ?? []).filter(({ filter, beforeFilter }) => filter ?? beforeFilter).map(({ name }) => name);

test('without profiles, the scheduler has the default one', () => {
  const { profiles, backOff } = settingsOf('percentageOfNodesToScore: 30\npodMaxBackoffSeconds: 60\n');
  expect(profiles).toHaveLength(1);
  expect(profiles[0]).toMatchObject({
    schedulerName: 'default-scheduler',
    percentageOfNodesToScore: 30,
    preempts: true,
  });
  expect(backOff).toEqual({ firstUs: 1_000_000, maxUs: 60_000_000 });
  expect(weightsOf(profiles[0])).toEqual({
    TaintToleration: 3,
    // These two score only in later releases.
    VolumeBinding: 1,
    DynamicResources: 2,
    NodeAffinity: 2,
    NodeResourcesFit: 1,
    PodTopologySpread: 2,
    InterPodAffinity: 2,
    NodeResourcesBalancedAllocation: 1,
    ImageLocality: 1,
  });
});

test('a profile can disable plugins at one point or everywhere, and change weights', () => {
  const { profiles } = settingsOf(`profiles:
- schedulerName: no-scores
  plugins: { preScore: { disabled: [{ name: '*' }] }, score: { disabled: [{ name: '*' }] } }
- schedulerName: own
  plugins:
    multiPoint: { disabled: [{ name: TaintToleration }], enabled: [{ name: NodeAffinity, weight: 7 }] }
    score: { disabled: [{ name: ImageLocality }], enabled: [{ name: InterPodAffinity, weight: 5 }] }
    filter: { disabled: [{ name: NodePorts }] }
    postFilter: { disabled: [{ name: DefaultPreemption }] }
`);
  const [plain, own] = profiles;
  expect([weightsOf(plain), filtersOf(plain).length]).toEqual([{}, 14]);
  expect(weightsOf(own)).toEqual({
    InterPodAffinity: 5,
    NodeAffinity: 7,
    VolumeBinding: 1,
    DynamicResources: 2,
    NodeResourcesFit: 1,
    PodTopologySpread: 2,
    NodeResourcesBalancedAllocation: 1,
  });
  expect(own?.preempts).toBe(false);
  const missing = filtersOf(plain).filter((name) => !filtersOf(own).includes(name));
  expect(missing).toEqual(['TaintToleration', 'NodePorts']);
});
