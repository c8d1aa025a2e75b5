// Converts a metric between v2 and the form that autoscaling/v1 keeps in an annotation. That form is flat; v2 has
// identifiers and targets.
// Models pkg/apis/autoscaling/v1/conversion.go, the functions for metric sources.
import type { Release } from '../../shared/releases/release.ts';
import type { LabelSelector } from '../../shared/selectors/label-selector.ts';
import type {
  CrossVersionObjectReference,
  Metric,
  MetricIdentifier,
  MetricSpec,
  MetricStatus,
  MetricTarget,
} from './types.ts';

interface SourceV1 {
  readonly name?: string;
  readonly container?: string;
  readonly metricName?: string;
  readonly selector?: LabelSelector;
  readonly metricSelector?: LabelSelector;
  readonly target?: CrossVersionObjectReference;
  readonly targetValue?: string;
  readonly averageValue?: string;
  readonly targetAverageValue?: string;
  readonly targetAverageUtilization?: number;
  readonly currentValue?: string;
  readonly currentAverageValue?: string;
  readonly currentAverageUtilization?: number;
}

export interface MetricV1 {
  readonly type: string;
  readonly object?: SourceV1;
  readonly pods?: SourceV1;
  readonly resource?: SourceV1;
  readonly containerResource?: SourceV1;
  readonly external?: SourceV1;
}

type Word = 'target' | 'current';

/** `word` is the field that holds the values: `target` in a spec, `current` in a status. */
export function metricToV1<W extends Word>(metric: Metric<W>, word: W): MetricV1 {
  const { type, object, pods, resource, containerResource, external } = metric;
  return defined({
    type,
    object: object && objectToV1(object.describedObject, object.metric, object[word], word),
    pods: pods && podsToV1(pods.metric, pods[word], word),
    resource: resource && usageToV1(resource.name, resource[word], word),
    containerResource: containerResource && {
      ...usageToV1(containerResource.name, containerResource[word], word),
      container: containerResource.container,
    },
    external: external && externalToV1(external.metric, external[word], word),
  });
}

function objectToV1(
  target: CrossVersionObjectReference,
  metric: MetricIdentifier,
  amount: MetricTarget,
  word: Word,
): SourceV1 {
  const { value = '0', averageValue } = amount;
  return defined({ target, metricName: metric.name, [`${word}Value`]: value, selector: metric.selector, averageValue });
}

function podsToV1(metric: MetricIdentifier, { averageValue = '0' }: MetricTarget, word: Word): SourceV1 {
  return defined({ metricName: metric.name, [`${word}AverageValue`]: averageValue, selector: metric.selector });
}

function usageToV1(name: string, { averageUtilization, averageValue }: MetricTarget, word: Word): SourceV1 {
  return defined({
    name,
    [`${word}AverageUtilization`]: averageUtilization,
    [`${word}AverageValue`]: valueOrDefault(averageValue, word),
  });
}

function externalToV1(
  { name, selector }: MetricIdentifier,
  { value, averageValue }: MetricTarget,
  word: Word,
): SourceV1 {
  return defined({
    metricName: name,
    metricSelector: selector,
    [`${word}Value`]: valueOrDefault(value, word),
    [`${word}AverageValue`]: averageValue,
  });
}

/** In v1 the value of a status is always present, and the value of a target is optional. */
function valueOrDefault(value: string | undefined, word: Word): string | undefined {
  return word === 'current' ? (value ?? '0') : value;
}

export function metricFromV1(
  { type, object, pods, resource, containerResource, external }: MetricV1,
  release: Release,
): MetricSpec {
  const isUnset =
    object?.averageValue !== undefined && object.targetValue === '0' && release.has('AutoscalerV1OmitsZeroValue');
  return defined({
    type,
    object: object && {
      describedObject: object.target ?? { kind: '', name: '' },
      target: target(
        object.averageValue === undefined ? 'Value' : 'AverageValue',
        isUnset ? undefined : object.targetValue,
        object.averageValue,
      ),
      metric: identifier(object),
    },
    pods: pods && { metric: identifier(pods), target: target('AverageValue', undefined, pods.targetAverageValue) },
    resource: resource && { name: resource.name ?? '', target: usageTarget(resource) },
    containerResource: containerResource && {
      name: containerResource.name ?? '',
      target: usageTarget(containerResource),
      container: containerResource.container ?? '',
    },
    external: external && {
      metric: identifier(external),
      target: target(
        external.targetValue === undefined ? 'AverageValue' : 'Value',
        external.targetValue,
        external.targetAverageValue,
      ),
    },
  });
}

export function metricStatusFromV1({
  type,
  object,
  pods,
  resource,
  containerResource,
  external,
}: MetricV1): MetricStatus {
  return defined({
    type,
    object: object && {
      metric: identifier(object),
      current: current(object.currentValue, object.averageValue),
      describedObject: object.target ?? { kind: '', name: '' },
    },
    pods: pods && { metric: identifier(pods), current: current(undefined, pods.currentAverageValue) },
    resource: resource && { name: resource.name ?? '', current: usageStatus(resource) },
    containerResource: containerResource && {
      name: containerResource.name ?? '',
      current: usageStatus(containerResource),
      container: containerResource.container ?? '',
    },
    external: external && {
      metric: identifier(external),
      current: current(external.currentValue, external.currentAverageValue),
    },
  });
}

function identifier({ metricName = '', selector, metricSelector }: SourceV1): MetricIdentifier {
  return defined({ name: metricName, selector: selector ?? metricSelector });
}

function target(type: string, value: string | undefined, averageValue: string | undefined): MetricTarget {
  return defined({ type, value, averageValue });
}

function current(value: string | undefined, averageValue: string | undefined): MetricTarget {
  return defined({ value, averageValue });
}

function usageTarget({
  targetAverageUtilization: averageUtilization,
  targetAverageValue: averageValue,
}: SourceV1): MetricTarget {
  return defined({
    type: averageUtilization === undefined ? 'AverageValue' : 'Utilization',
    averageValue,
    averageUtilization,
  });
}

function usageStatus({
  currentAverageUtilization: averageUtilization,
  currentAverageValue: averageValue,
}: SourceV1): MetricTarget {
  return defined({ averageValue, averageUtilization });
}

type Defined<T> = { [Key in keyof T as undefined extends T[Key] ? never : Key]: T[Key] } & {
  [Key in keyof T as undefined extends T[Key] ? Key : never]?: Exclude<T[Key], undefined>;
};

/** Removes fields without a value. */
function defined<T extends object>(fields: T): Defined<T> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Defined<T>;
}
