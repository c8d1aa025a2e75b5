// Completes an object that the API server writes directly into the store.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Sim } from '../../../base/sim/sim.ts';

interface Draft {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string };
}

export function withIdentity({ rng, clock }: Sim, object: Draft): KubeObject {
  const identity = { uid: rng.uuid(), resourceVersion: '', creationTimestamp: clock.timestamp };
  // After a spread with further fields, V8 would give each object a layout of its own.
  return { ...object, metadata: Object.assign({}, object.metadata, identity) };
}
