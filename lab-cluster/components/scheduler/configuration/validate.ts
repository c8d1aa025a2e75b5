// Checks the values of a KubeSchedulerConfiguration. Models pkg/scheduler/apis/config/validation.
import {
  duplicate,
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  required,
} from '../../../api/shared/errors/field-errors.ts';
import { qualifiedName } from '../../../api/shared/names/names.ts';
import type { InterPodAffinityArgs } from '../plugins/inter-pod-affinity.ts';
import type { NodeAffinityArgs } from '../plugins/node-affinity.ts';
import type { NodeResourcesFitArgs } from '../plugins/node-resources-fit.ts';
import type { PodTopologySpreadArgs } from '../plugins/pod-topology-spread.ts';
import type { PluginConfig, ProfileConfiguration, SchedulerConfiguration } from './types.ts';

type Errors = FieldError[];

export function validateConfiguration(configuration: SchedulerConfiguration): readonly FieldError[] {
  const {
    parallelism = 16,
    percentageOfNodesToScore,
    podInitialBackoffSeconds = 1,
    podMaxBackoffSeconds = 10,
  } = configuration;
  const errors: Errors = [];
  if (parallelism <= 0)
    errors.push(invalid('parallelism', parallelism, 'should be an integer value greater than zero'));
  const profiles = configuration.profiles ?? [];
  const seen = new Set<string>();
  for (const [index, profile] of profiles.entries()) {
    const at = `profiles[${index}]`;
    const { schedulerName = '' } = profile;
    // A single profile has a default name.
    if (schedulerName === '' && (profiles.length > 1 || profile.schedulerName === ''))
      errors.push(required(`${at}.schedulerName`));
    checkShare(errors, `${at}.percentageOfNodesToScore`, profile.percentageOfNodesToScore);
    checkPluginConfig(errors, at, profile.pluginConfig ?? []);
    // The real message shows the path of the other field, which is an empty object in JSON.
    if (seen.has(schedulerName)) errors.push(duplicate(`${at}.schedulerName`, {}));
    seen.add(schedulerName);
  }
  checkQueueSort(errors, profiles);
  checkShare(errors, 'percentageOfNodesToScore', percentageOfNodesToScore);
  if (podInitialBackoffSeconds <= 0)
    errors.push(invalid('podInitialBackoffSeconds', podInitialBackoffSeconds, 'must be greater than 0'));
  if (podMaxBackoffSeconds < podInitialBackoffSeconds)
    errors.push(
      invalid(
        'podMaxBackoffSeconds',
        podMaxBackoffSeconds,
        'must be greater than or equal to PodInitialBackoffSeconds',
      ),
    );
  return errors;
}

function checkShare(errors: Errors, field: string, share: number | undefined): void {
  if (share !== undefined && (share < 0 || share > 100))
    errors.push(invalid(field, share, 'not in valid range [0-100]'));
}

/** All profiles share one queue. */
function checkQueueSort(errors: Errors, profiles: readonly ProfileConfiguration[]): void {
  const shown = ({ plugins }: ProfileConfiguration): object => {
    const list = (plugged: readonly { readonly name: string; readonly weight?: number }[] | undefined): unknown =>
      plugged === undefined || plugged.length === 0
        ? null
        : plugged.map(({ name, weight = 0 }) => ({ Name: name, Weight: weight }));
    return { Enabled: list(plugins?.queueSort?.enabled), Disabled: list(plugins?.queueSort?.disabled) };
  };
  const [first, ...others] = profiles.map(shown);
  for (const [index, other] of others.entries()) {
    if (JSON.stringify(other) !== JSON.stringify(first))
      errors.push(invalid(`profiles[${index + 1}].plugins.queueSort`, other, 'must be the same for all profiles'));
  }
}

function checkPluginConfig(errors: Errors, at: string, configs: readonly PluginConfig[]): void {
  const seen = new Set<string>();
  for (const [index, { name, args = {} }] of configs.entries()) {
    const field = `${at}.pluginConfig[${index}]`;
    if (seen.has(name)) errors.push(duplicate(field, name));
    seen.add(name);
    if (name === 'InterPodAffinity') checkAffinityWeight(errors, `${field}.args`, args);
    if (name === 'NodeAffinity') checkAddedAffinity(errors, `${field}.args.addedAffinity`, args);
    if (name === 'PodTopologySpread') checkConstraints(errors, `${field}.args`, args);
  }
}

function checkAffinityWeight(
  errors: Errors,
  at: string,
  { hardPodAffinityWeight: weight = 1 }: InterPodAffinityArgs,
): void {
  if (weight < 0 || weight > 100)
    errors.push(invalid(`${at}.hardPodAffinityWeight`, weight, 'not in valid range [0, 100]'));
}

const OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt'];

