// Lists the fields that an edit has changed, says which values may be shown, and builds the patch that restores them.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { fieldText } from '../../../api/shared/object/field-pattern.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import type { FieldValue } from '../../../base/text/remedy.ts';
import { kindKeyOf } from '../../../manifests/application/surroundings.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { isPrivateField, looksPrivate } from '../private-fields.ts';
import type { StoredEdit } from '../question.ts';
import { differingKeys } from './spec-changes.ts';

/** Tools keep their own records in these. The API server copies serviceAccountName to serviceAccount. */
const BOOKKEEPING = /^(?:kubectl\.kubernetes\.io\/|meta\.helm\.sh\/|serviceAccount$)/;
/** These hold any text, so a password too. */
const FREE_TEXT: readonly string[] = ['env', 'command', 'args', 'data', 'annotations', 'httpHeaders', 'filters'];

/** Only those that can break something, and that have not got their old value back since. */
export function editedFields({ before, after }: Omit<StoredEdit, 'key'>, present: KubeObject): readonly Path[] {
  return settingsOf(after)
    .flatMap((path) => differingPaths(valueAt(before, path) ?? {}, valueAt(after, path) ?? {}, path))
    .filter((path) => fieldText(after, path) === fieldText(present, path) && !deepEqual(valueAt(before, path), valueAt(present, path)));
}

/** Scaling a workload, or restarting it, is no edit of its settings. */
function settingsOf(object: KubeObject): readonly Path[] {
  const template = workloadOf(object)?.path;
  if (template === undefined) return [['spec'], ['data'], ...(object.kind === 'Ingress' ? [['metadata', 'annotations']] : [])];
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
  const isSameList = Array.isArray(before) && Array.isArray(after) && before.length === after.length && after.every(isPlainObject);
  return isSameList ? after.flatMap((item, index) => differingPaths(before[index], item, [...path, index])) : [path];
}

/** `hide` masks the values of the Secrets that exist. */
export function isPrivateValue(object: KubeObject, path: Path, hide: (text: string) => string): boolean {
  const value = valueAt(object, path);
  const text = JSON.stringify(value ?? '');
  if (object.kind === 'Secret' || hide(text) !== text) return true;
  // A probe or a hook passes a password as a short flag, which no pattern recognises.
  const hasHandlerCommand = path.includes('exec') || text.includes('"exec":');
  if (hasHandlerCommand || isPrivateField(object, path)) return true;
  const holdsFreeText = FREE_TEXT.some((key) => path.includes(key) || text.includes(`"${key}":`));
  // The fields of a custom resource can hold anything.
  const isCustom = kindKeyOf(object) !== object.kind;
  return (holdsFreeText || isCustom) && looksPrivate(`${path.at(-1)} ${text}`);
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
