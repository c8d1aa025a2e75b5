// Tells from their facts whether two mistakes have one cause, so that it counts once.
import { type Path, valueAt } from '../../api/shared/schema/field-path.ts';
import type { Mistake } from './model-types.ts';
import { type PlacedContainer, workloadOf } from './workload.ts';

/**
 * Among the mistakes around one workload. A pod's copy has the key of its template. Never show a key: it can have a
 * Secret's value.
 */
export function causeKey(mistake: Mistake): string {
  const { name, object, path, about, evidence, other, note } = mistake;
  if (about !== undefined) return JSON.stringify([name, about]);
  const value = valueAt(object, path);
  // Admission adds to the lists and maps of a pod.
  const written = typeof value === 'object' ? undefined : value;
  return JSON.stringify([name, fieldOf(mistake), written, evidence, note?.wrong?.value, other?.metadata.name]);
}

/** The same for a pod and its template, and for probes that repeat each other. */
function fieldOf(mistake: Mistake): Path {
  const { object, path } = mistake;
  const [workload, placed] = [workloadOf(object), containerAt(mistake)];
  if (workload === undefined) return [object.kind, object.metadata.name, ...path];
  // A StatefulSet puts its claims before the other volumes.
  if (placed === undefined)
    return path.slice(path.lastIndexOf('spec') + 1).filter((_, at, steps) => steps[at - 1] !== 'volumes');
  const field = path.slice(placed.path.length);
  return [placed.container.name, ...(field.length > 2 && String(field[0]).endsWith('Probe') ? field.slice(2) : field)];
}

/**
 * Among the mistakes of a whole application. Two objects share a cause that lies outside both, or in copies of one
 * container.
 */
export function sharedCauseKey(mistake: Mistake): string {
  const { kind, metadata } = mistake.object;
  const owner = mistake.about ?? containerAt(mistake)?.container ?? [kind, metadata.namespace, metadata.name];
  return causeKey(mistake) + JSON.stringify(owner);
}

function containerAt({ object, path }: Mistake): PlacedContainer | undefined {
  return workloadOf(object)?.containers.find((placed) => placed.path.every((step, index) => step === path[index]));
}