function checkAddedAffinity(errors: Errors, at: string, { addedAffinity }: NodeAffinityArgs): void {
  const {
    requiredDuringSchedulingIgnoredDuringExecution: needed,
    preferredDuringSchedulingIgnoredDuringExecution: preferred = [],
  } = addedAffinity ?? {};
  const terms = [
    ...(needed?.nodeSelectorTerms ?? []).map(
      (term, index) =>
        [`${at}.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[${index}]`, term] as const,
    ),
    ...preferred.map(
      ({ preference }, index) =>
        [`${at}.preferredDuringSchedulingIgnoredDuringExecution[${index}].preference`, preference] as const,
    ),
  ];
  for (const [field, { matchExpressions = [] }] of terms) {
    for (const [index, { operator }] of matchExpressions.entries())
      if (!OPERATORS.includes(operator))
        errors.push(notSupported(`${field}.matchExpressions[${index}].operator`, operator, OPERATORS));
  }
}

const ACTIONS = ['DoNotSchedule', 'ScheduleAnyway'];

function checkConstraints(
  errors: Errors,
  at: string,
  { defaultingType = 'System', defaultConstraints = [] }: PodTopologySpreadArgs,
): void {
  const types = ['System', 'List'];
  if (!types.includes(defaultingType)) errors.push(notSupported(`${at}.defaultingType`, defaultingType, types));
  if (defaultingType === 'System' && defaultConstraints.length > 0)
    errors.push(invalid(`${at}.defaultingType`, defaultingType, 'when .defaultConstraints are not empty'));
  const seen = new Set<string>();
  for (const [index, { maxSkew, topologyKey, whenUnsatisfiable, labelSelector }] of defaultConstraints.entries()) {
    const field = `${at}.defaultConstraints[${index}]`;
    if (!(maxSkew > 0)) errors.push(invalid(`${field}.maxSkew`, maxSkew, 'not in valid range (0, inf)'));
    if (!topologyKey) errors.push(required(`${field}.topologyKey`, 'can not be empty'));
    else
      for (const problem of qualifiedName(topologyKey))
        errors.push(invalid(`${field}.topologyKey`, topologyKey, problem));
    if (!whenUnsatisfiable) errors.push(required(`${field}.whenUnsatisfiable`, 'can not be empty'));
    else if (!ACTIONS.includes(whenUnsatisfiable))
      errors.push(notSupported(`${field}.whenUnsatisfiable`, whenUnsatisfiable, ACTIONS));
    if (labelSelector !== undefined)
      errors.push(
        forbidden(`${field}.labelSelector`, 'constraint must not define a selector, as they deduced for each pod'),
      );
    const key = `{${topologyKey}, ${whenUnsatisfiable}}`;
    if (seen.has(key)) errors.push(duplicate(field, key));
    seen.add(key);
  }
}

const STRATEGIES = ['LeastAllocated', 'MostAllocated', 'RequestedToCapacityRatio'];

/** The plugin itself checks these settings when it starts. */
export function validateFitArgs({
  ignoredResources = [],
  ignoredResourceGroups = [],
  scoringStrategy = {},
}: NodeResourcesFitArgs): readonly FieldError[] {
  const errors: Errors = [];
  for (const [index, name] of ignoredResources.entries())
    for (const problem of qualifiedName(name)) errors.push(invalid(`ignoredResources[${index}]`, name, problem));
  for (const [index, group] of ignoredResourceGroups.entries()) {
    const field = `ignoredResourceGroups[${index}]`;
    if (group.includes('/')) errors.push(invalid(field, group, "resource group name can't contain '/'"));
    for (const problem of qualifiedName(group)) errors.push(invalid(field, group, problem));
  }
  const { type = 'LeastAllocated', resources = [], requestedToCapacityRatio } = scoringStrategy;
  if (!STRATEGIES.includes(type)) errors.push(notSupported('scoringStrategy.type', type, STRATEGIES.toSorted()));
  for (const [index, { name, weight = 1 }] of resources.entries()) {
    const range = `resource weight of ${name} not in valid range (0, 100]`;
    if (weight < 0 || weight > 100) errors.push(invalid(`scoringStrategy.resources[${index}].weight`, weight, range));
  }
  if (type === 'RequestedToCapacityRatio') checkCurve(errors, requestedToCapacityRatio?.shape ?? []);
  return errors;
}

function checkCurve(errors: Errors, shape: readonly { readonly utilization: number; readonly score: number }[]): void {
  const at = 'scoringStrategy.shape';
  if (shape.length === 0) errors.push(required(at, 'at least one point must be specified'));
  const falling = shape.findIndex(
    ({ utilization }, index) => utilization <= (shape[index - 1]?.utilization ?? -Infinity),
  );
  if (falling > 0)
    errors.push(
      invalid(
        `${at}[${falling}].utilization`,
        shape[falling]?.utilization,
        'values must be sorted in increasing order',
      ),
    );
  for (const [index, { utilization, score }] of shape.entries()) {
    if (utilization < 0 || utilization > 100)
      errors.push(invalid(`${at}[${index}].utilization`, utilization, 'not in valid range [0, 100]'));
    if (score < 0 || score > 10) errors.push(invalid(`${at}[${index}].score`, score, 'not in valid range [0, 10]'));
  }
}
