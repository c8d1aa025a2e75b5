// Finds the objects that an edit concerns: the edited ones, the workloads behind them, and all that leads to these or
// needs them.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { insideSenders } from '../../../cluster/traffic/inside-sender.ts';
import { objectsBehind } from '../../../manifests/application/links/objects-behind.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { storeKeyOf } from '../../runner/waiting.ts';

const ENTRANCES = ['Service', 'Ingress', 'HTTPRoute', 'Gateway'];

/** The workloads and entrances that the user has made, by their keys. */
export function userObjects(cluster: Cluster): ReadonlyMap<string, KubeObject> {
  const { around } = cluster.parts.application.at();
  const senders = new Set(insideSenders(cluster.parts.store).map(({ deployment }) => deployment.metadata.uid));
  const own = around.objects.filter((object) => {
    const { kind, metadata } = object;
    const isOfCluster = metadata.namespace === 'kube-system' || (kind === 'Service' && metadata.name === 'kubernetes');
    const isPart =
      around.topOwner(object) !== object && (kind === 'Pod' || workloadOf(around.topOwner(object)) !== undefined);
    return (
      (workloadOf(object) !== undefined || ENTRANCES.includes(kind)) &&
      !isOfCluster &&
      !isPart &&
      !senders.has(metadata.uid)
    );
  });
  return new Map(own.map((object) => [storeKeyOf(cluster, object), object]));
}

/** The edited ones come first. */
export function concernedKeys(cluster: Cluster, edited: readonly string[]): readonly string[] {
  const model = cluster.parts.application.at();
  const keysBehind = (object: KubeObject): readonly string[] =>
    objectsBehind(object, model).map((each) => storeKeyOf(cluster, each));
  const own = userObjects(cluster);
  const stored = model.around.objects.filter((object) => edited.includes(storeKeyOf(cluster, object)));
  // What an edited workload calls is none of the edit's business, unless the call fails.
  const governed = stored.flatMap((object) => (workloadOf(object) === undefined ? keysBehind(object) : []));
  const core = new Set([...edited, ...governed.filter((key) => own.has(key))]);
  const users = [...own].filter(([, object]) => keysBehind(object).some((key) => core.has(key)));
  return [...new Set([...core, ...users.map(([key]) => key)])];
}
