// Joins what is known about each object: its two manifests, its two stored versions, and the installer's step.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { INVENTED, STAND_IN, SUBSTITUTE } from '../../../api/shared/object/stand-in.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import type { ObjectName } from '../../../manifests/application/model-types.ts';
import { nameKey } from '../../../manifests/application/object-names.ts';
import type { Step } from '../../../manifests/project/delivery/step-types.ts';
import { isClusterWide } from '../../../manifests/project/needs/definition-needs.ts';
import { isNamed, itemsAt } from '../../../manifests/project/release.ts';
import { changedFields, fieldsBelow, fieldsInManifest } from '../../forecast/changed-fields.ts';
import { isPresent, type Snapshot, type Version } from './snapshot.ts';

export interface ObjectChange {
  readonly name: ObjectName;
  /** Its manifests. */
  readonly previous: KubeObject | undefined;
  readonly next: KubeObject | undefined;
  /** As stored. */
  readonly before: KubeObject | undefined;
  readonly after: KubeObject | undefined;
  /** The last one that did something. */
  readonly step: Step | undefined;
  /** Those that the change has altered in the cluster. */
  readonly fields: readonly Path[];
  /** The change edits only a manifest of it that a later one overwrites. */
  readonly hasHiddenEdit: boolean;
  /** Its manifest stays the same, and the control has done the same to it, such as running it as a hook. */
  readonly isRoutine: boolean;
}

type Manifests = Pick<ObjectChange, 'previous' | 'next'>;

interface Known {
  readonly previous: Version;
  readonly next: Version;
  readonly before: Snapshot;
  readonly after: Snapshot;
  readonly steps: readonly Step[];
  readonly control: readonly Step[];
}
type Entry = {
  name: ObjectName;
  version: Version;
  manifest: KubeObject;
  previous?: KubeObject;
  next?: KubeObject;
  step?: Step;
  copies: Record<'previous' | 'next', KubeObject[]>;
};

const OWN_MARKS: readonly unknown[] = [STAND_IN, SUBSTITUTE, INVENTED];

/** By `nameKey`. */
export function objectChanges(known: Known): ReadonlyMap<string, ObjectChange> {
  const entries = new Map<string, Entry>();
  const entryOf = (manifest: KubeObject, version: Version): Entry => {
    const isWide = [known.before, known.after].some(({ model }) => isClusterWide(manifest, model.around));
    const namespace = isWide ? undefined : manifest.metadata.namespace || version.release.namespace;
    const name = { kind: manifest.kind, namespace, name: manifest.metadata.name };
    const entry = entries.get(nameKey(name)) ?? { name, version, manifest, copies: { previous: [], next: [] } };
    entries.set(nameKey(name), entry);
    return entry;
  };
  for (const side of ['next', 'previous'] as const)
    for (const manifest of known[side].manifests) {
      const entry = entryOf(manifest, known[side]);
      entry[side] = manifest;
      entry.copies[side].push(manifest);
    }
  const previewed = new Map(entries);
  for (const step of known.steps) {
    const manifest = manifestOf(step);
    if (manifest === undefined) continue;
    const entry = entryOf(manifest, known.next);
    if (
      entry.step === undefined ||
      (step.type !== 'unchanged' && step.type !== 'not ready' && step.type !== 'left behind')
    )
      entry.step = step;
    if (step.type === 'deleted' || step.type === 'left behind') entry.previous ??= manifest;
    else if (entry.previous === undefined) entry.next ??= manifest;
  }
  // A random name in the preview is not the one that the tool has used.
  const renamed = new Set(
    [...entries].flatMap(([key, { name, next }]) => (next === undefined || previewed.has(key) ? [] : [name.kind])),
  );
  for (const [key, { name, version, manifest, step }] of previewed)
    if (
      step === undefined &&
      renamed.has(name.kind) &&
      ![known.before, known.after].some(({ model }) => version.storedIn(model, manifest))
    )
      entries.delete(key);
  const controls = new Map(known.control.flatMap((step) => (step.object ? [[nameKey(step.object), step]] : [])));
  return new Map(
    [...entries].map(([key, { name, version, manifest, previous, next, step, copies }]) => {
      const [before, last] = [known.before, known.after].map(({ model }) => version.storedIn(model, manifest));
      // A template can leave an object out of an upgrade, although the preview has it.
      const isDropped =
        step?.type === 'deleted' && step.why === 'removed' && step.movesTo === undefined && !isPresent(last);
      const change = {
        name,
        previous,
        next: isDropped ? undefined : next,
        step,
        before,
        after: isPresent(last) ? last : undefined,
      };
      // Owners with different copies of an object overwrite each other, with or without this change.
      const fields = copies.next.length > 1 && deepEqual(copies.previous, copies.next) ? [] : alteredFields(change);
      const hasEditedCopy = copies.previous.length === copies.next.length && !deepEqual(copies.previous, copies.next);
      const hasHiddenEdit = hasEditedCopy && fields.length === 0 && deepEqual(previous, next);
      const control = controls.get(key);
      const routine = routineFields(control, change);
      const own = fields.filter((field) => !OWN_MARKS.includes(field.at(-1)) && !routine.includes(String(field)));
      const isRoutine = control !== undefined && control.type === step?.type && own.length === 0 && !isEdited(change);
      return [key, { ...change, fields: own, hasHiddenEdit, isRoutine }];
    }),
  );
}

