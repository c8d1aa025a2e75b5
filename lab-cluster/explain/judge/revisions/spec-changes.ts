// Compares two pod specs field by field, and says whether a change touches the cause of a failure.
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import { allContainers } from '../../../api/core/pod/spec/used-features.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { Facts } from '../question.ts';

/** A field of a container, or without one of the pod. An added or removed container has an empty `field`. */
export interface SpecField {
  readonly container?: string | undefined;
  readonly field: string;
}

const CONTAINER_LISTS: ReadonlySet<unknown> = new Set(['containers', 'initContainers']);

export function specChanges(before: PodSpec | undefined, after: PodSpec | undefined): readonly SpecField[] {
  if (before === undefined || after === undefined) return [];
  const [old, present] = [containersByName(before), containersByName(after)];
  const ofContainers = [...new Set([...old.keys(), ...present.keys()])].flatMap((container) => {
    const [left, right] = [old.get(container), present.get(container)];
    return (left && right ? differingKeys(left, right) : ['']).map((field) => ({ container, field }));
  });
  // The API server copies serviceAccountName to serviceAccount.
  const ofPod = differingKeys(before, after).filter(
    (field) => !CONTAINER_LISTS.has(field) && field !== 'serviceAccount',
  );
  return [...ofContainers, ...ofPod.map((field) => ({ field }))];
}

function containersByName(spec: PodSpec): ReadonlyMap<string, object> {
  return new Map(allContainers(spec).map((container) => [container.name, container]));
}

export function differingKeys(left: object, right: object): readonly string[] {
  return Object.keys({ ...left, ...right }).filter((key) => !deepEqual(valueAt(left, [key]), valueAt(right, [key])));
}

/** Undefined for a path outside the pod's spec. */
export function specFieldAt({ object, path }: Pick<Mistake, 'object' | 'path'>): SpecField | undefined {
  const workload = workloadOf(object);
  const prefix = [...(workload?.path ?? []), 'spec'];
  if (workload === undefined || prefix.some((step, index) => step !== path[index])) return undefined;
  const [first = '', , inner = ''] = path.slice(prefix.length);
  if (!CONTAINER_LISTS.has(first)) return { field: String(first) };
  return { container: String(valueAt(object, [...path.slice(0, prefix.length + 2), 'name'])), field: String(inner) };
}

export function isSameField(left: SpecField, right: SpecField): boolean {
  return left.container === right.container && (left.field === right.field || left.field === '' || right.field === '');
}

/** Undefined if no single field is known to be at fault. */
export function fieldAtFault({
  mistake,
  symptom,
  container = symptom?.container,
  field = [],
}: Facts): SpecField | undefined {
  return (mistake && specFieldAt(mistake)) ?? (field.length === 0 ? undefined : { container, field: String(field[0]) });
}

/** Whether the change can have brought the failure, or can end it. */
export function touchesCause(change: SpecField, facts: Facts): boolean {
  const { symptom, container = symptom?.container } = facts;
  const faulty = fieldAtFault(facts);
  // Only the program knows why its probe fails, why it crashes or refuses to start, or what it needs memory for.
  const isOfProgram =
    facts.cause === 'start-condition' ||
    ['crash', 'waiting', 'silent', 'probe', 'memory'].includes(symptom?.kind ?? '');
  if (faulty !== undefined && !isOfProgram && symptom?.kind !== 'pending')
    return isSameField(change, faulty) || (faulty.field === 'image' && change.field.startsWith('imagePull'));
  const isOfOtherContainer = change.container !== undefined && change.container !== (container ?? change.container);
  const isOfOtherProbe =
    [faulty, change].every((each) => each?.field.endsWith('Probe')) && change.field !== faulty?.field;
  return (
    !isOfOtherContainer &&
    !isOfOtherProbe &&
    (symptom?.kind !== 'pending' || !['env', 'image', 'command', 'args'].includes(change.field))
  );
}
