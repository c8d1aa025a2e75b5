// Finds the workloads behind a selector. If it matches none, this finds the workload that the user probably meant.
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { LabelSelector } from '../../api/shared/selectors/label-selector.ts';
import { type Labels, selectorText } from '../../api/shared/selectors/selector.ts';
import { safe } from '../../base/text/repair-harm.ts';
import { isMap } from '../../clients/kubectl/values.ts';
import { activityOf } from './activity.ts';
import type { Repair } from './model-types.ts';
import { likenessOf, NameIndex, stemOf } from './near-miss.ts';
import { grouped, isInNamespace, kindKeyOf, type Surroundings } from './surroundings.ts';
import { kindsWithPods, type Workload, workloadOf } from './workload.ts';

export interface Selection {
  /** The objects that the user wrote. */
  readonly owners: readonly KubeObject[];
  /**
   * One for each sort of pod that runs or will run: a pod of each controller, or the template of a workload without
   * pods.
   */
  readonly samples: readonly Workload[];
}

export interface NearWorkload {
  readonly workload: Workload;
  /** The labels that differ are mistyped. Otherwise the names of the two objects are the main sign. */
  readonly isTypo: boolean;
  /** The keys of the selector that do not match. */
  readonly differing: readonly string[];
}

/** Controllers add these labels to pods, so templates lack them. */
const ADDED_LABEL =
  /^(?:statefulset\.kubernetes\.io\/pod-name|apps\.kubernetes\.io\/pod-index|(?:batch\.kubernetes\.io\/)?job-name|controller-revision-hash|(?:rollouts-)?pod-template-hash)$/;
/** Programs set such labels on their own pods, or the user switches them between releases. */
const CHANGING_LABEL = /role|leader|active|primary|master|version|track|color|slot/i;
/** The Prometheus Operator runs pods for these, even if their spec is empty. */
const ALWAYS_HAS_PODS = /^(?:Prometheus|PrometheusAgent|Alertmanager|ThanosRuler)\.monitoring\.coreos\.com$/;
/** How many workloads each sign of a near miss contributes. */
const MAX_CANDIDATES = 8;

export function selectionOf(namespace: string | undefined, selector: LabelSelector, around: Surroundings): Selection {
  const known = around.index(knownSelections);
  const key = `${namespace}/${selectorText(selector)}`;
  const selection = known.get(key) ?? select(namespace, selector, around);
  known.set(key, selection);
  return selection;
}

/** Why pods with these labels may exist, although no object shows them. */
export function unseenPods({ metadata }: KubeObject, selector: Labels, around: Surroundings): string | undefined {
  const added = Object.keys(selector).find((key) => ADDED_LABEL.test(key));
  if (added !== undefined && around.scope === 'files') return `a controller gives pods the label ${added}`;
  const makers = around.index(customMakers);
  const maker = Object.values(selector)
    .flatMap((value) => makers.get(value)?.slice(0, MAX_CANDIDATES) ?? [])
    .find((object) => isInNamespace(object, metadata.namespace));
  return maker && `the operator of ${maker.kind} ${maker.metadata.name} may create its pods`;
}

/** The most probable one comes first. */
export function nearWorkloads(user: KubeObject, selector: Labels, around: Surroundings): readonly NearWorkload[] {
  const all = candidatesFor(user, selector, around).flatMap((workload): NearWorkload[] => {
    const { labels, object } = workload;
    const differing = Object.keys(selector).filter((key) => labels[key] !== selector[key]);
    if (differing.length === 0) return [];

    const isNamedAlike = stemOf(object.metadata.name) === stemOf(user.metadata.name);
    const isMistyped = (key: string): boolean => {
      const other = mistypedAs(key, selector, labels);
      if (other === undefined || other === key) return other === key;
      // A common value such as `nginx` under another key needs a second sign.
      return isNamedAlike || likenessOf(key, other) !== undefined || user.metadata.name.includes(selector[key] ?? '');
    };
    if (differing.every(isMistyped)) return [{ workload, isTypo: true, differing }];
    const isAffix = differing.every((key) => likenessOf(selector[key] ?? '', labelOf(labels, key) ?? '') !== undefined);
    if (!(isNamedAlike || isAffix) || differing.some((key) => CHANGING_LABEL.test(key))) return [];
    const isUsed = user.kind === 'Service' && around.index(servedWorkloads).has(object);
    return isUsed || hasUnknownLabels(around) ? [] : [{ workload, isTypo: false, differing }];
  });
  const typos = all.filter(({ isTypo }) => isTypo);
  return (typos.length > 0 ? typos : all).sort((a, b) => a.differing.length - b.differing.length);
}

/** Changes the selector at `path` so that it matches the near workload. */
export function selectorRepair(
  path: readonly string[],
  selector: Labels,
  { workload, differing }: NearWorkload,
): Repair {
  const { labels, object } = workload;
  const text = `Make ${path.join('.')} match the labels of the pods of ${object.kind} ${object.metadata.name}`;
  const edits = differing.map((key) => {
    const [value, other] = [labelOf(labels, key), mistypedAs(key, selector, labels)];
    if (other !== undefined && other !== key) return { op: 'rename', path: [...path, key], key: other } as const;
    return value === undefined
      ? ({ op: 'remove', path: [...path, key] } as const)
      : ({ op: 'set', path: [...path, key], value } as const);
  });
  const isEmptied = edits.filter(({ op }) => op === 'remove').length === Object.keys(selector).length;
  return isEmptied ? safe(text) : { ...safe(text), edits };
}