/**
 * The control has reset these too, as it does with the replicas of an autoscaled workload, and the change does not edit
 * them.
 */
function routineFields(control: Step | undefined, change: Manifests): readonly string[] {
  if (control?.type !== 'updated') return [];
  const edited = editedFields(change);
  const isUnedited = (field: Path): boolean => fieldsBelow(edited, ...field).length === 0;
  return wholeFields(control.before, control.after).filter(isUnedited).map(String);
}

/** As the tool has rendered it, in its namespace. */
export function manifestOf({ manifest, object }: Step): KubeObject | undefined {
  if (!isNamed(manifest)) return undefined;
  return object?.namespace === undefined
    ? manifest
    : { ...manifest, metadata: { ...manifest.metadata, namespace: object.namespace } };
}

export function editedFields({ previous, next }: Manifests): readonly Path[] {
  const fields = previous === undefined || next === undefined ? [] : wholeFields(previous, next);
  return fields.filter((field) => field[0] !== 'sops' && field.join('.') !== 'metadata.namespace');
}

/** An added block, such as a probe or a variable, counts as one field. Labels and data keep their keys. */
function wholeFields(before: KubeObject, after: KubeObject): readonly Path[] {
  const fields = changedFields(before, after);
  const isAdded = (path: Path): boolean => {
    const [old = []] = fieldsInManifest([path], after, before);
    const nameAt = (object: KubeObject, at: Path): unknown => valueAt(object, [...at, 'name']);
    return old.length < path.length || (typeof path.at(-1) === 'number' && nameAt(before, old) !== nameAt(after, path));
  };
  const blocks = fields.map((field) => {
    const depth = field.includes('metadata')
      ? -1
      : field.findIndex((_, at) => at > 0 && typeof field[at + 1] !== 'number' && isAdded(field.slice(0, at + 1)));
    return depth < 0 ? field : field.slice(0, depth + 1);
  });
  // An item in the middle of a list also changes the order.
  const hasOnlyGrown = (path: Path): boolean =>
    itemsAt(after, path).length > itemsAt(before, path).length &&
    fieldsBelow(blocks, ...path).some(({ length }) => length > path.length);
  return [...new Map(blocks.map((path) => [JSON.stringify(path), path])).values()].filter(
    (path) => !hasOnlyGrown(path),
  );
}

export function isEdited(change: Manifests): boolean {
  return change.previous === undefined || change.next === undefined || editedFields(change).length > 0;
}

/** It is created, deleted, or changed in more than its labels. Those of a Namespace govern its pods. */
export function isAltered(change: ObjectChange | undefined): boolean {
  const { before, after, fields = [] } = change ?? {};
  return (
    before?.metadata.uid !== after?.metadata.uid ||
    fields.some(([first]) => first !== 'metadata' || after?.kind === 'Namespace')
  );
}

function alteredFields(change: Manifests & Pick<ObjectChange, 'step' | 'before' | 'after'>): readonly Path[] {
  const { step, before, after } = change;
  if (before === undefined || after === undefined) return [];
  if (before.metadata.uid !== after.metadata.uid) return editedFields(change);
  if (step === undefined) return after.metadata.annotations?.[SUBSTITUTE] === undefined ? [] : editedFields(change);
  if (step.type !== 'updated' && step.type !== 'unchanged') return [];
  // The server copies serviceAccountName to its older alias.
  const stored = wholeFields(step.before, step.after).filter(
    (field, _, all) => field.at(-1) !== 'serviceAccount' || !all.some((each) => each.at(-1) === 'serviceAccountName'),
  );
  const isAdapted = [before, after].some(
    ({ metadata }) => metadata.annotations?.[STAND_IN] ?? metadata.annotations?.[SUBSTITUTE],
  );
  // A stand-in can hide a field of the user, or add one.
  return isAdapted && !deepEqual(change.previous, change.next) && change.previous !== undefined
    ? editedFields(change)
    : stored;
}

/**
 * Two units of Argo CD or Flux race for the object, and the installer has played the order in which it is pruned first.
 */
export function isPrunedInRace(object: KubeObject, steps: readonly Step[]): boolean {
  return steps.some(
    (step) =>
      step.type === 'deleted' &&
      step.movesTo !== undefined &&
      step.delivery.place !== undefined &&
      step.before.metadata.uid === object.metadata.uid,
  );
}
