// Tells from their facts whether two mistakes have one cause, so that it counts once.
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { Mistake } from './model-types.ts';
import { type PlacedContainer, workloadOf } from './workload.ts';

/** Among the mistakes around one workload. A pod's copy has the key of its template. Never show a key: it can have a Secret's value. */
export function causeKey(mistake: Mistake): string {
  const { name, object, path, about, evidence, other } = mistake;
  if (about !== undefined) return JSON.stringify([name, about]);
  const value = valueAt(object, path);
  // Admission adds to the lists and maps of a pod, so neither they nor their indexes count.
  const field = path.filter((step) => typeof step === 'string' && !/^(?:spec|template|jobTemplate)$/.test(step));
  const place = workloadOf(object) === undefined ? [object.kind, object.metadata.name] : [containerAt(mistake)?.container.name];
  return JSON.stringify([name, place, field, typeof value === 'object' ? undefined : value, evidence, other?.metadata.name]);
}

/** Among the mistakes of a whole application. Two objects share a cause that lies outside both, or in copies of one container. */
export function sharedCauseKey(mistake: Mistake): string {
  const { kind, metadata } = mistake.object;
  const owner = mistake.about ?? containerAt(mistake)?.container ?? [kind, metadata.namespace, metadata.name];
  return causeKey(mistake) + JSON.stringify(owner);
}

function containerAt({ object, path }: Mistake): PlacedContainer | undefined {
  return workloadOf(object)?.containers.find((placed) => placed.path.every((step, index) => step === path[index]));
}
