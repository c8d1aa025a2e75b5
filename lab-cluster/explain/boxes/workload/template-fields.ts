// Lists the fields in which two pod templates differ, the most telling first.
import type { PodTemplateSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { FieldChange } from '../../../pictures/inside/workload/workload-types.ts';
import { specFieldAt } from '../../judge/revisions/spec-changes.ts';
import type { Situation } from './situation.ts';
import { isFreeText } from '../../judge/hidden-secrets.ts';

interface Difference {
  /** An item of a list has its name here. */
  readonly path: readonly string[];
  readonly own: unknown;
  readonly other: unknown;
}

const MAX_VALUE_LENGTH = 80;
const HASH_START = /\b([0-9a-f]{8})[0-9a-f]{24,}\b/g;
const NAME_BEFORE_VERSION = /^[a-z][\w-]*-(?=v?\d+\.)/;
const REFERENCES = {
  secretRef: 'Secret',
  secretKeyRef: 'Secret',
  configMapRef: 'ConfigMap',
  configMapKeyRef: 'ConfigMap',
};
const ITEM_NAMES = ['mountPath', 'name', 'containerPort', 'key'];

export function templateDifferences(own: PodTemplateSpec, other: PodTemplateSpec): readonly Difference[] {
  // The API server copies serviceAccountName to serviceAccount.
  const compared = ({ metadata, spec }: PodTemplateSpec) => ({
    ...spec,
    serviceAccount: '',
    annotations: metadata?.annotations,
    labels: metadata?.labels,
  });
  return differences(compared(own), compared(other), []);
}

export function changedFields(
  { source, why, workload }: Situation,
  own: PodTemplateSpec,
  other: PodTemplateSpec,
): readonly FieldChange[] {
  const place = why?.verdict === 'broken' && why.place?.object.uid === workload.metadata.uid ? why.place : undefined;
  const faulty = place && specFieldAt({ object: workload, path: place.path });
  const isBlamed = ({ path }: Difference): boolean =>
    faulty !== undefined &&
    path[faulty.container ? 2 : 0] === faulty.field &&
    (faulty.container ?? path[1]) === path[1];
  const rank = (each: Difference): number => {
    if (isBlamed(each)) return 0;
    if (each.path[0] === 'containers') return each.path[2] === 'image' ? 1 : 2;
    return 4 + ['annotations', 'labels'].indexOf(each.path[0] ?? '');
  };
  const shown = ({ path }: Difference, value: unknown): string => {
    const text = isFreeText(path) || typeof value === 'object' ? source.masked(valueText(value)) : valueText(value);
    return text.replace(HASH_START, '$1…').replaceAll(/\s+/g, ' ');
  };
  const hasOneContainer = own.spec.containers.length === 1;
  const ranked = templateDifferences(own, other).toSorted(
    (a, b) => rank(a) - rank(b) || (a.path.join() < b.path.join() ? -1 : 1),
  );
  return withRepeatsLast(ranked)
    .map(withoutSharedItems)
    .map((each) => ({
      name: namesOf(each.path).slice(hasOneContainer && each.path[0] === 'containers' && each.path.length > 2 ? 1 : 0),
      ...splitValues(shown(each, each.own), shown(each, each.other)),
      isBlamed: isBlamed(each),
    }));
}

/** Several containers often get the same image, and the picture has room for only two fields. */
function withRepeatsLast(all: readonly Difference[]): readonly Difference[] {
  const changes = all.map(({ path, own, other }) => JSON.stringify([path.at(-1), own, other]));
  const firsts = all.filter((_, index) => changes.indexOf(changes[index] ?? '') === index);
  return [...new Set([...firsts, ...all])];
}

/** Of a list such as `args`, the items that both begin with would push the change out of sight. */
function withoutSharedItems(difference: Difference): Difference {
  const { path, own, other } = difference;
  if (!Array.isArray(own) || !Array.isArray(other)) return difference;
  const length = Math.min(own.length, other.length);
  const isExtended = length > 0 && deepEqual(own.slice(0, length), other.slice(0, length));
  const end = (items: readonly unknown[]): string =>
    `… ${items.length > length ? valueText(items.slice(length)) : 'nothing more'}`;
  return isExtended ? { path, own: end(own), other: end(other) } : difference;
}

function differences(own: unknown, other: unknown, path: readonly string[]): readonly Difference[] {
  if (deepEqual(own, other)) return [];
  const [left, right] = [entriesOf(own), entriesOf(other)];
  // The entries of these are separate settings, also when the first one is added.
  const isCollection =
    Array.isArray(own ?? other) || /^(?:annotations|labels|requests|limits)$/.test(path.at(-1) ?? '');
  if (left === undefined || right === undefined || ((own === undefined || other === undefined) && !isCollection))
    return [{ path, own, other }];
  const inner = [...new Set([...left.keys(), ...right.keys()])].flatMap((key) =>
    differences(left.get(key), right.get(key), [...path, key]),
  );
  const isReordered = inner.length === 0 && Array.isArray(own) && own.length > 0;
  return isReordered ? [{ path, own: [...left.keys()], other: [...right.keys()] }] : inner;
}

/** Undefined for a single value, and for a list of such values. */
function entriesOf(value: unknown): ReadonlyMap<string, unknown> | undefined {
  if (value === undefined) return new Map();
  if (isPlainObject(value)) return new Map(Object.entries(value));
  if (!Array.isArray(value) || !value.every(isPlainObject)) return undefined;
  const field = ITEM_NAMES.find((name) => new Set(value.flatMap((item) => item[name] ?? [])).size === value.length);
  return new Map(value.map((item, index) => [field === undefined ? String(index) : String(item[field]), item]));
}

function namesOf(path: readonly string[]): readonly string[] {
  const [first = '', second = '', ...rest] = path;
  if (first === 'annotations' || first === 'labels')
    return [`${first.slice(0, -1)} ${second}`, second, second.replace(/^.*\.\w+\//, '')];
  const isOfContainer = /^(?:containers|initContainers)$/.test(first) && path.length > 1;
  if (isOfContainer && rest.length === 0) return [`${first.slice(0, -1)} ${second}`, second];
  const steps = (isOfContainer ? rest : path).filter((step) => step !== 'value' && !/^\d$/.test(step));
  const endings = steps.map((_, index) => steps.slice(index).join('.'));
  const [whole = '', ...shorter] = endings;
  // Without its probe, `command` or `port` would name another field.
  const brief = whole.includes('Probe.') ? [`${steps[0]?.replace('Probe', '')} ${steps.at(-1)}`] : shorter;
  const owner = first === 'initContainers' && isOfContainer ? 'init ' : '';
  return [...(isOfContainer ? [`${second} ${whole}`] : []), ...[whole, ...brief].map((name) => owner + name)];
}

/** Of a structure, the inner parts come first: a probe's request says more than its thresholds. */
function valueText(value: unknown): string {
  if (value === undefined) return 'none';
  if (typeof value === 'string') return value === '' ? '""' : value;
  if (Array.isArray(value)) return value.map(valueText).join(' ');
  if (!isPlainObject(value)) return JSON.stringify(value);
  const main = value['image'] ?? value['value'] ?? value['valueFrom'] ?? referenceText(value);
  if (main !== undefined) return valueText(main);
  const entries = Object.entries(value).sort(
    ([, a], [, b]) => Number(typeof b === 'object') - Number(typeof a === 'object'),
  );
  return entries.map(([key, inner]) => `${key} ${valueText(inner)}`).join(', ') || '{}';
}

/** Where a variable comes from. */
function referenceText(source: object): string | undefined {
  const field = valueAt(source, ['fieldRef', 'fieldPath']);
  if (typeof field === 'string') return `from ${field}`;
  for (const [reference, kind] of Object.entries(REFERENCES)) {
    const [name, key] = [valueAt(source, [reference, 'name']), valueAt(source, [reference, 'key'])];
    if (typeof name === 'string') return typeof key === 'string' ? `${kind} ${name}, key ${key}` : `${kind} ${name}`;
  }
  return undefined;
}

/** The shared beginning ends at a separator, so that a tag or a word stays whole. */
function splitValues(own: string, other: string): Pick<FieldChange, 'shared' | 'own' | 'other'> {
  let length = 0;
  while (length < own.length - 1 && length < other.length - 1 && own[length] === other[length]) length++;
  const name = NAME_BEFORE_VERSION.exec(own)?.[0] ?? '';
  const shared = /^.*[:/ =@]/.exec(own.slice(0, length))?.[0] ?? (name.length <= length ? name : '');
  const rest = (text: string): string => {
    const end = shared.length + MAX_VALUE_LENGTH;
    return text.slice(shared.length, end) + (text.length > end ? '…' : '');
  };
  return { shared: shared.length > MAX_VALUE_LENGTH ? '…' : shared, own: rest(own), other: rest(other) };
}
