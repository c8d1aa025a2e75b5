// Says where an object is, for a question that leads to a change. Two namespaces often have objects of the same name.
import type { ObjectRef } from '../../../lab-cluster/clients/kubectl/resources.ts';

export function placeOf({ namespace }: ObjectRef): string {
  return namespace === undefined ? 'the cluster' : `namespace ${namespace}`;
}
