// Describes what an edit has changed in the stored objects. It shows no value that may be secret.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isBelow, type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { PLACEHOLDER } from '../../../explain/judge/edits/container-edit.ts';
import type { ProblemEdit } from '../../../explain/judge/edits/edit-types.ts';
import { isPrivateField, looksPrivate } from '../../../explain/judge/private-fields.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { ChangedField } from '../../../pictures/inside/what-if/change-types.ts';
import type { EditedField } from '../../../pictures/inside/what-if/what-if-types.ts';
import { changedFields } from '../../forecast/changed-fields.ts';
import { type FieldKind, NONE } from '../fields/field.ts';
import { raisesMemoryLimit, riskOf } from '../fields/tried-field.ts';
import { storedKey } from '../fields/typed-change.ts';
import type { TriedChange } from '../scenario.ts';
import type { EditedObject } from './applied-edit.ts';

/** A longer value is a file or a script, which the user reads better in a diff. */
const MAX_VALUE = 200;
/** The fields whose change can have a risk, with their paths below a container. */
const OF_CONTAINERS: readonly (readonly [FieldKind, Path])[] = [
  ['readinessProbe', ['readinessProbe']],
  ['livenessProbe', ['livenessProbe']],
  ['startupProbe', ['startupProbe']],
  ['preStop', ['lifecycle', 'preStop']],
  ['limits.memory', ['resources', 'limits', 'memory']],
];

/** `repair` is the judge's edit, unless the user's files have made the change. */
export function triedEdit(objects: readonly EditedObject[], repair: ProblemEdit | undefined): TriedChange {
  const values = objects.flatMap(knownValues);
  const risk =
    values.map(({ object, kind, ...both }) => riskOf(object.kind, kind, both)).find((each) => each !== '') ?? '';
  const changes = repair === undefined ? [] : changesOf(repair);
  const paths = repair && changes.map(({ path }) => path);
  const raises = values.some((each) => raisesMemoryLimit(each.kind, each));
  return {
    fields: objects.flatMap((edited) => fieldsOf(edited, paths)),
    changes,
    facts: { kind: undefined, edit: 'changed', value: '', risk, raisesMemoryLimit: raises },
  };
}

/** The fields that it changes: `tolerations`. */
export function repairName({ object, edits }: ProblemEdit): string {
  return listed([...new Set(edits.map(({ path }) => nameOf(object, path)))]);
}

/** The repair in the form in which the editor writes it to a file. */
function changesOf({ object, edits }: ProblemEdit): readonly ChangedField[] {
  const change = (path: Path, after: unknown): ChangedField => {
    const placed = workloadOf(object)?.containers.find((each) =>
      each.path.every((step, index) => step === path[index]),
    );
    return {
      object: storedKey(object),
      path,
      container: placed?.container.name,
      before: valueAt(object, path),
      after,
      written: after,
    };
  };
  return edits.flatMap((edit) => {
    const { path } = edit;
    if (edit.op === 'rename') return [change(path.with(-1, edit.key), valueAt(object, path)), change(path, undefined)];
    if (edit.op === 'remove') return change(path, undefined);
    const startsList = path.at(-1) === 0 && valueAt(object, path.slice(0, -1)) === undefined;
    return startsList ? change(path.slice(0, -1), [edit.value]) : change(path, edit.value);
  });
}

function knownValues({
  before,
  after,
}: EditedObject): readonly { object: KubeObject; kind: FieldKind; before: unknown; after: unknown }[] {
  const [earlier, workload] = [before && workloadOf(before), workloadOf(after)];
  if (earlier === undefined || workload === undefined) return [];
  const ofContainers = workload.containers.flatMap(({ container }) => {
    const old = earlier.containers.find((each) => each.container.name === container.name)?.container;
    return old === undefined
      ? []
      : OF_CONTAINERS.map(([kind, path]) => ({ kind, before: valueAt(old, path), after: valueAt(container, path) }));
  });
  const own: readonly (readonly [FieldKind, Path])[] = [
    ['grace period', [...workload.path, 'spec', 'terminationGracePeriodSeconds']],
    ['strategy', ['spec', 'strategy']],
    ['replicas', ['spec', 'replicas']],
  ];
  const ofWorkload = own.map(([kind, path]) => ({ kind, before: valueAt(before, path), after: valueAt(after, path) }));
  return [...ofContainers, ...ofWorkload].map((each) => ({ ...each, object: after }));
}

function fieldsOf({ key, before, after }: EditedObject, known: readonly Path[] | undefined): readonly EditedField[] {
  if (before === undefined)
    return [{ object: key, path: [], name: `${after.kind} ${after.metadata.name}`, before: NONE, after: 'new' }];
  const paths = known ?? changedFields(before, after).map((path) => outermostNew(before, path));
  const distinct = paths.filter((path, index) => !paths.slice(0, index).some((earlier) => isBelow(path, earlier)));
  return distinct.map((path) => {
    const [from, to] = [valueText(before, path), valueText(after, path)];
    return { object: key, path, name: nameOf(after, path), before: from, after: to === from ? 'changed' : to };
  });
}

/** A new probe or a new item of a list is one change, with all its defaults. So is a changed command line. */
function outermostNew(before: KubeObject, path: Path): Path {
  if (typeof path.at(-1) === 'number' && (path.at(-2) === 'command' || path.at(-2) === 'args'))
    return path.slice(0, -1);
  const isWhole = (step: string | number): boolean => typeof step === 'number' || step.endsWith('Probe');
  const depth = path.findIndex(
    (step, index) => isWhole(step) && valueAt(before, path.slice(0, index + 1)) === undefined,
  );
  return depth < 0 ? path : path.slice(0, depth + 1);
}

/** Without the way to the pod's spec or to its container: `limits.memory`, `env.DB_HOST`. */
function nameOf(object: KubeObject, path: Path): string {
  const names = path.flatMap((step, index) => {
    if (typeof step === 'string') return step;
    const variable = path[index - 1] === 'env' ? valueAt(object, [...path.slice(0, index + 1), 'name']) : undefined;
    return typeof variable === 'string' && path.at(-1) !== 'name' ? variable : [];
  });
  const start = names.findLastIndex((name) => ['spec', 'containers', 'initContainers', 'resources'].includes(name));
  return (start === names.length - 1 ? names.slice(start) : names.slice(start + 1)).join('.');
}

function valueText(object: KubeObject, path: Path): string {
  if (valueAt(object, path) === undefined) return NONE;
  const text = flowText(object, path);
  return text.length > MAX_VALUE ? counted(text.length, 'character') : text;
}

/** As YAML on one line. */
function flowText(object: KubeObject, path: Path): string {
  const value = valueAt(object, path);
  if (Array.isArray(value)) return `[${value.map((_, index) => flowText(object, [...path, index])).join(', ')}]`;
  if (isPlainObject(value)) {
    const pairs = Object.keys(value).map((key) => `${key}: ${flowText(object, [...path, key])}`);
    return `{${pairs.join(', ')}}`;
  }
  const text = String(value).replace(/\s+/g, ' ').trim();
  const isFreeText =
    path[0] === 'data' || path.at(-1) === 'value' || path.some((step) => step === 'command' || step === 'args');
  const isPrivate = isPrivateField(object, path) || (isFreeText && looksPrivate(`${path.at(-1)} ${text}`));
  return isPrivate && text !== PLACEHOLDER ? 'hidden' : text;
}
