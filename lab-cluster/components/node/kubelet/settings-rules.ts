// Checks a KubeletConfiguration. Models pkg/kubelet/apis/config/validation and ParseThresholdConfig of pkg/kubelet/eviction/helpers.go.
import { isQuantity, milliValue } from '../../../api/shared/quantities/quantity.ts';
import { parseDuration } from '../../../base/text/duration.ts';
import { type Amounts, defaultSettings, durationUs, type KubeletConfiguration, machineResources, unreserved } from './settings.ts';

type Field = keyof KubeletConfiguration;

const SIGNAL = /^(?:(?:memory|allocatableMemory|pid)\.available|(?:node|image|container)fs\.(?:available|inodesFree))$/;
const RESERVABLE: readonly string[] = [...Object.keys(machineResources), 'pid'];
const COUNTS = ['maxPods', 'podsPerCore', 'nodeLeaseDurationSeconds'] as const;
const PERCENTAGES = ['imageGCHighThresholdPercent', 'imageGCLowThresholdPercent'] as const;
/** The kernel has these settings once for each namespace. */
const NAMESPACED_SYSCTL = /^(?:net[./]|fs[./]mqueue[./]|kernel[./](?:shm|msg|sem))/;

/** The error if a value has not the type of its field. */
export function decodingProblem(name: Field, value: unknown): string | undefined {
  const wanted = goTypeOf(name);
  if (!hasType(value, wanted)) {
    const found = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
    return `json: cannot unmarshal ${found} into Go struct field KubeletConfiguration.${name} of type ${wanted}`;
  }
  const example = defaultSettings[name];
  const isDuration = typeof example === 'string' && durationUs(example) > 0;
  return isDuration && Number.isNaN(durationUs(value as string)) ? `${name}: ${durationProblem(value as string)}` : undefined;
}

/** Go's error text. Negative durations, which Go can read, get the general one. */
function durationProblem(text: string): string {
  const read = parseDuration(text);
  return typeof read === 'string' ? read : `time: invalid duration "${text}"`;
}

function goTypeOf(name: Field): string {
  const example = defaultSettings[name];
  if (name === 'staticPodURLHeader') return 'map[string][]string';
  if (typeof example === 'object') return Array.isArray(example) ? '[]string' : 'map[string]string';
  return typeof example === 'number' ? 'int32' : typeof example === 'boolean' ? 'bool' : 'string';
}

function hasType(value: unknown, type: string): boolean {
  const [, collection, inner = ''] = /^(\[\]|map\[string\])(.+)$/.exec(type) ?? [];
  if (collection !== undefined) {
    if (typeof value !== 'object' || value === null || Array.isArray(value) !== (collection === '[]')) return false;
    return Object.values(value).every((each) => hasType(each, inner));
  }
  if (type === 'int32') return Number.isInteger(value) && Math.abs(value as number) < 2 ** 31;
  return typeof value === (type === 'bool' ? 'boolean' : 'string');
}

/** The first rule that the settings break. */
export function settingsProblem(settings: KubeletConfiguration): string | undefined {
  const [problem] = [...numberProblems(settings), ...evictionProblems(settings), ...reservationProblems(settings)];
  const sysctl = settings.allowedUnsafeSysctls.find((name) => !NAMESPACED_SYSCTL.test(name));
  return problem ?? (sysctl === undefined ? undefined : `allowedUnsafeSysctls: the sysctl "${sysctl}" is not known to be namespaced`);
}

function* numberProblems(settings: KubeletConfiguration): Iterable<string> {
  for (const name of COUNTS) if (settings[name] < 0) yield `${name} ${settings[name]} must not be a negative number`;
  for (const name of PERCENTAGES)
    if (settings[name] < 0 || settings[name] > 100) yield `${name} ${settings[name]} must be between 0 and 100, inclusive`;
  const { imageGCHighThresholdPercent: high, imageGCLowThresholdPercent: low } = settings;
  if (low >= high) yield `imageGCLowThresholdPercent ${low} must be less than imageGCHighThresholdPercent ${high}`;
}

function* evictionProblems(settings: KubeletConfiguration): Iterable<string> {
  for (const field of ['evictionHard', 'evictionSoft', 'evictionMinimumReclaim'] as const) {
    for (const [signal, value] of Object.entries(settings[field])) {
      if (!SIGNAL.test(signal)) yield `${field}: unsupported eviction signal ${signal}`;
      const isPercentage = /^\d+(?:\.\d+)?%$/.test(value) && Number(value.slice(0, -1)) <= 100;
      if (!isPercentage && !isAmount(value)) yield `${field}: ${signal} must be a quantity or a percentage up to 100%, not "${value}"`;
    }
  }
  const periods: Amounts = settings.evictionSoftGracePeriod;
  for (const signal of Object.keys(settings.evictionSoft)) {
    const period = periods[signal];
    if (period === undefined) yield `evictionSoftGracePeriod: grace period must be specified for the soft eviction threshold ${signal}`;
    else if (Number.isNaN(durationUs(period))) yield `evictionSoftGracePeriod: ${durationProblem(period)}`;
  }
}

function* reservationProblems(settings: KubeletConfiguration): Iterable<string> {
  for (const field of ['kubeReserved', 'systemReserved'] as const) {
    for (const [resource, value] of Object.entries(settings[field])) {
      if (!RESERVABLE.includes(resource)) return yield `${field}: cannot reserve "${resource}" resource`;
      if (!isAmount(value)) return yield `${field}: ${resource} must be a quantity, not "${value}"`;
    }
  }
  for (const resource of ['cpu', 'ephemeral-storage', 'memory'] as const) {
    if (milliValue(unreserved(settings, resource)) < 0)
      yield `kubeReserved and systemReserved reserve more ${resource} than the capacity of ${machineResources[resource]}`;
  }
}

function isAmount(value: string): boolean {
  return isQuantity(value) && milliValue(value) >= 0;
}
