// Applies the defaults and bounds of a LimitRange to pods and claims. Models plugin/pkg/admission/limitranger.
import type { KubeObject } from '../../shared/object/object.ts';
import { writable } from '../../shared/object/writable.ts';
import { compareQuantities, milliValue } from '../../shared/quantities/quantity.ts';
import type { ResourceList, ResourceRequirements } from '../../shared/quantities/resource-list.ts';
import { containerAmounts } from '../pod/pod-amounts.ts';
import type { Container } from '../pod/spec/container.ts';
import type { PodSpec } from '../pod/spec/pod-spec.ts';
import type { Pod } from '../pod/types.ts';
import type { LimitRange, LimitRangeItem } from './kind.ts';

const ANNOTATION = 'kubernetes.io/limit-ranger';

interface Claim extends KubeObject {
  readonly spec: { readonly resources?: ResourceRequirements };
}

/** Changes the pod and its containers. */
export function setLimitDefaults(pod: Pod, range: LimitRange): void {
  const requests: Record<string, string> = {};
  const limits: Record<string, string> = {};
  for (const item of range.spec.limits ?? []) {
    if (item.type !== 'Container') continue;
    Object.assign(requests, item.defaultRequest);
    Object.assign(limits, item.default);
  }
  const notes = [
    ...pod.spec.containers.flatMap((container) => completeContainer(container, 'container', requests, limits)),
    ...(pod.spec.initContainers ?? []).flatMap((container) =>
      completeContainer(container, 'init container', requests, limits),
    ),
  ];
  if (notes.length === 0) return;
  const { metadata } = writable(pod);
  metadata.annotations = { ...metadata.annotations, [ANNOTATION]: `LimitRanger plugin set: ${notes.join('; ')}` };
}

function completeContainer(
  container: Container,
  what: string,
  requests: ResourceList,
  limits: ResourceList,
): readonly string[] {
  const notes: string[] = [];
  const resources: ResourceRequirements = container.resources ?? {};
  const missing = (defaults: ResourceList, own: ResourceList | undefined): readonly string[] =>
    Object.keys(defaults).filter((name) => own?.[name] === undefined);
  const missingRequests = missing(requests, resources.requests);
  const missingLimits = missing(limits, resources.limits);
  if (missingRequests.length === 0 && missingLimits.length === 0) return notes;
  if (missingRequests.length > 0)
    notes.push(`${[...missingRequests].sort().join(', ')} request for ${what} ${container.name}`);
  if (missingLimits.length > 0)
    notes.push(`${[...missingLimits].sort().join(', ')} limit for ${what} ${container.name}`);
  writable(container).resources = {
    ...resources,
    ...(missingLimits.length > 0 ? { limits: { ...limits, ...resources.limits } } : {}),
    ...(missingRequests.length > 0 ? { requests: { ...requests, ...resources.requests } } : {}),
  } as ReturnType<typeof writable<ResourceRequirements>>;
  return notes;
}

export function checkPodLimits(problems: string[], item: LimitRangeItem, { spec }: Pod): void {
  if (item.type === 'Container') {
    for (const { resources = {} } of [...spec.containers, ...(spec.initContainers ?? [])])
      checkAmounts(problems, item, resources);
  } else if (item.type === 'Pod') {
    checkAmounts(problems, item, { requests: wholePod(spec, 'requests'), limits: wholePod(spec, 'limits') });
  }
}

/**
 * Requests and limits of the whole pod replace the sums of its containers for cpu and memory. The runtime's overhead
 * does not count.
 */
function wholePod(spec: PodSpec, which: 'requests' | 'limits'): ResourceList {
  const whole = Object.entries(spec.resources?.[which] ?? {}).filter(([name]) => name === 'cpu' || name === 'memory');
  return { ...containerAmounts(spec, which), ...Object.fromEntries(whole) };
}

interface Bound {
  readonly field: 'min' | 'max';
  readonly word: string;
  /** The first of these must be set, and none of them may exceed the bound. */
  readonly checked: readonly ('request' | 'limit')[];
  readonly sign: 1 | -1;
}

const BOUNDS: readonly Bound[] = [
  { field: 'min', word: 'minimum', checked: ['request', 'limit'], sign: -1 },
  { field: 'max', word: 'maximum', checked: ['limit', 'request'], sign: 1 },
];
/** Only a claim's requests are checked, not its limits. */
const CLAIM_BOUNDS = BOUNDS.map((bound): Bound => ({ ...bound, checked: ['request'] }));

function checkAmounts(
  problems: string[],
  item: LimitRangeItem,
  { requests = {}, limits = {} }: ResourceRequirements,
): void {
  for (const bound of BOUNDS) checkBound(problems, item, bound, { requests, limits });
  for (const name of Object.keys(item.maxLimitRequestRatio ?? {}).sort())
    checkRatio(problems, item.type, name, item.maxLimitRequestRatio?.[name] ?? '0', requests[name], limits[name]);
}

export function checkClaimLimits(problems: string[], item: LimitRangeItem, { spec }: Claim): void {
  const requests = spec.resources?.requests ?? {};
  for (const bound of CLAIM_BOUNDS) checkBound(problems, item, bound, { requests, limits: {} });
}

interface Amounts {
  readonly requests: ResourceList;
  readonly limits: ResourceList;
}

function checkBound(problems: string[], item: LimitRangeItem, bound: Bound, { requests, limits }: Amounts): void {
  for (const [name, amount = '0'] of Object.entries(item[bound.field] ?? {}).sort(([one], [other]) =>
    one < other ? -1 : 1,
  )) {
    const head = `${bound.word} ${name} usage per ${item.type} is ${amount}`;
    for (const what of bound.checked) {
      const own = what === 'request' ? requests[name] : limits[name];
      const problem = own === undefined ? lacking(bound, what) : beyond(bound, what, own, amount);
      if (problem === undefined) continue;
      problems.push(head + problem);
      break;
    }
  }
}

function lacking({ checked }: Bound, what: string): string | undefined {
  return what === checked[0] ? `.  No ${what} is specified` : undefined;
}

function beyond({ sign }: Bound, what: string, own: string, amount: string): string | undefined {
  return compareQuantities(own, amount) * sign > 0 ? `, but ${what} is ${own}` : undefined;
}

function checkRatio(
  problems: string[],
  type: string,
  name: string,
  bound: string,
  request: string | undefined,
  limit: string | undefined,
): void {
  const head = `${name} max limit to request ratio per ${type} is ${bound}`;
  if (milliValue(request) === 0) problems.push(`${head}, but no request is specified or request is 0`);
  else if (milliValue(limit) === 0) problems.push(`${head}, but no limit is specified or limit is 0`);
  else {
    const ratio = milliValue(limit) / milliValue(request);
    if (ratio * 1000 > milliValue(bound)) problems.push(`${head}, but provided ratio is ${ratio.toFixed(6)}`);
  }
}
