// Joins what is known about each object: its two manifests, its two stored versions, and the installer's step.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { INVENTED, STAND_IN, SUBSTITUTE } from '../../../api/shared/object/stand-in.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { ObjectName } from '../../../clients/application/model-types.ts';
import type { Step } from '../../../clients/project/delivery/step-types.ts';
import { isClusterWide } from '../../../clients/project/needs/definition-needs.ts';
import { isNamed } from '../../../clients/project/release.ts';
import { changedFields } from '../../forecast/changed-fields.ts';
import { nameKey } from '../../try/trial.ts';
import type { Observed } from './observed.ts';
import { isPresent, type Version } from './snapshot.ts';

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
}

type Known = Pick<Observed, 'previous' | 'next' | 'before' | 'after' | 'steps'>;
type Entry = { name: ObjectName; version: Version; manifest: KubeObject; previous?: KubeObject; next?: KubeObject; step?: Step };

const OWN_MARKS: readonly unknown[] = [STAND_IN, SUBSTITUTE, INVENTED];

/** By `nameKey`. */
export function objectChanges(known: Known): ReadonlyMap<string, ObjectChange> {
  const entries = new Map<string, Entry>();
  const entryOf = (manifest: KubeObject, version: Version): Entry => {
    const isWide = [known.before, known.after].some(({ model }) => isClusterWide(manifest, model.around));
    const namespace = isWide ? undefined : manifest.metadata.namespace || version.release.namespace;
    const name = { kind: manifest.kind, namespace, name: manifest.metadata.name };
    const entry = entries.get(nameKey(name)) ?? { name, version, manifest };
    entries.set(nameKey(name), entry);
    return entry;
  };
  for (const side of ['next', 'previous'] as const)
    for (const manifest of known[side].manifests) entryOf(manifest, known[side])[side] = manifest;
  for (const step of known.steps) {
    const manifest = manifestOf(step);
    if (manifest === undefined) continue;
    const entry = entryOf(manifest, known.next);
    if (entry.step === undefined || (step.type !== 'unchanged' && step.type !== 'not ready' && step.type !== 'left behind'))
      entry.step = step;
    if (step.type === 'deleted' || step.type === 'left behind') entry.previous ??= manifest;
    else if (entry.previous === undefined) entry.next ??= manifest;
  }
  return new Map(
    [...entries].map(([key, { name, version, manifest, previous, next, step }]) => {
      const [before, last] = [known.before, known.after].map(({ model }) => version.storedIn(model, manifest));
      const change = { name, previous, next, step, before, after: isPresent(last) ? last : undefined };
      return [key, { ...change, fields: alteredFields(change).filter((field) => !OWN_MARKS.includes(field.at(-1))) }];
    }),
  );
}

/** As the tool has rendered it, in its namespace. */
export function manifestOf({ manifest, object }: Step): KubeObject | undefined {
  if (!isNamed(manifest)) return undefined;
  return object?.namespace === undefined ? manifest : { ...manifest, metadata: { ...manifest.metadata, namespace: object.namespace } };
}

export function editedFields({ previous, next }: Pick<ObjectChange, 'previous' | 'next'>): readonly Path[] {
  const fields = previous === undefined || next === undefined ? [] : changedFields(previous, next);
  return fields.filter((field) => field[0] !== 'sops' && field.join('.') !== 'metadata.namespace');
}

export function isEdited(change: ObjectChange): boolean {
  return change.previous === undefined || change.next === undefined || editedFields(change).length > 0;
}

function alteredFields(change: Omit<ObjectChange, 'fields'>): readonly Path[] {
  const { step, before, after } = change;
  if (before === undefined || after === undefined) return [];
  if (before.metadata.uid !== after.metadata.uid) return editedFields(change);
  if (step === undefined) return after.metadata.annotations?.[SUBSTITUTE] === undefined ? [] : editedFields(change);
  if (step.type !== 'updated' && step.type !== 'unchanged') return [];
  const stored = changedFields(step.before, step.after);
  const isAdapted = [before, after].some(({ metadata }) => metadata.annotations?.[STAND_IN] ?? metadata.annotations?.[SUBSTITUTE]);
  // A stand-in can hide a field of the user, or add one.
  return isAdapted && !deepEqual(change.previous, change.next) && change.previous !== undefined ? editedFields(change) : stored;
}

/** Two units of Argo CD or Flux race for the object, and the installer has played the order in which it is pruned first. */
export function isPrunedInRace(object: KubeObject, steps: readonly Step[]): boolean {
  return steps.some(
    (step) =>
      step.type === 'deleted' &&
      step.movesTo !== undefined &&
      step.delivery.place !== undefined &&
      step.before.metadata.uid === object.metadata.uid,
  );
}
