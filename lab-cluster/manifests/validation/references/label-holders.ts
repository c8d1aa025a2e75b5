// Finds the maps of labels and the selectors of an object, and the label at the cursor. Pure.
import type { LabelSelectorRequirement } from '../../../api/shared/selectors/label-selector.ts';
import { type Labels, matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { isEqual, isMap, type JsonMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { itemPaths, kindOf, podPathOf } from '../assist/known-objects.ts';
import { selectedKind } from '../assist/references.ts';
import type { FieldPath } from '../field-ranges.ts';
import { fieldAtCursor } from './places.ts';
import type { Owner, Search, Site } from './reference-types.ts';

/** The part of a label that is renamed. */
export interface Label {
  readonly key: string;
  /** Absent if the key is renamed. */
  readonly value?: string;
}

interface HolderFields {
  readonly role: 'pods' | 'selector' | 'metadata';
  /** The kind of the objects that have these labels, or that it selects. */
  readonly kind: string;
  readonly path: FieldPath;
  /** The path of the map of labels, and its content. */
  readonly map: FieldPath;
  readonly labels: Labels;
  /** For a selector, the paths of its expressions. */
  readonly expressions: readonly FieldPath[];
}

/** The labels of an object or of its pods, or a selector. */
export interface Holder extends HolderFields {
  readonly owner: Owner;
  readonly file: string;
}

export interface LabelAtCursor {
  readonly label: Label;
  readonly site: Site;
  readonly holder: Holder;
}

const known = new WeakMap<JsonMap, readonly HolderFields[]>();

export function holdersOf(owner: Owner): readonly Holder[] {
  const fields = known.get(owner.object) ?? holderFieldsOf(owner.object);
  known.set(owner.object, fields);
  return fields.map((each) => ({ ...each, owner, file: owner.file }));
}

function holderFieldsOf(object: JsonMap): readonly HolderFields[] {
  const holder = (role: Holder['role'], kind: string, path: FieldPath, map: FieldPath): HolderFields => {
    const labels = valueAt(object, map);
    const expressions = role === 'selector' ? itemPaths(object, [...path, 'matchExpressions']) : [];
    return { role, kind, path, map, labels: isMap(labels) ? (labels as Labels) : {}, expressions };
  };
  const selectors = mapPaths(object['spec'], ['spec']).flatMap((path) => {
    const kind = selectedKind(object, path);
    const isPlain = ['matchLabels', 'matchExpressions'].every(
      (field) => valueAt(object, [...path, field]) === undefined,
    );
    return kind === undefined || kind === 'Node'
      ? []
      : [holder('selector', kind, path, isPlain ? path : [...path, 'matchLabels'])];
  });
  // A custom workload, such as a Rollout, has its pods where a Deployment has them.
  const pod = podPathOf(object) ?? ['spec', 'template'];
  const own = [[], ['spec', 'jobTemplate'], ...itemPaths(object, ['spec', 'volumeClaimTemplates'])].filter(
    (path) => !isEqual(path, pod),
  );
  return [
    holder('pods', 'Pod', pod, [...pod, 'metadata', 'labels']),
    ...selectors,
    ...own.map((path) => holder('metadata', kindOf(object), path, [...path, 'metadata', 'labels'])),
  ];
}

function mapPaths(value: unknown, path: FieldPath): readonly FieldPath[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => mapPaths(item, [...path, index]));
  return isMap(value)
    ? [path, ...Object.entries(value).flatMap(([key, inner]) => mapPaths(inner, [...path, key]))]
    : [];
}

export function labelAt(search: Search): LabelAtCursor | undefined {
  const field = fieldAtCursor(search);
  const value = field && valueAt(field.owner.object, field.path);
  if (field === undefined || typeof value !== 'string') return undefined;
  const { path, owner, isOnKey } = field;
  const expressions = path.lastIndexOf('matchExpressions');
  const key =
    expressions < 0
      ? String(path.at(-1))
      : (stringAt(valueAt(owner.object, path.slice(0, expressions + 2)), 'key') ?? '');
  const label = (expressions < 0 ? isOnKey : path.at(-1) === 'key') ? { key } : { key, value };
  for (const holder of holdersOf(owner)) {
    const site = sitesOf(holder, label).find(
      (candidate) => isEqual(candidate.path, path) && (candidate.form === 'key') === isOnKey,
    );
    if (site !== undefined) return { label, site, holder };
  }
  return undefined;
}

export function sitesOf({ owner, role, map, labels, expressions }: Holder, { key, value }: Label): readonly Site[] {
  const read = (path: FieldPath): unknown => valueAt(owner.object, path);
  const about = expressions.filter((path) => read([...path, 'key']) === key);
  const paths =
    value === undefined
      ? about.map((path) => [...path, 'key'])
      : about.flatMap((path) => itemPaths(owner.object, [...path, 'values'])).filter((path) => read(path) === value);
  const isInMap = value === undefined ? Object.hasOwn(labels, key) : labels[key] === value;
  const inMap: Site = {
    owner,
    path: [...map, key],
    form: value === undefined ? 'key' : 'value',
    index: 0,
    isDeclaration: role !== 'selector',
  };
  return [...(isInMap ? [inMap] : []), ...paths.map((path): Site => ({ owner, path, form: 'value', index: 0 }))];
}

/** True if the label decides whether the selector selects the objects with these labels. */
export function dependsOn(
  { owner, labels: matchLabels, expressions }: Holder,
  labels: Labels,
  { key }: Label,
): boolean {
  const matchExpressions = expressions
    .map((expression) => valueAt(owner.object, expression) as LabelSelectorRequirement | null)
    .filter(
      (expression): expression is LabelSelectorRequirement =>
        isMap(expression) && Array.isArray(expression.values ?? []),
    )
    // A selector that excludes pods by this label must go on excluding them.
    .filter((expression) => expression.key !== key || expression.operator === 'In');
  return matchesSelector({ matchLabels, matchExpressions }, labels);
}
