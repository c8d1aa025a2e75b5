// Reads a KubeSchedulerConfiguration: the profiles of a scheduler, and how long pods wait after a failure.
// Models cmd/kube-scheduler/app/options/configfile.go and pkg/scheduler/profile.
// Simplified: extenders, and settings of plugins that the lab's plugins do not have, are checked but change nothing.
import { printFieldErrors } from '../../../api/shared/errors/field-errors.ts';
import { type Release, BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import type { SchedulerPlugin } from '../framework.ts';
import { type BackOffTimes, defaultBackOff } from '../queue.ts';
import { defaultProfile, type Profile } from '../profile.ts';
import { createPlugins } from '../registry.ts';
import { choosePlugins, type PluginsByPoint } from './plugin-sets.ts';
import { isStruct, shapeOf } from './shape.ts';
import type { AnyArgs, PluginConfig, ProfileConfiguration, SchedulerConfiguration } from './types.ts';
import { validateConfiguration, validateFitArgs } from './validate.ts';

export interface Settings {
  readonly profiles: readonly Profile[];
  readonly backOff: BackOffTimes;
}

export const defaultSettings: Settings = { profiles: [defaultProfile], backOff: defaultBackOff };

const API_VERSION = 'kubescheduler.config.k8s.io/v1';
const KIND = 'KubeSchedulerConfiguration';

/** Returns the error with which the real scheduler ends, if there is one. */
export function readConfiguration(text: string, release = BASE_RELEASE): Settings | string {
  const decoded = decode(text);
  if (typeof decoded === 'string') return decoded;
  const errors = validateConfiguration(decoded);
  if (errors.length > 0) return printFieldErrors(errors);
  const profiles: Profile[] = [];
  const { percentageOfNodesToScore, podInitialBackoffSeconds = 1, podMaxBackoffSeconds = 10 } = decoded;
  for (const given of decoded.profiles ?? [{}]) {
    if (crashes(given)) return 'panic: runtime error: invalid memory address or nil pointer dereference';
    const profile = profileOf(given, percentageOfNodesToScore, release);
    const { schedulerName = defaultProfile.schedulerName } = given;
    if (typeof profile === 'string')
      return `initializing profiles: creating profile for scheduler name ${schedulerName}: ${profile}`;
    profiles.push(profile);
  }
  return {
    profiles,
    backOff: { firstUs: podInitialBackoffSeconds * 1_000_000, maxUs: podMaxBackoffSeconds * 1_000_000 },
  };
}

function decode(text: string): SchedulerConfiguration | string {
  const read = readYaml(text);
  if (!read.ok)
    return `yaml: ${read.line === undefined || read.line === 0 ? '' : `line ${read.line + 1}: `}${read.problem}`;
  const value = read.value ?? {};
  if (typeof value !== 'object' || Array.isArray(value)) {
    const type = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
    return `couldn't get version/kind; json parse error: json: cannot unmarshal ${type} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`;
  }
  const { apiVersion, kind } = value as Partial<SchedulerConfiguration>;
  if (!kind) return `Object 'Kind' is missing in '${text}'`;
  if (!apiVersion) return `Object 'apiVersion' is missing in '${text}'`;
  if (apiVersion !== API_VERSION || kind !== KIND)
    return `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/scheduler/apis/config/scheme/scheme.go:29"`;
  const { unknown, mismatch } = shapeOf(KIND, value);
  if (mismatch !== undefined) return mismatch;
  const repeated = read.duplicates.length === 0 ? [] : [`yaml: unmarshal errors:\n${read.duplicates.join('\n')}`];
  const problems = [...repeated, ...unknown.toSorted().map(unknownField)];
  if (problems.length > 0) return `strict decoding error: ${problems.join(', ')}`;
  const configuration = value as SchedulerConfiguration;
  return argsProblem(configuration) ?? configuration;
}

function unknownField(path: string): string {
  return `unknown field "${path}"`;
}

/** The settings of plugins have their own types. Those of unknown plugins are not checked. */
function argsProblem({ profiles = [] }: SchedulerConfiguration): string | undefined {
  for (const [index, { pluginConfig = [] }] of profiles.entries()) {
    for (const [place, { name, args }] of pluginConfig.entries()) {
      const type = `${name}Args`;
      if (args === undefined || !isStruct(type)) continue;
      const where = `decoding .profiles[${index}].pluginConfig[${place}]:`;
      const {
        apiVersion: _,
        kind = type,
        ...own
      } = args as AnyArgs & { readonly apiVersion?: string; readonly kind?: string };
      const group = 'kubescheduler.config.k8s.io';
      if (kind !== type)
        return `${where} args for plugin ${name} were not of type ${type}.${group}, got ${kind}.${group}`;
      const { unknown, mismatch } = shapeOf(type, own);
      const plugin = `decoding args for plugin ${name}:`;
      if (mismatch !== undefined) return `${where} ${plugin} ${mismatch}`;
      const strict = 'strict decoding error:';
      if (unknown.length > 0)
        return `${strict} ${where} ${strict} ${plugin} ${strict} ${unknown.toSorted().map(unknownField).join(', ')}`;
    }
  }
  return undefined;
}

/** The real scheduler does not check whether this curve exists. */
function crashes({ pluginConfig = [] }: ProfileConfiguration): boolean {
  const strategy = pluginConfig.find(({ name }) => name === 'NodeResourcesFit')?.args?.scoringStrategy;
  return strategy?.type === 'RequestedToCapacityRatio' && strategy.requestedToCapacityRatio === undefined;
}

function profileOf(given: ProfileConfiguration, share: number | undefined, release: Release): Profile | string {
  const {
    schedulerName = defaultProfile.schedulerName,
    plugins = {},
    pluginConfig = [],
    percentageOfNodesToScore = share,
  } = given;
  const argsOf = (plugin: string): PluginConfig['args'] => pluginConfig.find(({ name }) => name === plugin)?.args ?? {};
  const fit = argsOf('NodeResourcesFit');
  const problems = validateFitArgs(fit ?? {});
  if (problems.length > 0) return `initializing plugin "NodeResourcesFit": ${printFieldErrors(problems)}`;
  const chosen = choosePlugins(schedulerName, plugins, release);
  if (typeof chosen === 'string') return chosen;
  const args = ['InterPodAffinity', 'NodeAffinity', 'NodeResourcesFit', 'PodTopologySpread'].map(
    (name) => [name, argsOf(name)] as const,
  );
  return {
    schedulerName,
    plugins: arrange(createPlugins(Object.fromEntries(args)), chosen),
    preempts: chosen.get('postFilter')?.has('DefaultPreemption') ?? false,
    // 0 stands for a share that falls with the size of the cluster.
    ...(percentageOfNodesToScore ? { percentageOfNodesToScore } : {}),
  };
}

/** Simplified: a plugin prepares itself (PreFilter, PreScore) exactly if it filters or scores. */
function arrange(all: readonly SchedulerPlugin[], chosen: PluginsByPoint): readonly SchedulerPlugin[] {
  const filters = [...(chosen.get('filter')?.keys() ?? [])];
  const scores = chosen.get('score') ?? new Map<string, number>();
  const names = new Set([...filters, ...scores.keys()]);
  return [...names].flatMap((name) => {
    const plugin = all.find((each) => each.name === name);
    if (plugin === undefined) return [];
    const { filter, beforeFilter, score, beforeScore, normalize, weight: _, ...rest } = plugin;
    const filtering = filters.includes(name)
      ? { ...(filter && { filter }), ...(beforeFilter && { beforeFilter }) }
      : {};
    const weight = scores.get(name);
    const scoring =
      weight === undefined || score === undefined
        ? {}
        : { score, weight, ...(beforeScore && { beforeScore }), ...(normalize && { normalize }) };
    return { ...rest, ...filtering, ...scoring };
  });
}
