// The state of an object that decides between two of its actions, such as Cordon and Uncordon.
import { hasOnlyDatabasePorts } from '../../lab-cluster/base/text/database-ports.ts';
import type { ObjectState } from '../../lab-cluster/base/text/object-actions.ts';
import { type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { KubeObject } from '../../lab-cluster/index.ts';
import type { Node, Service } from './shapes.ts';

export function actionStateOf(
  ref: ObjectRef,
  object: KubeObject,
  trafficTo: readonly string[] = [],
): ObjectState | undefined {
  if (ref.plural === 'nodes' && (object as Node).spec?.unschedulable) return 'cordoned';
  if (trafficTo.includes(refText(ref))) return 'traffic';
  return ref.plural === 'services' && hasOnlyDatabasePorts((object as Service).spec?.ports) ? 'database' : undefined;
}