/**
 * The workloads that share a label, a value or the name with the selector and its object, or nearly do. Their number is
 * limited.
 */
export function candidatesFor({ metadata }: KubeObject, selector: Labels, around: Surroundings): readonly Workload[] {
  const { bySign, values } = around.index(workloadSigns);
  const signs = Object.values(selector).flatMap((value) => [value, ...values.near(value).map(({ name }) => name)]);
  const spaces = metadata.namespace === undefined ? ['*'] : [metadata.namespace, ''];
  const keys = [`name:${stemOf(metadata.name)}`, ...signs].flatMap((sign) => spaces.map((space) => `${space}/${sign}`));
  return [...new Set(keys.flatMap((key) => bySign.get(key)?.slice(0, MAX_CANDIDATES) ?? []))];
}

/** Whether a manifest that cannot be read may give its pods any labels. */
function hasUnknownLabels({ unreadable }: Surroundings): boolean {
  return unreadable.some(({ kind }) => kindsWithPods.includes(kind));
}

function labelOf(labels: Labels, key: string): string | undefined {
  return Object.hasOwn(labels, key) ? labels[key] : undefined;
}

/** The key of the label that has nearly this value, or that has the same value under another key. */
function mistypedAs(key: string, selector: Labels, labels: Labels): string | undefined {
  const [wanted = '', value] = [selector[key], labelOf(labels, key)];
  if (value !== undefined) return likenessOf(wanted, value) === 'typo' ? key : undefined;
  return Object.keys(labels).find((other) => labels[other] === wanted && !Object.hasOwn(selector, other));
}

function knownSelections(): Map<string, Selection> {
  return new Map();
}

function select(namespace: string | undefined, selector: LabelSelector, around: Surroundings): Selection {
  const byOwner = new Map<KubeObject, Workload[]>();
  for (const workload of around.selected(namespace, selector)) {
    const { object } = workload;
    const owner = around.topOwner(object);
    // An old ReplicaSet keeps labels that no pod has any more.
    if (owner !== object && activityOf(object) === 'idle') continue;
    const members = byOwner.get(owner) ?? [];
    byOwner.set(owner, members);
    if (activityOf(object) !== 'idle' && valueAt(object, ['status', 'phase']) !== 'Failed') members.push(workload);
  }
  const samples = [...byOwner.values()].flatMap((members) => {
    const pods = members.filter(({ object }) => object.kind === 'Pod');
    return pods.length === 0
      ? members.slice(0, 1)
      : [...new Map(pods.map((pod) => [controllerOf(pod.object)?.uid, pod])).values()];
  });
  return { owners: [...byOwner.keys()], samples };
}

function workloadSigns(around: Surroundings): {
  readonly bySign: ReadonlyMap<string, readonly Workload[]>;
  readonly values: NameIndex;
} {
  const objects = kindsWithPods.flatMap((kind) => around.ofKind(kind));
  const workloads = objects.flatMap((object) => (around.topOwner(object) === object ? (workloadOf(object) ?? []) : []));
  const bySign = grouped(workloads, ({ object: { metadata }, labels }) => {
    const signs = [`name:${stemOf(metadata.name)}`, ...new Set(Object.values(labels))];
    return ['*', metadata.namespace ?? ''].flatMap((space) => signs.map((sign) => `${space}/${sign}`));
  });
  return { bySign, values: new NameIndex(workloads.flatMap(({ labels }) => Object.values(labels))) };
}

/** The workloads that a Service selects. */
export function servedWorkloads(around: Surroundings): ReadonlySet<KubeObject> {
  const selections = around.ofKind('Service').flatMap((service) => {
    const matchLabels = (valueAt(service, ['spec', 'selector']) ?? {}) as Labels;
    if (Object.keys(matchLabels).length === 0) return [];
    const { namespace } = service.metadata;
    return [selectionOf(namespace, { matchLabels }, around).owners];
  });
  return new Set([...new Set(selections)].flat());
}

/** Custom resources that describe pods, by the values that the labels of those pods probably have. */
function customMakers({ objects }: Surroundings): ReadonlyMap<string, readonly KubeObject[]> {
  return grouped(objects, (object) => {
    const spec = kindKeyOf(object) === object.kind ? undefined : valueAt(object, ['spec']);
    const describesPods =
      isMap(spec) &&
      Object.keys(spec).some((key) => /template|replicas|instances|image|version|size|chart|nodes/i.test(key));
    if (!describesPods && !ALWAYS_HAS_PODS.test(kindKeyOf(object))) return [];
    const labels = valueAt(spec, ['template', 'metadata', 'labels']);
    return isMap(labels)
      ? Object.values(labels).filter((value) => typeof value === 'string')
      : [object.metadata.name, object.kind.toLowerCase()];
  });
}
