// Reads the command line of a kubelet. Most flags stand for a field of its configuration, and override the file.
// Models cmd/kubelet/app/options/options.go.
import { labelValue, qualifiedName } from '../../../../api/shared/names/names.ts';
import type { Release } from '../../../../api/shared/releases/release.ts';
import { parseIp } from '../../../../base/text/ip.ts';
import { isTrue } from '../../../client/settings/flag-values.ts';
import { type Exit, type Flags, readFlags } from '../../../client/settings/read-flags.ts';
import { settingsIn } from '../../../client/settings/table.ts';
import type { Fields } from '../../component-configuration.ts';
import type { NodeTaint } from '../settings.ts';
import { kubeletFields, kubeletFlags } from './tables.ts';

export interface CommandLine {
  readonly type: 'commandLine';
  readonly flags: Flags;
  /** The fields that the flags set, by their path. */
  readonly overrides: Fields;
  readonly labels: Readonly<Record<string, string>>;
}

/** Other flags have the name of their field, apart from dashes and case. */
const FIELD_OF_FLAG: Readonly<Record<string, string>> = {
  'anonymous-auth': 'authentication.anonymous.enabled',
  'authentication-token-webhook': 'authentication.webhook.enabled',
  'authorization-mode': 'authorization.mode',
  'client-ca-file': 'authentication.x509.clientCAFile',
  'event-qps': 'eventRecordQPS',
  'image-gc-high-threshold': 'imageGCHighThresholdPercent',
  'image-gc-low-threshold': 'imageGCLowThresholdPercent',
  'logging-format': 'logging.format',
  'manifest-url': 'staticPodURL',
  'minimum-image-ttl-duration': 'imageMinimumGCAge',
  'pod-manifest-path': 'staticPodPath',
  'registry-qps': 'registryPullQPS',
};
const LABEL_PREFIXES = ['kubelet.kubernetes.io', 'node.kubernetes.io'];
const OWN_LABELS = [
  ...['arch', 'instance-type', 'os'].map((name) => `beta.kubernetes.io/${name}`),
  ...['region', 'zone'].map((name) => `failure-domain.beta.kubernetes.io/${name}`),
  ...['arch', 'hostname', 'os'].map((name) => `kubernetes.io/${name}`),
  'node.kubernetes.io/instance-type',
  ...['region', 'zone'].map((name) => `topology.kubernetes.io/${name}`),
];

/** Returns the error if the kubelet rejects the line. */
export function readCommandLine(argv: readonly string[], release: Release): CommandLine | Exit | string {
  const flags = readFlags(settingsIn(kubeletFlags, release), argv, release);
  if (flags.type === 'exit')
    return flags.exitCode === 0 ? flags : flags.lines.join('\n').replace('Error: ', 'failed to parse kubelet flag: ');
  const taints = flags.list('register-with-taints')?.map(taintOf);
  const refusals = [
    ...['address', 'healthz-bind-address'].map((name) => [name, addressProblem(flags.text(name))]),
    ...['eviction-hard', 'eviction-soft'].map((name) => [name, pairProblem(flags.list(name), '<', 'string')]),
    ['feature-gates', pairProblem(flags.list('feature-gates'), '=', 'bool')],
    ['register-with-taints', taints?.find((taint) => typeof taint === 'string')],
  ];
  const [name = '', why] = refusals.find(([, problem]) => problem !== undefined) ?? [];
  if (why !== undefined)
    return `failed to parse kubelet flag: invalid argument "${flags.text(name)}" for "--${name}" flag: ${why}`;
  if (flags.operands.length > 0) return `unknown command ${flags.operands[0]}`;
  const labels = pairsOf(flags, 'node-labels');
  const problem = labelsProblem(labels);
  if (problem !== undefined) return `failed to validate kubelet flags: ${problem}`;
  return {
    type: 'commandLine',
    flags,
    labels,
    overrides: { ...overridesOf(flags), ...(taints && { registerWithTaints: taints }) },
  };
}

