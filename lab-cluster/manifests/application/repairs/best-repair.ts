// Chooses among the repairs that a rule offers. It models the objects after each one, and takes the one that leaves the
// fewest mistakes.
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { applyEdit } from '../apply-edit.ts';
import type { FieldEdit, LinkEnds } from '../model-types.ts';
import { nearMisses } from '../near-miss.ts';
import type { Surroundings } from '../surroundings.ts';
import { neighboursOf } from './neighbours.ts';

export interface Change {
  readonly object: KubeObject;
  readonly edits: readonly FieldEdit[];
  /** The object stays, and the edits make a second one. */
  readonly isCopy?: true;
}

type Field = Pick<LinkEnds, 'from' | 'path'>;

/** Simplified: these keep a keystroke fast. Beyond them, the order of the rule decides. */
const MAX_CANDIDATES = 4;
const MAX_CHOICES = 20;

/** The most probable candidate comes first, and wins a tie. A single one costs nothing. */
export function bestRepair<T>(
  candidates: readonly T[],
  changesOf: (candidate: T) => readonly Change[],
  around: Surroundings,
): T | undefined {
  if (candidates.length < 2 || around.faultsIn === undefined) return candidates[0];

  const plans = candidates.slice(0, MAX_CANDIDATES).map(changesOf);
  const changed = plans.flat().map(({ object }) => object);
  const owners = changed.map((object) => around.topOwner(object));
  // All pods of a workload share one choice.
  const key = JSON.stringify(
    plans.map((plan) => plan.map(({ object, edits }) => [titleOf(around.topOwner(object)), edits])),
  );
  const choices = around.index(choicesMade);
  if (!choices.has(key) && choices.size < MAX_CHOICES) choices.set(key, bestPlan(plans, owners, key, around));
  return candidates[choices.get(key) ?? 0];
}

/** Of the names that `written` may stand for, the best one to write into the field. */
export function bestName(
  field: Field,
  written: string,
  names: readonly string[],
  around: Surroundings,
): string | undefined {
  return bestRepair(nearMisses(written, names), ({ name }) => [writing(field, name)], around)?.name;
}

export function writing({ from, path }: Field, value: unknown): Change {
  return { object: from, edits: [{ op: 'set', path, value }] };
}

export function moving(object: KubeObject, namespace: string | undefined): Change {
  return writing({ from: object, path: ['metadata', 'namespace'] }, namespace);
}

export function afterChanges(objects: readonly KubeObject[], changes: readonly Change[]): readonly KubeObject[] {
  return objects.flatMap((object) => {
    const change = changes.find((each) => each.object === object);
    if (change === undefined) return [object];
    const copy = cloneValue(object);
    for (const edit of change.edits) applyEdit(copy, edit);
    return change.isCopy ? [object, copy] : [copy];
  });
}

interface Choice extends Pick<Surroundings, 'objects' | 'images' | 'release'> {
  readonly best: number;
}

/** A keystroke makes a new model, and changes few choices. */
const earlierChoices = new WeakMap<KubeObject, Map<string, Choice>>();

function bestPlan(
  plans: readonly (readonly Change[])[],
  owners: readonly KubeObject[],
  key: string,
  around: Surroundings,
): number {
  const changed = [...new Set(plans.flat().map(({ object }) => object))];
  const versions = new Set(plans.flatMap((plan) => afterChanges(changed, plan)));
  const neighbours = [...changed, ...versions].flatMap((object) => neighboursOf(object, around));
  // A pod stands for its workload.
  const objects = [...new Set([...changed, ...neighbours.filter((object) => !owners.includes(object))])];
  const [first] = changed as [KubeObject];
  const known = earlierChoices.get(first) ?? new Map<string, Choice>();
  const { images, release } = around;
  const earlier = known.get(key);
  const isSame =
    earlier?.objects.length === objects.length && earlier.objects.every((object, index) => object === objects[index]);
  if (isSame && earlier.images === images && earlier.release === release) return earlier.best;
  const faults = plans.map((plan) => around.faultsIn?.(afterChanges(objects, plan)) ?? 0);
  const best = faults.indexOf(Math.min(...faults));
  earlierChoices.set(first, known.set(key, { objects, images, release, best }));
  return best;
}

function choicesMade(): Map<string, number> {
  return new Map();
}

function titleOf({ kind, metadata }: KubeObject): string {
  return `${kind}/${metadata.namespace}/${metadata.name}`;
}
