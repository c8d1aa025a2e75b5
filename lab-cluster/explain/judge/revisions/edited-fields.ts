// Lists the fields that an edit has changed and builds the patch that restores them.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { fieldText } from '../../../api/shared/object/field-pattern.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { isBelow, type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import type { FieldValue } from '../../../base/text/remedy.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { CheckedField } from '../cause.ts';
import type { StoredEdit } from '../question.ts';
import { differingKeys } from './spec-changes.ts';

export interface EditedFields {
  /** All fields that the action has changed in one object, and that still differ. */
  readonly fields: readonly Path[];
  /** Those that the rule has checked. */
  readonly inEvidence: readonly Path[];
  /** Those at which the rule has found the cause. */
  readonly atCause: readonly Path[];
}

type Field = Pick<CheckedField, 'object' | 'path'>;

/** Tools keep their own records in these. The API server copies serviceAccountName to serviceAccount. */
const BOOKKEEPING = /^(?:kubectl\.kubernetes\.io\/|meta\.helm\.sh\/|serviceAccount$)/;

/** Only those that can break something, and that have not got their old value back since. */
export function editedFields({ before, after }: Omit<StoredEdit, 'key'>, present: KubeObject): readonly Path[] {
  return settingsOf(after)
    .flatMap((path) => differingPaths(valueAt(before, path) ?? {}, valueAt(after, path) ?? {}, path))
    .filter(
      (path) =>
        fieldText(after, path) === fieldText(present, path) &&
        !deepEqual(valueAt(before, path), valueAt(present, path)),
    );
}

/** `place` is the field at which the rule has found the cause. */
export function locatedFields(
  edit: Omit<StoredEdit, 'key'>,
  present: KubeObject,
  place: Field,
  evidence: readonly Field[],
): EditedFields {
  const fields = editedFields(edit, present);
  const isAt = (path: Path, { object, path: other }: Field): boolean =>
    object.uid === present.metadata.uid && other.length > 0 && (isBelow(path, other) || isBelow(other, path));
  const written = fields.filter((path) => !followsPort(edit, path));
  const inEvidence = written.filter((path) => [place, ...evidence].some((field) => isAt(path, field)));
  return { fields, inEvidence, atCause: written.filter((path) => isAt(path, place)) };
}

/** The default of a Service's targetPort is its port, so the user has probably changed only that. */
function followsPort({ before, after }: Omit<StoredEdit, 'key'>, path: Path): boolean {
  const port = [...path.slice(0, -1), 'port'];
  return (
    path.at(-1) === 'targetPort' &&
    [before, after].every((service) => valueAt(service, path) === valueAt(service, port))
  );
}

/**
 * One action can edit several related objects. Without a field that the rule has checked, only a single one is blamed.
 */
export function mostSuspect<T extends EditedFields>(edits: readonly T[]): T | undefined {
  const checked =
    edits.find(({ atCause }) => atCause.length > 0) ?? edits.find(({ inEvidence }) => inEvidence.length > 0);
  return checked ?? (edits.length === 1 ? edits[0] : undefined);
}

/** Scaling a workload, or restarting it, is no edit of its settings. */
function settingsOf(object: KubeObject): readonly Path[] {
  const template = workloadOf(object)?.path;
  if (template === undefined)
    return [['spec'], ['data'], ...(object.kind === 'Ingress' ? [['metadata', 'annotations']] : [])];
  return [
    [...template, 'spec'],
    [...template, 'metadata', 'labels'],
  ];
}

/** A list counts as one field if it has gained or lost an item, or if it holds plain values, as `args` does. */
function differingPaths(before: unknown, after: unknown, path: Path): readonly Path[] {
  if (isPlainObject(before) && isPlainObject(after))
    return differingKeys(before, after)
      .filter((key) => !BOOKKEEPING.test(key))
      .flatMap((key) => differingPaths(before[key], after[key], [...path, key]));
  const isSameList =
    Array.isArray(before) && Array.isArray(after) && before.length === after.length && after.every(isPlainObject);
  return isSameList ? after.flatMap((item, index) => differingPaths(before[index], item, [...path, index])) : [path];
}

/** Whether a list, a map or a file was edited again, so that its old value would take the later work away. */
export function hasLaterEdit({ after }: Pick<StoredEdit, 'after'>, present: KubeObject, path: Path): boolean {
  const value = valueAt(present, path);
  const isComposite = typeof value === 'object' || (typeof value === 'string' && /\s/.test(value));
  return isComposite && !deepEqual(valueAt(after, path), value);
}

/** If the edit has removed a whole map, such as all annotations, that map is restored. */
export function oldValues(before: KubeObject, present: KubeObject, fields: readonly Path[]): readonly FieldValue[] {
  const paths = fields.map((path) => (valueAt(present, path.slice(0, -1)) === undefined ? path.slice(0, -1) : path));
  return [...new Map(paths.map((path) => [path.join('/'), { path, value: valueAt(before, path) }])).values()];
}
