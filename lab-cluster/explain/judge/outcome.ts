// Says what an object has reached: the state of one without a problem, and what still serves while a rollout is stuck.
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import type { ReplicaSet } from '../../api/apps/replica-set/kind.ts';
import type { CronJob } from '../../api/batch/cron-job/types.ts';
import { trueCondition } from '../../api/batch/job/finished.ts';
import type { Job } from '../../api/batch/job/types.ts';
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import { type KubeObject, keyOf } from '../../api/shared/object/object.ts';
import { counted } from '../../base/text/phrases.ts';
import type { Workload } from '../view/loop-row.ts';
import { podVersions } from '../view/pod-version.ts';
import { workloadCounts } from '../view/workload-counts.ts';
import { ownedBy, podsBehind } from './owned-pods.ts';
import type { Facts, WhySource } from './question.ts';
import { absentKubelet } from './absent-kubelet.ts';

/** Follows the object's name. Undefined if its status tells nothing. */
export function healthyState(object: KubeObject, source: WhySource): string | undefined {
  if (object.metadata.deletionTimestamp !== undefined) return undefined;
  switch (object.kind) {
    case 'Pod':
      if ((object as Pod).status.phase === 'Succeeded') return 'has completed';
      if (!isPodReady(object as Pod)) return undefined;
      return absentKubelet(source, (object as Pod).spec.nodeName ?? '') === undefined
        ? 'is running and ready'
        : 'was ready when its kubelet last reported';
    case 'Deployment':
    case 'ReplicaSet':
    case 'StatefulSet':
    case 'DaemonSet':
    case 'ReplicationController': {
      const { wanted, ready } = workloadCounts(object);
      return wanted === 0 ? 'is scaled to 0 pods' : `has ${ready} of ${counted(wanted, 'pod')} ready`;
    }
    case 'Event':
      return 'only records what happened to another object';
    case 'Job': {
      const { succeeded = 0, active = 0 } = (object as Job).status;
      if (trueCondition(object as Job, 'Complete') !== undefined)
        return succeeded === 0 ? 'is complete' : `is complete: ${counted(succeeded, 'pod')} succeeded`;
      return active === 0 ? undefined : `is running ${counted(active, 'pod')}`;
    }
    case 'CronJob': {
      const { spec, status } = object as CronJob;
      return status.lastSuccessfulTime === undefined ? undefined : `has run successfully, and its schedule is ${spec.schedule}`;
    }
    case 'Service': {
      if (awaitsEndpoints(object, () => source.list<EndpointSlice>('endpointslices', object.metadata.namespace)))
        return 'has no selector and no endpoints, so it reaches nothing yet';
      const pods = (object as Service).spec.type === 'ExternalName' ? [] : podsBehind(object, source).filter(isPodReady);
      return pods.length === 0 ? undefined : `selects ${counted(pods.length, 'ready pod')}`;
    }
    default:
      return undefined;
  }
}

/** For a problem that lasts. Undefined unless it keeps the new pods from replacing old ones. */
export function stuckRollout(object: KubeObject, { cause, subject }: Facts, source: WhySource): string | undefined {
  if (!['Deployment', 'StatefulSet', 'DaemonSet'].includes(object.kind)) return undefined;
  const { updated, toUpdate, total, wanted } = workloadCounts(object);
  if (updated >= toUpdate && total <= wanted) return undefined;
  const replicaSets = ownedBy<ReplicaSet>(source, 'replicasets', object);
  const pods = [object, ...replicaSets]
    .flatMap((owner) => ownedBy<Pod>(source, 'pods', owner))
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const key = `${object.kind.toLowerCase()}s/${keyOf(object)}`;
  const versions = podVersions(
    pods,
    pods.map(() => key),
    { workloads: [object as Workload], replicaSets },
  );
  const old = pods.filter((_, index) => versions[index] === 'old');
  if (old.length === 0 || cause === 'paused' || cause === 'terminating' || old.some((pod) => pod === subject)) return undefined;
  const ready = old.filter(isPodReady).length;
  if (ready === 0) return 'The rollout is stuck. No old pod is ready.';
  const all = ready === 1 ? 'The old pod' : `The ${ready} old pods`;
  const serving = ready < old.length ? `${ready} of the ${old.length} old pods` : all;
  return `The rollout is stuck. ${serving} still ${ready === 1 ? 'serves' : 'serve'}.`;
}

/** A Service that has no selector and no endpoints. */
function awaitsEndpoints(object: KubeObject, slices: () => readonly EndpointSlice[]): boolean {
  if (object.kind !== 'Service' || object.apiVersion !== 'v1') return false;
  const { selector = {}, type } = (object as Service).spec;
  if (type === 'ExternalName' || Object.keys(selector).length > 0) return false;
  const { name, namespace } = object.metadata;
  return !slices().some(
    ({ metadata, endpoints }) =>
      metadata.namespace === namespace && metadata.labels?.['kubernetes.io/service-name'] === name && endpoints?.length,
  );
}
