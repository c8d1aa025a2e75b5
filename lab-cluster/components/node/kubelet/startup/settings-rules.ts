// Checks a KubeletConfiguration. Models pkg/kubelet/apis/config/validation and ParseThresholdConfig of
// pkg/kubelet/eviction/helpers.go.
import { aggregate } from '../../../../api/shared/errors/aggregate.ts';
import { qualifiedName } from '../../../../api/shared/names/names.ts';
import { isQuantity, milliValue } from '../../../../api/shared/quantities/quantity.ts';
import type { Release } from '../../../../api/shared/releases/release.ts';
import { goDuration, parseDuration } from '../../../../base/text/duration.ts';
import { fieldAt, type Fields } from '../../component-configuration.ts';
import {
  type Amounts,
  durationUs,
  type KubeletConfiguration,
  type MachineSize,
  machineResources,
  unreserved,
} from '../settings.ts';

const SIGNAL = /^(?:(?:memory|allocatableMemory|pid)\.available|(?:node|image|container)fs\.(?:available|inodesFree))$/;
const RESERVABLE: readonly string[] = [...Object.keys(machineResources), 'pid'];
/** The kernel has these settings once for each namespace. */
const NAMESPACED_SYSCTL = /^(?:net[./]|fs[./]mqueue[./]|kernel[./](?:shm|msg|sem))/;

type Range = readonly [field: string, flag: string, lowest: number, highest?: number];

/** In upstream's order. */
const RANGES: readonly Range[] = [
  ['eventBurst', 'event-burst', 0],
  ['eventRecordQPS', 'event-qps', 0],
  ['healthzPort', 'healthz-port', 1, 65_535],
  ['imageGCHighThresholdPercent', 'image-gc-high-threshold', 0, 100],
  ['imageGCLowThresholdPercent', 'image-gc-low-threshold', 0, 100],
  ['kubeAPIBurst', 'kube-api-burst', 0],
  ['kubeAPIQPS', 'kube-api-qps', 0],
  ['nodeStatusMaxImages', 'node-status-max-images', -1],
  ['maxOpenFiles', 'max-open-files', 0],
  ['maxPods', 'max-pods', 0],
  ['oomScoreAdj', 'oom-score-adj', -1000, 1000],
  ['podsPerCore', 'pods-per-core', 0],
  ['port', 'port', 1, 65_535],
  ['readOnlyPort', 'read-only-port', 0, 65_535],
  ['registryBurst', 'registry-burst', 0],
  ['registryPullQPS', 'registry-qps', 0],
];

/** All rules that the kubelet checks before it starts anything. `fields` has the defaults of those that take effect. */
export function validationProblem(fields: Fields, release: Release): string | undefined {
  const problems = [
    ...numberProblems(fields),
    ...otherProblems(fields),
    ...backOffProblems(fields, release),
    ...releaseProblems(fields, release),
  ].map((problem) => `invalid configuration: ${problem}`);
  for (const taint of fields['registerWithTaints'] as readonly (Partial<Record<string, string | null>> | null)[]) {
    const [key = '', value = '', effect = ''] = ['key', 'value', 'effect'].map((name) => taint?.[name] ?? '');
    if (qualifiedName(key).length > 0 || !/^(?:NoSchedule|PreferNoSchedule|NoExecute|)$/.test(effect))
      problems.push(`invalid taint: {${key} ${value} ${effect} <nil>}`);
  }
  return problems.length === 0 ? undefined : aggregate(problems);
}

function* numberProblems(fields: Fields): Iterable<string> {
  const {
    nodeLeaseDurationSeconds: lease,
    imageGCHighThresholdPercent: high,
    imageGCLowThresholdPercent: low,
  } = fields;
  if (Number(lease) <= 0) yield 'nodeLeaseDurationSeconds must be greater than 0';
  for (const [field, flag, lowest, highest] of RANGES) {
    const value = Number(fields[field] ?? lowest);
    const start = `${field} (--${flag}) ${value} must`;
    const isOutside = value < lowest || value > (highest ?? value);
    if (isOutside && highest === undefined)
      yield `${start} ${lowest === 0 ? 'not be a negative number' : 'be -1 or greater'}`;
    else if (isOutside && (field !== 'healthzPort' || value !== 0))
      yield `${start} be between ${lowest} and ${highest}, inclusive`;
    if (field === 'imageGCLowThresholdPercent' && Number(low) >= Number(high))
      yield `${start} be less than imageGCHighThresholdPercent (--image-gc-high-threshold) ${Number(high)}`;
  }
}