function overridesOf(flags: Flags): Fields {
  const byLetters = new Map([...kubeletFields.settings().keys()].map((field) => [field.toLowerCase(), field]));
  const overrides: Record<string, unknown> = {};
  for (const { name, type } of kubeletFlags.settings().values()) {
    const field = FIELD_OF_FLAG[name] ?? byLetters.get(name.replaceAll('-', ''));
    if (field === undefined || flags.text(name) === undefined) continue;
    if (name === 'feature-gates')
      overrides[field] = Object.fromEntries(
        Object.entries(pairsOf(flags, name)).map(([gate, value]) => [gate, isTrue(value)]),
      );
    else if (type === 'map') overrides[field] = pairsOf(flags, name);
    else if (type === 'strings') overrides[field] = flags.list(name);
    else
      overrides[field] =
        type === 'bool' ? flags.bool(name) : type.startsWith('int') ? flags.number(name) : flags.text(name);
  }
  return overrides;
}

/** `a=1,b=2`. Thresholds of evictions have `<` instead. */
function pairsOf(flags: Flags, name: string): Readonly<Record<string, string>> {
  const split = (pair: string): readonly string[] => /^([^=<]*)[=<]?(.*)$/s.exec(pair)?.slice(1) ?? [];
  return Object.fromEntries(
    (flags.list(name) ?? []).map((pair) => split(pair).map((part) => part.trim()) as [string, string]),
  );
}

function pairProblem(pairs: readonly string[] | undefined, sign: string, type: string): string | undefined {
  return pairs?.some((pair) => !pair.includes(sign)) === true
    ? `malformed pair, expect string${sign}${type}`
    : undefined;
}

function addressProblem(text: string | undefined): string | undefined {
  return text === undefined || text === '' || parseIp(text) !== undefined
    ? undefined
    : `"${text}" is not a valid IP address`;
}

/** Models parseTaint of pkg/util/taints. */
function taintOf(spec: string): NodeTaint | string {
  const [pair = '', effect, ...more] = spec.split(':');
  if (more.length > 0) return `invalid taint spec: ${spec}`;
  if (effect !== undefined && !/^(?:NoSchedule|PreferNoSchedule|NoExecute)$/.test(effect))
    return `invalid taint effect: ${effect}, unsupported taint effect`;
  const [key = '', value = ''] = effect === undefined ? [pair] : pair.split('=');
  const errors = [...labelValue(value), ...qualifiedName(key)];
  if (errors.length > 0) return `invalid taint spec: ${spec}, ${errors.join('; ')}`;
  return effect === undefined
    ? `invalid taint spec: ${spec}`
    : { key, ...(value !== '' && { value }), effect: effect as NodeTaint['effect'] };
}

function labelsProblem(labels: Readonly<Record<string, string>>): string | undefined {
  const isIn = (key: string, domain: string): boolean =>
    key.includes('/') && `.${key.split('/')[0]}`.endsWith(`.${domain}`);
  const reserved = Object.keys(labels).filter(
    (key) =>
      (isIn(key, 'kubernetes.io') || isIn(key, 'k8s.io')) &&
      !OWN_LABELS.includes(key) &&
      !LABEL_PREFIXES.some((each) => isIn(key, each)),
  );
  if (reserved.length > 0) {
    const rule = `must begin with an allowed prefix (${LABEL_PREFIXES.join(', ')}) or be in the specifically allowed set (${OWN_LABELS.join(', ')})`;
    return `unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [${reserved.sort().join(' ')}]\n--node-labels in the 'kubernetes.io' namespace ${rule}`;
  }
  const invalid = Object.entries(labels)
    .flatMap(([key, value]) => [[key, qualifiedName(key)] as const, [value, labelValue(value)] as const])
    .filter(([, errors]) => errors.length > 0);
  return invalid.length === 0
    ? undefined
    : `invalid node labels: ${invalid.map(([text, errors]) => `'${text}' - ${errors.join(', ')}`).join('; ')}`;
}
