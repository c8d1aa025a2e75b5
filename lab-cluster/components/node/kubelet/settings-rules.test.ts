// Tests the limits of a kubelet's configuration, and what it leaves for pods.
import { expect, test } from 'vitest';
import { parseConfiguration } from './configuration.ts';
import { allocatableOf, type KubeletConfiguration, periodMs } from './settings.ts';

const parse = (fields: object) => parseConfiguration(JSON.stringify({ kind: 'KubeletConfiguration', ...fields }));
const field = (found: string, name: string, type: string): string =>
  `json: cannot unmarshal ${found} into Go struct field KubeletConfiguration.${name} of type ${type}`;
const evictionSoft = { 'memory.available': '1Gi' };

test.each<[object, string | undefined]>([
  [{ apiVersion: 'v1' }, 'the file must have the kind KubeletConfiguration and the apiVersion kubelet.config.k8s.io/v1beta1'],
  [{ maxPods: null, podsPerCore: 0, imageGCHighThresholdPercent: 100, imageGCLowThresholdPercent: 0 }, undefined],
  [{ maxPods: 2 ** 31 }, field('number', 'maxPods', 'int32')],
  [{ maxPods: true }, field('bool', 'maxPods', 'int32')],
  [{ clusterDNS: {} }, field('object', 'clusterDNS', '[]string')],
  [{ kubeReserved: [] }, field('array', 'kubeReserved', 'map[string]string')],
  [{ mergeDefaultEvictionSettings: 'yes' }, field('string', 'mergeDefaultEvictionSettings', 'bool')],
  [{ staticPodURLHeader: { a: ['b'] }, mergeDefaultEvictionSettings: true, clusterDomain: 'x' }, undefined],
  [{ syncFrequency: '5' }, 'syncFrequency: time: missing unit in duration "5"'],
  [{ podsPerCore: -1 }, 'podsPerCore -1 must not be a negative number'],
  [{ imageGCHighThresholdPercent: 101 }, 'imageGCHighThresholdPercent 101 must be between 0 and 100, inclusive'],
  [{ imageGCLowThresholdPercent: -1 }, 'imageGCLowThresholdPercent -1 must be between 0 and 100, inclusive'],
  [{ imageGCLowThresholdPercent: 85 }, 'imageGCLowThresholdPercent 85 must be less than imageGCHighThresholdPercent 85'],
  [{ evictionHard: { 'cpu.available': '1' } }, 'evictionHard: unsupported eviction signal cpu.available'],
  [{ evictionHard: { 'pid.available': '100%', 'memory.available': '0' } }, undefined],
  [{ evictionHard: { 'pid.available': '101%' } }, 'evictionHard: pid.available must be a quantity or a percentage up to 100%, not "101%"'],
  [{ evictionSoft }, 'evictionSoftGracePeriod: grace period must be specified for the soft eviction threshold memory.available'],
  [{ evictionSoft, evictionSoftGracePeriod: { 'memory.available': 'soon' } }, 'evictionSoftGracePeriod: time: invalid duration "soon"'],
  [{ kubeReserved: { gpu: '1' } }, 'kubeReserved: cannot reserve "gpu" resource'],
  [{ systemReserved: { cpu: '-1' } }, 'systemReserved: cpu must be a quantity, not "-1"'],
  [{ systemReserved: { cpu: '2' }, kubeReserved: { cpu: '2' } }, undefined],
  [
    { systemReserved: { cpu: '2' }, kubeReserved: { cpu: '2001m' } },
    'kubeReserved and systemReserved reserve more cpu than the capacity of 4',
  ],
  [{ allowedUnsafeSysctls: ['net.*', 'vm.swappiness'] }, 'allowedUnsafeSysctls: the sysctl "vm.swappiness" is not known to be namespaced'],
])('the configuration %j has the problem: %s', (fields, expected) => {
  const parsed = parse(fields);
  expect(typeof parsed === 'string' ? parsed.replace(/^.*?error: /, '') : undefined).toBe(expected);
});

test.each<[object, object]>([
  [{ maxPods: 0 }, {}],
  [{ podsPerCore: 10 }, { pods: '40' }],
  [{ podsPerCore: 10, maxPods: 30 }, { pods: '30' }],
  [{ evictionHard: { 'memory.available': '9Gi', 'nodefs.available': '100%' } }, { memory: '0' }],
  [
    { evictionHard: { 'memory.available': '50%' }, mergeDefaultEvictionSettings: true },
    { memory: '4Gi', 'ephemeral-storage': '90Gi' },
  ],
])('with %j, the allocatable resources differ by %j', (fields, expected) => {
  expect(allocatableOf(parse(fields) as KubeletConfiguration)).toEqual({
    cpu: '4',
    memory: '8Gi',
    'ephemeral-storage': '100Gi',
    pods: '110',
    ...expected,
  });
});

test('a loop runs at most once a second', () => {
  expect(['1ms', '1m30s'].map(periodMs)).toEqual([1000, 90_000]);
});