function* otherProblems(fields: Fields): Iterable<string> {
  const text = (path: string, absent = ''): string => (fieldAt(fields, path) as string | undefined) ?? absent;
  if (fields['serializeImagePulls'] === true && Number(fields['maxParallelImagePulls']) > 1)
    yield 'maxParallelImagePulls cannot be larger than 1 unless SerializeImagePulls (--serialize-image-pulls) is set to false';
  const policy = text('topologyManagerPolicy', 'none');
  if (!['none', 'best-effort', 'restricted', 'single-numa-node'].includes(policy))
    yield `topologyManagerPolicy (--topology-manager-policy) "${policy}" must be one of: ["none" "best-effort" "restricted" "single-numa-node"]`;
  for (const option of (fields['enforceNodeAllocatable'] ?? []) as readonly string[]) {
    const valid =
      '"pods", "system-reserved", "system-reserved-compressible", "kube-reserved", "kube-reserved-compressible" or "none"';
    if (!valid.includes(`"${option}"`))
      yield `option "${option}" specified for enforceNodeAllocatable (--enforce-node-allocatable). Valid options are ${valid}`;
  }
  const [whole, critical] = [text('shutdownGracePeriod', '0s'), text('shutdownGracePeriodCriticalPods', '0s')];
  if (durationUs(critical) > durationUs(whole))
    yield `shutdownGracePeriodCriticalPods {${critical}} must be <= shutdownGracePeriod {${whole}}`;
  const swap = text('memorySwap.swapBehavior');
  if (!['', 'LimitedSwap', 'NoSwap'].includes(swap))
    yield `memorySwap.swapBehavior "${swap}" must be one of: "", "LimitedSwap" or "NoSwap"`;
  const hairpin = text('hairpinMode', 'none');
  if (!['none', 'hairpin-veth', 'promiscuous-bridge'].includes(hairpin))
    yield `option "${hairpin}" specified for hairpinMode (--hairpin-mode). Valid options are "none", "hairpin-veth" or "promiscuous-bridge"`;
  if (text('containerRuntimeEndpoint') === '') yield 'the containerRuntimeEndpoint was not specified or empty';
  if (Number(fields['containerLogMaxFiles'] ?? 5) <= 1) yield 'containerLogMaxFiles must be greater than 1';
}

function* releaseProblems(fields: Fields, release: Release): Iterable<string> {
  const { imageMinimumGCAge: age = '', memoryReservationPolicy: policy = 'None' } = fields as Partial<
    Record<string, string>
  >;
  if (release.has('KubeletChecksImageAge') && age.startsWith('-'))
    yield `imageMinimumGCAge -${goDuration(durationUs(age.slice(1)) / 1000)} must not be negative`;
  if (!release.has('MemoryReservationPolicy') || policy === 'None') return;
  if (policy !== 'TieredReservation')
    yield `option "${policy}" specified for memoryReservationPolicy. Valid options are "None" or "TieredReservation"`;
  else if (release.gates.get('MemoryQoS')?.isOn === false)
    yield `memoryReservationPolicy "${policy}" requires MemoryQoS feature gate to be enabled`;
}

/** The first rule that the settings break, of those that the kubelet checks when it has reached the runtime. */
export function resourceProblem(settings: KubeletConfiguration, size?: MachineSize): string | undefined {
  const [problem] = [...evictionProblems(settings), ...reservationProblems(settings, size)];
  const sysctl = settings.allowedUnsafeSysctls.find((name) => !NAMESPACED_SYSCTL.test(name));
  return (
    problem ??
    (sysctl === undefined ? undefined : `allowedUnsafeSysctls: the sysctl "${sysctl}" is not known to be namespaced`)
  );
}

/** Go's error text. Negative durations, which Go can read, get the general one. */
function durationProblem(text: string): string {
  const read = parseDuration(text);
  return typeof read === 'string' ? read : `time: invalid duration "${text}"`;
}

function* evictionProblems(settings: KubeletConfiguration): Iterable<string> {
  for (const field of ['evictionHard', 'evictionSoft', 'evictionMinimumReclaim'] as const) {
    for (const [signal, value] of Object.entries(settings[field])) {
      if (!SIGNAL.test(signal)) yield `${field}: unsupported eviction signal ${signal}`;
      const isPercentage = /^\d+(?:\.\d+)?%$/.test(value) && Number(value.slice(0, -1)) <= 100;
      if (!isPercentage && !isAmount(value))
        yield `${field}: ${signal} must be a quantity or a percentage up to 100%, not "${value}"`;
    }
  }
  const periods: Amounts = settings.evictionSoftGracePeriod;
  for (const signal of Object.keys(settings.evictionSoft)) {
    const period = periods[signal];
    if (period === undefined)
      yield `evictionSoftGracePeriod: grace period must be specified for the soft eviction threshold ${signal}`;
    else if (Number.isNaN(durationUs(period))) yield `evictionSoftGracePeriod: ${durationProblem(period)}`;
  }
}

function* reservationProblems(settings: KubeletConfiguration, size?: MachineSize): Iterable<string> {
  for (const field of ['kubeReserved', 'systemReserved'] as const) {
    for (const [resource, value] of Object.entries(settings[field])) {
      if (!RESERVABLE.includes(resource)) return yield `${field}: cannot reserve "${resource}" resource`;
      if (!isAmount(value)) return yield `${field}: ${resource} must be a quantity, not "${value}"`;
    }
  }
  for (const resource of ['cpu', 'ephemeral-storage', 'memory'] as const) {
    const capacity = { ...machineResources, ...size }[resource];
    if (milliValue(unreserved(settings, resource, capacity)) < 0)
      yield `kubeReserved and systemReserved reserve more ${resource} than the capacity of ${capacity}`;
  }
}

function isAmount(value: string): boolean {
  return isQuantity(value) && milliValue(value) >= 0;
}

function backOffProblems(fields: Fields, release: Release): readonly string[] {
  const period = fieldAt(fields, 'crashLoopBackOff.maxContainerRestartPeriod');
  if (typeof period !== 'string') return [];
  const name = 'CrashLoopBackOff.MaxContainerRestartPeriod';
  if (!release.has('KubeletCrashLoopBackOffMax'))
    return [`FeatureGate KubeletCrashLoopBackOffMax not enabled, ${name} must not be set`];
  const seconds = durationUs(period) / 1_000_000;
  return seconds >= 1 && seconds <= 300 ? [] : [`${name} (got: ${seconds} seconds) must be set between 1s and 300s`];
}
